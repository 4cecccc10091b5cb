//! OpenID Connect as a client: the code flow with PKCE.

use std::{sync::Arc, time::Duration};

use api::identity::v1::DirectoryFailure::{AnswerInvalid, Unavailable};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use futures::future::BoxFuture;
use openidconnect::{
    AsyncHttpClient, AuthType, AuthorizationCode, ClaimsVerificationError, ClientId, ClientSecret,
    CsrfToken, EndpointMaybeSet, EndpointNotSet, EndpointSet, HttpRequest, HttpResponse, IssuerUrl,
    Nonce, OAuth2TokenResponse as _, PkceCodeChallenge, PkceCodeVerifier, RedirectUrl,
    RequestTokenError, Scope, SubjectIdentifier, TokenResponse as _,
    core::{
        CoreAuthPrompt, CoreAuthenticationFlow, CoreClient, CoreClientAuthMethod, CoreIdToken,
        CoreIdTokenVerifier, CoreProviderMetadata, CoreTokenResponse, CoreUserInfoClaims,
    },
};
use secrecy::ExposeSecret as _;
use serde_json::{Value, json};
use service::{HttpClient, HttpError};

use super::{
    claims::{Claims, add_user_info},
    failure::Failure,
    pending_authorisation::PendingAuthorisation,
    redirect_url, secrets,
};
use crate::{
    Identity, authentication::sign_in::sso_linking::MAX_CLOCK_SKEW, domain::issuer::IssuerKind,
    entity::directory,
};

/// Timeout of one request to an SSO identity provider.
const PROVIDER_TIMEOUT: Duration = Duration::from_secs(4);

type Client = CoreClient<
    EndpointSet,
    EndpointNotSet,
    EndpointNotSet,
    EndpointNotSet,
    EndpointMaybeSet,
    EndpointMaybeSet,
>;

type Exchanged = Result<CoreTokenResponse, String>;

/// The provider of a directory, with its endpoints and keys.
pub(super) struct Provider<'a> {
    identity: &'a Identity,
    row: &'a directory::Model,
    metadata: Arc<CoreProviderMetadata>,
}

impl<'a> Provider<'a> {
    /// Reads the provider's description and keys, unless that was done in the last minute. Simultaneous calls share it.
    pub(super) async fn discover(
        identity: &'a Identity,
        row: &'a directory::Model,
    ) -> Result<Self, Failure> {
        let http = Http::of(identity, row);
        let read = async {
            let issuer = IssuerUrl::new(row.issuer.clone())
                .map_err(|error| Failure::of(Unavailable, "the issuer", &error))?;
            let metadata = CoreProviderMetadata::discover_async(issuer, &http)
                .await
                .map_err(|error| Failure::of(Unavailable, "discovery", &error))?;
            http.client.check(metadata.authorization_endpoint().url()).map_err(|why| {
                Failure::new(Unavailable, format!("authorization_endpoint: {why}"))
            })?;
            Ok::<_, Failure>(Arc::new(metadata))
        };
        let metadata = identity.directories.metadata.try_get_with_by_ref(&row.issuer, read).await;
        Ok(Self { identity, row, metadata: metadata.map_err(Arc::unwrap_or_clone)? })
    }

    /// Reads the provider's description and keys, also if that was just done.
    pub(super) async fn rediscover(
        identity: &'a Identity,
        row: &'a directory::Model,
    ) -> Result<Self, Failure> {
        identity.directories.metadata.invalidate(&row.issuer).await;
        Self::discover(identity, row).await
    }

