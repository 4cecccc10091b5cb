//! OpenID Connect as a client: the code flow with PKCE.
//!
//! The types of `openidconnect` refuse a whole answer for one odd member. So the library gets only the members that
//! Usher needs. It cannot return a JWT unparsed, so Usher itself calls the token endpoint and userinfo.

mod client;
mod fit;
pub(super) mod http;
pub(super) mod json;
pub(super) mod metadata;
pub(super) mod metrics;
pub(crate) mod round_trip;
mod signed_token;

use std::{sync::Arc, time::Duration};

use api::identity::v1::{
    DirectoryFailure::{AnswerInvalid, Unavailable},
    SocialProviderPreset as Preset,
};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use openidconnect::{
    ClientId, CsrfToken, Nonce, PkceCodeChallenge, PkceCodeVerifier, RedirectUrl, Scope,
    core::{CoreAuthPrompt, CoreAuthenticationFlow, CoreClient, CoreClientAuthMethod},
    http::Request,
};
use secrecy::{ExposeSecret as _, SecretString};
use serde_json::Value;
use url::form_urlencoded;

pub(crate) use self::client::Client;
use self::{http::Http, metadata::Metadata, signed_token::SignedToken};
use super::{
    claims::{Claims, add_user_info, read_name},
    failure::Failure,
    pending_authorisation::PendingAuthorisation,
    secret_health, secrets,
};
use crate::{Identity, domain::issuer::IssuerKind};

/// A code that no provider has issued.
const MADE_UP_CODE: &str = "usher-doctor";

/// The answer of the token endpoint, or the code with which it has refused.
type Exchanged = Result<Value, String>;

/// A directory or a social provider, with its endpoints and keys.
pub(super) struct Provider<'a> {
    identity: &'a Identity,
    client: Client<'a>,
    metadata: Arc<Metadata>,
}

impl<'a> Provider<'a> {
    /// Reads the provider's description and keys, unless that was done in the last minute. Simultaneous calls share it.
    pub(super) async fn discover(
        identity: &'a Identity,
        client: Client<'a>,
    ) -> Result<Self, Failure> {
        let read = async { metadata::read(identity, client).await.map(Arc::new) };
        let key = (client.id, client.issuer.to_owned());
        let metadata = identity.directories.metadata.try_get_with(key, read).await;
        Ok(Self { identity, client, metadata: metadata.map_err(Arc::unwrap_or_clone)? })
    }

    /// Reads the provider's description and keys, also if that was just done.
    pub(super) async fn rediscover(
        identity: &'a Identity,
        client: Client<'a>,
    ) -> Result<Self, Failure> {
        identity.directories.metadata.invalidate(&(client.id, client.issuer.to_owned())).await;
        Self::discover(identity, client).await
    }

    /// Returns the URL at which the person signs in. `hint` is the address that the provider may suggest.
    pub(super) fn sign_in_url(
        &self,
        pending: &PendingAuthorisation,
        hint: &str,
    ) -> Result<String, Failure> {
        // Without the secret, the person would sign in there in vain.
        self.client_secret()?;
        let state = CsrfToken::new(pending.state(self.identity));
        let nonce = Nonce::new(pending.nonce(self.identity));
        let verifier = PkceCodeVerifier::new(pending.verifier(self.identity));
        let redirect = RedirectUrl::new(self.client.redirect_url(self.identity))
            .map_err(|error| Failure::of(Unavailable, "public_url", &error))?;
        let client_id = ClientId::new(self.client.client_id.to_owned());
        let client =
            CoreClient::from_provider_metadata(self.metadata.document.clone(), client_id, None)
                .set_redirect_uri(redirect);
        let mut request = client
            .authorize_url(CoreAuthenticationFlow::AuthorizationCode, || state, || nonce)
            .add_scopes(self.client.scopes().map(|scope| Scope::new(scope.to_owned())))
            .set_pkce_challenge(PkceCodeChallenge::from_code_verifier_sha256(&verifier));
        if self.client.uses_form_post {
            request = request.add_extra_param("response_mode", "form_post");
        }
        if !hint.is_empty() {
            request = request.add_extra_param("login_hint", hint);
        }
        // Google cannot be asked to sign a person in again. Its `auth_time` is checked all the same.
        if pending.prompt_login && self.client.social != Some(Preset::Google) {
            request = request.add_prompt(CoreAuthPrompt::Login);
        } else if matches!(self.client.social, Some(Preset::Google | Preset::Microsoft)) {
            // Many people have several accounts there, and could not get past the wrong one.
            request = request.add_prompt(CoreAuthPrompt::SelectAccount);
        }
        if let Some(seconds) = pending.max_age {
            request = request.set_max_age(Duration::from_secs(seconds.into()));
        }
        if let Some(claims) = claims_request(self.client, pending) {
            request = request.add_extra_param("claims", claims);
        }
        Ok(request.url().0.into())
    }

