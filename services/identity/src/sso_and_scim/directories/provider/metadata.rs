//! Reads a provider's discovery document and key set.

use api::identity::v1::DirectoryFailure::Unavailable;
use futures::future::BoxFuture;
use openidconnect::{
    AsyncHttpClient, HttpRequest, HttpResponse, IssuerUrl, core::CoreProviderMetadata,
};
use serde_json::{Value, json};
use service::HttpError;
use url::Url;

use super::{http::Http, json};
use crate::{Identity, entity::directory, sso_and_scim::directories::failure::Failure};

pub(super) async fn read(
    identity: &Identity,
    row: &directory::Model,
) -> Result<CoreProviderMetadata, Failure> {
    let issuer = IssuerUrl::new(row.issuer.clone())
        .map_err(|error| Failure::of(Unavailable, "the issuer", &error))?;
    let http = DiscoveryClient(Http::of(identity, row));
    let metadata = CoreProviderMetadata::discover_async(issuer, &http)
        .await
        .map_err(|error| Failure::of(Unavailable, "discovery", &error))?;
    let allowed = identity.directories.http.check(metadata.authorization_endpoint().url());
    allowed.map_err(|why| Failure::new(Unavailable, format!("authorization_endpoint: {why}")))?;
    Ok(metadata)
}

/// Gives the library the needed members of each JSON answer, whatever its content type.
struct DiscoveryClient<'a>(Http<'a>);

impl<'c> AsyncHttpClient<'c> for DiscoveryClient<'_> {
    type Error = HttpError;
    type Future = BoxFuture<'c, Result<HttpResponse, HttpError>>;

    fn call(&'c self, request: HttpRequest) -> Self::Future {
        Box::pin(async move {
            let mut response = self.0.send(request).await?;
            if let Some(answer) = json::object(response.body()) {
                *response.body_mut() = needed_members(&answer).to_string().into_bytes();
                response.headers_mut().remove("content-type");
            }
            Ok(response)
        })
    }
}

/// Returns the members of a discovery document or a key set that Usher needs.
pub(super) fn needed_members(answer: &Value) -> Value {
    let texts =
        |name: &str| Value::from_iter(json::list(&answer[name]).iter().filter_map(Value::as_str));
    let user_info_url = Url::parse(json::text(&answer["userinfo_endpoint"])).ok().map(String::from);
    let keys = answer.get("keys").map(|all| Value::from_iter(json::list(all).iter().map(key)));
    json!({
        "issuer": answer["issuer"],
        "authorization_endpoint": answer["authorization_endpoint"],
        "token_endpoint": answer["token_endpoint"],
        "userinfo_endpoint": user_info_url,
        "jwks_uri": answer["jwks_uri"],
        "token_endpoint_auth_methods_supported": texts("token_endpoint_auth_methods_supported"),
        "id_token_signing_alg_values_supported": texts("id_token_signing_alg_values_supported"),
        "keys": keys,
        // The library requires these.
        "response_types_supported": [],
        "subject_types_supported": [],
    })
}

/// Returns the members of a public key that verifying needs.
fn key(key: &Value) -> Value {
    let names = ["kty", "kid", "use", "alg", "crv"].map(|it| (it, json::label(&key[it])));
    let numbers = ["n", "e", "x", "y"].map(|it| (it, json::to_base64url(json::text(&key[it]))));
    Value::from_iter(names.into_iter().chain(numbers).filter(|(_, text)| !text.is_empty()))
}
