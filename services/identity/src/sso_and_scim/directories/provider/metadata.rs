//! The parts of a provider's discovery document and key set that Usher uses.

use api::identity::v1::DirectoryFailure::Unavailable;
use openidconnect::http::Request;
use serde_json::Value;
use url::Url;

use super::{http, json, signature::Keys};
use crate::{Identity, entity::directory, sso_and_scim::directories::failure::Failure};

pub(crate) struct Metadata {
    pub(super) authorisation_url: Url,
    pub(super) token_url: Url,
    pub(super) user_info_url: Option<Url>,
    /// True if the provider names `client_secret_post`.
    pub(super) takes_body: bool,
    /// True if the provider names `client_secret_basic`.
    pub(super) takes_basic: bool,
    pub(super) keys: Keys,
}

pub(super) async fn read(identity: &Identity, row: &directory::Model) -> Result<Metadata, Failure> {
    let unusable = |why: String| Failure::new(Unavailable, format!("discovery: {why}"));
    let base = row.issuer.trim_end_matches('/');
    let url = Url::parse(&format!("{base}/.well-known/openid-configuration"))
        .map_err(|error| unusable(format!("the issuer: {error}")))?;
    let document = get(identity, row, "discovery", &url).await?;
    if document["issuer"] != row.issuer {
        return Err(unusable(format!("issuer is {}, not {:?}", document["issuer"], row.issuer)));
    }
    let endpoint = |name: &str| {
        Url::parse(json::text(&document[name])).map_err(|_| unusable(format!("{name} is no URL")))
    };
    let authorisation_url = endpoint("authorization_endpoint")?;
    let allowed = identity.directories.http.check(&authorisation_url);
    allowed.map_err(|why| unusable(format!("authorization_endpoint: {why}")))?;
    let keys_url = endpoint("jwks_uri")?;
    let set = get(identity, row, "jwks_uri", &keys_url).await?;
    if set["keys"].is_null() {
        return Err(unusable("jwks_uri has no keys".to_owned()));
    }
    let methods = &document["token_endpoint_auth_methods_supported"];
    Ok(Metadata {
        authorisation_url,
        token_url: endpoint("token_endpoint")?,
        user_info_url: endpoint("userinfo_endpoint").ok(),
        takes_body: json::has(methods, "client_secret_post"),
        takes_basic: json::has(methods, "client_secret_basic"),
        keys: Keys::read(&set["keys"], &document["id_token_signing_alg_values_supported"]),
    })
}

/// Fetches a JSON object, whatever its content type.
async fn get(
    identity: &Identity,
    row: &directory::Model,
    step: &str,
    url: &Url,
) -> Result<Value, Failure> {
    let response =
        http::send(identity, row, step, Request::get(url.as_str()), String::new()).await?;
    let status = response.status();
    json::object(response.body()).filter(|_| status.is_success()).ok_or_else(|| {
        Failure::new(Unavailable, format!("{step}: {url} answered {status}, without the document"))
    })
}