    /// Exchanges the code for an ID token, verifies that, and returns the person.
    ///
    /// If the token lacks `email`, `email_verified` or a name, the provider's userinfo is asked.
    pub(super) async fn identify(
        &self,
        pending: &PendingAuthorisation,
        code: String,
    ) -> Result<Claims, Failure> {
        let answer = self.exchange(code, pending.verifier(self.identity)).await?;
        if answer.is_ok() || refuses_secret(&answer) {
            secret_health::record_answer(self.identity, self.client, answer.is_err()).await;
        }
        let tokens = answer.map_err(refused)?;
        let claims = self.read_claims(pending, tokens).await;
        // Anybody has an account at a social provider, and can spoil their token by changing the nonce.
        if self.client.social.is_some() {
            return claims;
        }
        // The provider has accepted the code, so no mere visitor can cause this failure.
        let invalid = &self.identity.directories.invalid_tokens;
        if claims.as_ref().is_err_and(|it| it.cause == AnswerInvalid) {
            let count = invalid.get(&self.client.id).await.unwrap_or_default();
            invalid.insert(self.client.id, count.saturating_add(1)).await;
        } else {
            invalid.invalidate(&self.client.id).await;
        }
        claims
    }

    async fn read_claims(
        &self,
        pending: &PendingAuthorisation,
        tokens: Value,
    ) -> Result<Claims, Failure> {
        let kind = self.client.kind().map_err(|error| Failure::new(AnswerInvalid, error.0))?;
        let token = json::text(&tokens["id_token"]);
        if token.is_empty() {
            return Err(Failure::new(
                AnswerInvalid,
                "the token endpoint sent no ID token (id_token)",
            ));
        }
        let mut signed = self.metadata.verify(self.client, token);
        // The provider may have a new key.
        if signed.is_err() {
            signed = Self::rediscover(self.identity, self.client)
                .await?
                .metadata
                .verify(self.client, token);
        }
        let nonce = Nonce::new(pending.nonce(self.identity));
        let now = self.identity.clock.now();
        let mut claims = signed
            .and_then(|(token, issuer)| token.claims(&issuer, self.client.client_id, &nonce, now))
            .map_err(|why| Failure::new(AnswerInvalid, format!("the ID token: {why}")))?;
        if self.client.has_tenants() {
            // An `oid` is unique only within its tenant.
            let person = Claims::read(kind, &claims)?;
            let subject = format!("{}:{}", json::text(&claims["tid"]), person.subject);
            return Ok(Claims { subject, ..person });
        }
        let is_complete =
            !json::text(&claims["email"]).is_empty() && !claims["email_verified"].is_null();
        if is_complete || kind == IssuerKind::Entra {
            let person = Claims::read(kind, &claims)?;
            if person.name.is_some() || kind == IssuerKind::Entra {
                return Ok(person);
            }
            // Only the name is taken, and the sign-in does not depend on it.
            let info = self.user_info(&tokens, &claims["sub"]).await;
            return Ok(Claims { name: info.ok().as_ref().and_then(read_name), ..person });
        }
        let info = self.user_info(&tokens, &claims["sub"]).await;
        let failure = info.and_then(|info| add_user_info(&mut claims, &info)).err();
        let person = Claims::read(kind, &claims)?;
        let lacks_address = person.email.is_none() && !person.has_unusable_email();
        match failure {
            Some(failure) if lacks_address && self.client.social.is_none() => Err(failure),
            // An unverified or unusable address is enough for some sign-ins, and AD FS often refuses userinfo.
            failure => Ok(Claims { user_info_failure: failure.map(|it| it.reason), ..person }),
        }
    }