    /// Returns the URL at which the person signs in. `hint` is the address that the provider may suggest.
    pub(super) fn sign_in_url(
        &self,
        pending: &PendingAuthorisation,
        hint: &str,
    ) -> Result<String, Failure> {
        let state = CsrfToken::new(pending.state(self.identity));
        let nonce = Nonce::new(pending.nonce(self.identity));
        let verifier = PkceCodeVerifier::new(pending.verifier(self.identity));
        let client = self.client()?;
        let mut request = client
            .authorize_url(CoreAuthenticationFlow::AuthorizationCode, || state, || nonce)
            .add_scopes(["email", "profile"].map(|it| Scope::new(it.to_owned())))
            .set_pkce_challenge(PkceCodeChallenge::from_code_verifier_sha256(&verifier));
        if !hint.is_empty() {
            request = request.add_extra_param("login_hint", hint);
        }
        if pending.prompt_login {
            request = request.add_prompt(CoreAuthPrompt::Login);
        }
        if let Some(seconds) = pending.max_age {
            request = request.set_max_age(Duration::from_secs(seconds.into()));
        }
        if let Some(claims) = claims_request(self.row, pending) {
            request = request.add_extra_param("claims", claims);
        }
        Ok(request.url().0.into())
    }

    /// Exchanges the code for an ID token, verifies that, and returns the person.
    ///
    /// If the token lacks `email` or `email_verified`, the provider's userinfo is asked.
    pub(super) async fn identify(
        &self,
        pending: &PendingAuthorisation,
        code: String,
    ) -> Result<Claims, Failure> {
        let tokens =
            self.exchange(code, pending.verifier(self.identity)).await?.map_err(refused)?;
        let claims = self.read_claims(pending, tokens).await;
        // The provider has accepted the code, so no mere visitor can cause this failure.
        let invalid = &self.identity.directories.invalid_tokens;
        if claims.as_ref().is_err_and(|it| it.cause == AnswerInvalid) {
            let count = invalid.get(&self.row.id).await.unwrap_or_default();
            invalid.insert(self.row.id, count.saturating_add(1)).await;
        } else {
            invalid.invalidate(&self.row.id).await;
        }
        claims
    }

    async fn read_claims(
        &self,
        pending: &PendingAuthorisation,
        tokens: CoreTokenResponse,
    ) -> Result<Claims, Failure> {
        let kind = IssuerKind::of(&self.row.issuer)
            .map_err(|error| Failure::new(AnswerInvalid, error.0))?;
        let token = tokens
            .id_token()
            .ok_or_else(|| Failure::new(AnswerInvalid, "the token endpoint sent no ID token"))?;
        let nonce = Nonce::new(pending.nonce(self.identity));
        let verified = match self.verify(token, &nonce) {
            // The provider may have a new key.
            Err(ClaimsVerificationError::SignatureVerification(_)) => {
                Self::rediscover(self.identity, self.row).await?.verify(token, &nonce)
            }
            verified => verified,
        };
        let subject =
            verified.map_err(|error| Failure::of(AnswerInvalid, "the ID token", &error))?;
        let mut claims = payload(&token.to_string())
            .ok_or_else(|| Failure::new(AnswerInvalid, "the ID token is no JSON"))?;
        // Zitadel adds its project to the audience.
        let client_id = self.row.client_id.as_str();
        let has_others =
            claims["aud"].as_array().is_some_and(|all| all.iter().any(|it| it != client_id));
        if has_others && claims["azp"] != client_id {
            return Err(Failure::new(
                AnswerInvalid,
                "the ID token has other audiences, and azp is not Usher's client",
            ));
        }
        let is_complete = !claims["email"].is_null() && !claims["email_verified"].is_null();
        if is_complete || kind == IssuerKind::Entra {
            return Claims::read(kind, &claims);
        }
        let info = self.user_info(&tokens, subject).await;
        let failure = info.and_then(|info| add_user_info(&mut claims, &info)).err();
        let person = Claims::read(kind, &claims)?;
        match failure {
            Some(failure) if person.email.is_none() => Err(failure),
            // An unverified address is enough for some sign-ins, and AD FS often refuses userinfo.
            failure => Ok(Claims { user_info_failure: failure.map(|it| it.reason), ..person }),
        }
    }

