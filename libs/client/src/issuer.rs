//! The OAuth endpoints at Usher's public URL. Their paths are stable, so no discovery is needed.

use std::sync::Arc;

use api::identity::v1::{
    IdTokenKey, IntrospectTokenRequest, IntrospectTokenResponse, SignInOrganisation,
};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use reqwest::{ClientBuilder, RequestBuilder, redirect::Policy};
use serde::{Deserialize, de::DeserializeOwned};
use tokio_rustls::rustls::{ClientConfig, RootCertStore, crypto::aws_lc_rs};
use tonic::{Code, Status};

use crate::{Access, connection::BACKGROUND_CALL_TIMEOUT};

/// Internal: size of a response that the Rust client reads from an OAuth endpoint.
const MAX_RESPONSE_BYTES: usize = 1024 * 1024;

pub(crate) struct Issuer {
    /// The public URL, as in the claim `iss`.
    pub url: String,
    client: reqwest::Client,
}

#[derive(Deserialize)]
struct KeySet {
    keys: Vec<Jwk>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Jwk {
    kid: String,
    alg: String,
    n: String,
    e: String,
    x: String,
    y: String,
}

#[derive(Deserialize)]
struct Introspection {
    active: bool,
    #[serde(default)]
    organisations: Vec<Access>,
}

#[derive(Deserialize)]
struct Tokens {
    access_token: String,
}

#[derive(Deserialize)]
struct ErrorResponse {
    error: String,
    #[serde(default)]
    error_description: String,
}

impl Issuer {
    pub(crate) fn new(url: &str) -> anyhow::Result<Self> {
        // A redirect would take the client secret to another host.
        let mut builder = ClientBuilder::new()
            .redirect(Policy::none())
            .timeout(BACKGROUND_CALL_TIMEOUT)
            .user_agent("usher-client");
        let mut roots = RootCertStore::empty();
        if url.starts_with("https:") {
            roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
        } else {
            // Without TLS, a proxy could read the secret and replace the keys.
            builder = builder.no_proxy();
        }
        let tls = ClientConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()))
            .with_safe_default_protocol_versions()?
            .with_root_certificates(roots)
            .with_no_client_auth();
        let client = builder.tls_backend_preconfigured(tls).build()?;
        Ok(Self { url: url.trim_end_matches('/').to_owned(), client })
    }

    pub(crate) async fn list_keys(&self) -> Result<Vec<IdTokenKey>, Status> {
        let url = format!("{}/oauth2/keys", self.url);
        let set: KeySet = send(self.client.get(url)).await?;
        let decode = |key: Jwk| {
            let [n, e, x, y] =
                [key.n, key.e, key.x, key.y].map(|it| URL_SAFE_NO_PAD.decode(it).ok());
            Some(IdTokenKey { key_id: key.kid, algorithm: key.alg, n: n?, e: e?, x: x?, y: y? })
        };
        Ok(set.keys.into_iter().filter_map(decode).collect())
    }

    /// Introspects a token (RFC 7662). The response has only `active`, and each organisation's permissions.
    pub(crate) async fn introspect(
        &self,
        request: &IntrospectTokenRequest,
    ) -> Result<IntrospectTokenResponse, Status> {
        let call = self.client.post(format!("{}/oauth2/introspect", self.url)).form(&[
            ("client_id", &request.client_id),
            ("client_secret", &request.client_secret),
            ("token", &request.token),
            ("organisation", &request.organisation_id),
        ]);
        let answer: Introspection = send(call).await?;
        let entry = |it: Access| SignInOrganisation {
            id: it.id,
            permissions: it.permissions,
            ..Default::default()
        };
        let organisations = answer.organisations.into_iter().map(entry).collect();
        Ok(IntrospectTokenResponse { active: answer.active, organisations, ..Default::default() })
    }

    /// Exchanges an access token for one to the API `audience` (RFC 8693).
    pub(crate) async fn exchange(
        &self,
        client_id: &str,
        client_secret: &str,
        token: &str,
        audience: &str,
    ) -> Result<String, Status> {
        let call = self.client.post(format!("{}/oauth2/token", self.url)).form(&[
            ("client_id", client_id),
            ("client_secret", client_secret),
            ("grant_type", "urn:ietf:params:oauth:grant-type:token-exchange"),
            ("subject_token", token),
            ("subject_token_type", "urn:ietf:params:oauth:token-type:access_token"),
            ("audience", audience),
        ]);
        Ok(send::<Tokens>(call).await?.access_token)
    }
}

async fn send<T: DeserializeOwned>(request: RequestBuilder) -> Result<T, Status> {
    let mut response = request.send().await.map_err(no_answer)?;
    let mut body = Vec::<u8>::new();
    while let Some(chunk) = response.chunk().await.map_err(no_answer)? {
        if body.len() + chunk.len() > MAX_RESPONSE_BYTES {
            return Err(Status::unavailable("the issuer's response is too large"));
        }
        body.extend_from_slice(&chunk);
    }
    let status = response.status();
    // The parser's error is left out, because it may quote a token.
    let unexpected = |_: serde_json::Error| {
        Status::unavailable(format!("the issuer has sent an unexpected response: {status}"))
    };
    if status.is_success() {
        return serde_json::from_slice(&body).map_err(unexpected);
    }
    let refusal: ErrorResponse = serde_json::from_slice(&body).map_err(unexpected)?;
    let code = match refusal.error.as_str() {
        // An unacceptable subject token is an invalid request (RFC 8693, section 2.2.2).
        "invalid_request" | "invalid_grant" => Code::Unauthenticated,
        "invalid_target" | "invalid_scope" => Code::PermissionDenied,
        // This includes a wrong client secret, which the caller cannot fix by signing in again.
        _ => Code::Unavailable,
    };
    Err(Status::new(code, format!("{}: {}", refusal.error, refusal.error_description)))
}

fn no_answer(error: reqwest::Error) -> Status {
    let error = anyhow::Error::new(error.without_url());
    Status::unavailable(format!("the issuer does not answer: {error:#}"))
}