    /// Sends a made-up code. That finds a wrong secret only if the provider checks the secret before the code.
    pub(super) async fn try_client(&self) -> Result<(), Failure> {
        let answer = self.exchange(MADE_UP_CODE.to_owned(), "0".repeat(43)).await?;
        client_refusal(&answer).map_or(Ok(()), |error| Err(refused(error.clone())))
    }

    /// Calls the token endpoint.
    ///
    /// Discovery does not tell for which authentication method the client is registered. So after a refusal of the
    /// client, the other method is tried, and remembered if it works.
    async fn exchange(&self, code: String, verifier: String) -> Result<Exchanged, Failure> {
        let methods = self.metadata.document.token_endpoint_auth_methods_supported();
        let takes = |method| methods.is_some_and(|it| it.contains(&method));
        let takes_body = takes(CoreClientAuthMethod::ClientSecretPost);
        if !takes_body || !takes(CoreClientAuthMethod::ClientSecretBasic) {
            return self.exchange_with(!takes_body, &code, &verifier).await;
        }
        let remembered = &self.identity.directories.uses_basic_auth;
        // Providers disagree on how a secret is encoded in the header, so the body comes first.
        let uses_basic = remembered.get(&self.client.id).await.unwrap_or(false);
        let first = self.exchange_with(uses_basic, &code, &verifier).await?;
        if client_refusal(&first).is_none() {
            return Ok(first);
        }
        let second = self.exchange_with(!uses_basic, &code, &verifier).await?;
        if client_refusal(&second).is_none() {
            remembered.insert(self.client.id, !uses_basic).await;
        }
        if refuses_secret(&first) && second.is_err() && !refuses_secret(&second) {
            // Either the first request has used up a real code, or a visitor's bad code went by the wrong method.
            // Only the wrong method is refused with any code.
            let control = self.exchange_with(uses_basic, MADE_UP_CODE, &verifier).await?;
            return Ok(if refuses_secret(&control) { second } else { first });
        }
        Ok(if client_refusal(&second).is_some() { first } else { second })
    }

    /// The description of a refusal is left out, because it can name the person.
    async fn exchange_with(
        &self,
        uses_basic: bool,
        code: &str,
        verifier: &str,
    ) -> Result<Exchanged, Failure> {
        let secret = self.client_secret()?;
        let redirect = self.client.redirect_url(self.identity);
        let Some(url) = self.metadata.document.token_endpoint() else {
            return Err(Failure::new(Unavailable, "discovery: token_endpoint is missing"));
        };
        let mut request = Request::post(url.url().as_str())
            .header("content-type", "application/x-www-form-urlencoded");
        let mut form = vec![
            ("grant_type", "authorization_code"),
            ("code", code),
            ("code_verifier", verifier),
            ("redirect_uri", redirect.as_str()),
        ];
        let client =
            [("client_id", self.client.client_id), ("client_secret", secret.expose_secret())];
        if uses_basic {
            // Both parts are form-encoded (RFC 6749, section 2.3.1).
            let parts = client
                .map(|(_, it)| String::from_iter(form_urlencoded::byte_serialize(it.as_bytes())));
            request = request
                .header("authorization", format!("Basic {}", STANDARD.encode(parts.join(":"))));
        } else {
            form.extend(client);
        }
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(form).finish();
        let response = Http::of(self.identity, self.client)
            .ask(request, body)
            .await
            .map_err(|error| Failure::of(Unavailable, "the token endpoint", &error))?;
        let status = response.status();
        let answer = json::object(response.body()).unwrap_or_default();
        let first_of = |names: [&str; 2]| {
            names.into_iter().map(|it| json::text(&answer[it]).to_owned()).find(|it| !it.is_empty())
        };
        if status.is_success() && first_of(["id_token", "access_token"]).is_some() {
            return Ok(Ok(answer));
        }
        // Okta refuses an unknown client in the form of its own API.
        match first_of(["error", "errorCode"]) {
            Some(error) => Ok(Err(error)),
            None if status.as_u16() == 401 => Ok(Err(status.to_string())),
            None => Err(Failure::new(
                if answer.is_null() { Unavailable } else { AnswerInvalid },
                format!("the token endpoint answered {status}, without id_token or error in JSON"),
            )),
        }
    }