    /// Sends a made-up code. A provider that knows the client refuses the code, and not the client.
    pub(super) async fn try_client(&self) -> Result<(), Failure> {
        let answer = self.exchange("usher-doctor".to_owned(), "0".repeat(43)).await?;
        client_refusal(&answer).map_or(Ok(()), |error| Err(refused(error.clone())))
    }

    /// Calls the token endpoint. Its inner error is the code with which the endpoint has refused.
    ///
    /// Discovery does not tell for which authentication method the client is registered. So after a refusal of the
    /// client, the other method is tried, and remembered if it works.
    async fn exchange(&self, code: String, verifier: String) -> Result<Exchanged, Failure> {
        let methods = self.metadata.token_endpoint_auth_methods_supported();
        let takes = |method| methods.is_some_and(|it| it.contains(&method));
        let takes_body = takes(CoreClientAuthMethod::ClientSecretPost);
        if !takes_body || !takes(CoreClientAuthMethod::ClientSecretBasic) {
            return self.exchange_with(!takes_body, &code, &verifier).await;
        }
        let remembered = &self.identity.directories.uses_basic_auth;
        // Providers disagree on how a secret is encoded in the header, so the body comes first.
        let uses_basic = remembered.get(&self.row.id).await.unwrap_or(false);
        let first = self.exchange_with(uses_basic, &code, &verifier).await?;
        if client_refusal(&first).is_none() {
            return Ok(first);
        }
        let second = self.exchange_with(!uses_basic, &code, &verifier).await?;
        if client_refusal(&second).is_some() {
            return Ok(first);
        }
        remembered.insert(self.row.id, !uses_basic).await;
        Ok(second)
    }

    /// The description of a refusal is left out, because it can name the person.
    async fn exchange_with(
        &self,
        uses_basic: bool,
        code: &str,
        verifier: &str,
    ) -> Result<Exchanged, Failure> {
        let method = if uses_basic { AuthType::BasicAuth } else { AuthType::RequestBody };
        let client = self.client()?.set_auth_type(method);
        let request = client
            .exchange_code(AuthorizationCode::new(code.to_owned()))
            .map_err(|error| Failure::of(Unavailable, "discovery", &error))?;
        match request
            .set_pkce_verifier(PkceCodeVerifier::new(verifier.to_owned()))
            .request_async(&self.http())
            .await
        {
            Ok(tokens) => Ok(Ok(tokens)),
            Err(RequestTokenError::ServerResponse(refusal)) => Ok(Err(refusal.error().to_string())),
            Err(RequestTokenError::Parse(error, body)) => {
                // Okta refuses an unknown client in the form of its own API.
                let body: Value = serde_json::from_slice(&body).unwrap_or_default();
                let reason =
                    format!("the answer of the token endpoint is malformed at {}", error.path());
                let code = body["errorCode"].as_str().map(|it| Err(it.to_owned()));
                code.ok_or_else(|| Failure::new(AnswerInvalid, reason))
            }
            Err(error) => Err(Failure::of(Unavailable, "the token endpoint", &error)),
        }
    }

    /// Verifies signature, issuer, audience, end and nonce. Only the published keys count, never the client secret.
    fn verify(
        &self,
        token: &CoreIdToken,
        nonce: &Nonce,
    ) -> Result<SubjectIdentifier, ClaimsVerificationError> {
        let now = self.identity.clock.now();
        let verifier = CoreIdTokenVerifier::new_public_client(
            ClientId::new(self.row.client_id.clone()),
            self.metadata.issuer().clone(),
            self.metadata.jwks().clone(),
        )
        .set_allowed_algs(self.metadata.id_token_signing_alg_values_supported().clone())
        // The caller checks `azp`.
        .set_other_audience_verifier_fn(|_| true)
        .set_time_fn(move || now - MAX_CLOCK_SKEW);
        Ok(token.claims(&verifier, nonce)?.subject().clone())
    }

    /// Returns the claims of userinfo, which must name this subject. `null` if there is no such endpoint.
    async fn user_info(
        &self,
        tokens: &CoreTokenResponse,
        subject: SubjectIdentifier,
    ) -> Result<Value, Failure> {
        let client = self.client()?;
        let Ok(request) = client.user_info(tokens.access_token().clone(), Some(subject)) else {
            return Ok(Value::Null);
        };
        let info: CoreUserInfoClaims = request
            .request_async(&self.http())
            .await
            .map_err(|error| Failure::new(AnswerInvalid, format!("userinfo: {error}")))?;
        Ok(serde_json::to_value(info).unwrap_or_default())
    }

    fn client(&self) -> Result<Client, Failure> {
        let secret = secrets::decrypt(self.identity, self.row.id, &self.row.client_secret)
            .map_err(|why| Failure::new(Unavailable, why))?;
        let redirect = RedirectUrl::new(redirect_url(self.identity, self.row.id))
            .map_err(|error| Failure::of(Unavailable, "public_url", &error))?;
        let client = CoreClient::from_provider_metadata(
            (*self.metadata).clone(),
            ClientId::new(self.row.client_id.clone()),
            Some(ClientSecret::new(secret.expose_secret().to_owned())),
        );
        Ok(client.set_redirect_uri(redirect))
    }

    fn http(&self) -> Http<'a> {
        Http::of(self.identity, self.row)
    }
}

/// Returns the parameter `claims` for Google, which sends `amr` and `auth_time` only on request.
pub(super) fn claims_request(
    row: &directory::Model,
    pending: &PendingAuthorisation,
) -> Option<String> {
    let needs = [("amr", row.trusts_mfa), ("auth_time", pending.max_age.is_some())];
    let needed = needs.into_iter().filter(|(_, is_needed)| *is_needed);
    let claims = Value::from_iter(needed.map(|(name, _)| (name, json!({"essential": true}))));
    (IssuerKind::of(&row.issuer) == Ok(IssuerKind::Google) && claims != json!({}))
        .then(|| json!({"id_token": claims}).to_string())
}

/// Returns the error of a token endpoint that has refused more than the code.
fn client_refusal(answer: &Exchanged) -> Option<&String> {
    answer.as_ref().err().filter(|error| *error != "invalid_grant")
}

fn refused(error: String) -> Failure {
    Failure::new(AnswerInvalid, format!("the token endpoint refuses with {error}"))
}

/// Returns all claims of a token that was verified. The library has types only for the standard ones.
fn payload(token: &str) -> Option<Value> {
    serde_json::from_slice(&URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?).ok()?)
        .ok()
        .filter(Value::is_object)
}

/// Our HTTP client, for the library.
struct Http<'a> {
    client: &'a HttpClient,
    authorities: &'a str,
}

impl<'a> Http<'a> {
    fn of(identity: &'a Identity, row: &'a directory::Model) -> Self {
        Self { client: &identity.directories.http, authorities: &row.authorities }
    }
}

impl<'c> AsyncHttpClient<'c> for Http<'_> {
    type Error = HttpError;
    type Future = BoxFuture<'c, Result<HttpResponse, HttpError>>;

    fn call(&'c self, request: HttpRequest) -> Self::Future {
        let late = |_| {
            Err(HttpError::Unreachable(format!(
                "no answer within {} s",
                PROVIDER_TIMEOUT.as_secs()
            )))
        };
        Box::pin(async move {
            let fetch = self.client.fetch(request, self.authorities);
            let response =
                tokio::time::timeout(PROVIDER_TIMEOUT, fetch).await.unwrap_or_else(late)?;
            // The library would read the body of an outage as a refusal of the client, or as a malformed token.
            let status = response.status();
            if status.is_server_error() || status.as_u16() == 429 {
                return Err(HttpError::Unreachable(format!("the provider answered {status}")));
            }
            Ok(response)
        })
    }
}