    /// Returns the claims of userinfo, which must name this subject. `null` if there is no such endpoint.
    async fn user_info(&self, tokens: &Value, subject: &Value) -> Result<Value, Failure> {
        let Some(url) = self.metadata.document.userinfo_endpoint() else { return Ok(Value::Null) };
        let invalid = |why: String| Failure::new(AnswerInvalid, format!("userinfo: {why}"));
        let token = json::text(&tokens["access_token"]);
        if token.is_empty() {
            return Err(invalid("the token endpoint sent no access_token".to_owned()));
        }
        let request =
            Request::get(url.url().as_str()).header("authorization", format!("Bearer {token}"));
        let response = Http::of(self.identity, self.client).ask(request, String::new()).await;
        // The health check cannot call userinfo, and learns of its outage only from invalid answers.
        let response = response.map_err(|error| invalid(error.to_string()))?;
        if !response.status().is_success() {
            return Err(invalid(format!("the provider answered {}", response.status())));
        }
        let info = match json::object(response.body()) {
            Some(info) => info,
            None => {
                let token = String::from_utf8_lossy(response.body());
                let now = self.identity.clock.now();
                let any_nonce = |_: Option<&Nonce>| Ok::<(), String>(());
                // Userinfo can have another algorithm than ID tokens.
                SignedToken::verify(&token, self.metadata.document.jwks(), &[])
                    .map_err(invalid)?
                    .valid_at(now)
                    .claims(self.metadata.document.issuer(), self.client.client_id, any_nonce, now)
                    .map_err(invalid)?
            }
        };
        if info["sub"] != *subject {
            return Err(invalid("sub is not that of the ID token".to_owned()));
        }
        Ok(info)
    }

    fn client_secret(&self) -> Result<SecretString, Failure> {
        secrets::decrypt(self.identity, self.client.id, self.client.client_secret)
            .map_err(|why| Failure::new(Unavailable, why))
    }
}

/// Returns the parameter `claims` for Google, which sends `amr` and `auth_time` only on request.
pub(super) fn claims_request(client: Client<'_>, pending: &PendingAuthorisation) -> Option<String> {
    let needs = [("amr", client.trusts_mfa), ("auth_time", pending.max_age.is_some())];
    let needed = needs.into_iter().filter(|(_, is_needed)| *is_needed);
    let claims =
        Value::from_iter(needed.map(|(name, _)| (name, serde_json::json!({"essential": true}))));
    (client.kind() == Ok(IssuerKind::Google) && claims != serde_json::json!({}))
        .then(|| serde_json::json!({"id_token": claims}).to_string())
}

/// Returns the error of a token endpoint that has refused more than the code.
fn client_refusal(answer: &Exchanged) -> Option<&String> {
    answer.as_ref().err().filter(|error| *error != "invalid_grant")
}

/// Returns true if client authentication has failed (RFC 6749, section 5.2). A visitor's code can cause other errors.
fn refuses_secret(answer: &Exchanged) -> bool {
    answer.as_ref().is_err_and(|error| error == "invalid_client" || error == "401 Unauthorized")
}

fn refused(error: String) -> Failure {
    Failure::new(AnswerInvalid, format!("the token endpoint refuses with {error}"))
}
