//! Verification of the JWT access tokens for an application's API (RFC 9068).
//!
//! It uses aws-lc-rs directly. `jsonwebtoken` has one cryptography provider for a whole process, which a library must not set.

mod claims;

use std::{
    sync::{Arc, PoisonError, RwLock},
    time::Duration,
};

use api::identity::v1::{
    IdTokenKey, IntrospectTokenRequest, IntrospectTokenResponse, ListIdTokenKeysRequest,
    open_id_service_client::OpenIdServiceClient,
};
use aws_lc_rs::signature::{
    ECDSA_P256_SHA256_FIXED, RSA_PKCS1_2048_8192_SHA256, RsaPublicKeyComponents, UnparsedPublicKey,
};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use chrono::TimeDelta;
use serde::{Deserialize, de::DeserializeOwned};
use tokio::sync::{Mutex, OwnedMutexGuard};
use tonic::Status;

pub use self::claims::{Access, Actor, Claims};
use crate::{
    Clock, Config, Time, connection::anonymous, deadline, issuer::Issuer,
    retrying_channel::RetryingChannel,
};

/// Size of an access token that the Rust client will verify.
const MAX_TOKEN_BYTES: usize = 64 * 1024;
/// Internal: time for the identity service to send its signing keys to the Rust client.
const KEY_FETCH_TIMEOUT: Duration = Duration::from_secs(3);
/// The shortest time between two fetches for unknown keys, so that forged tokens cause little traffic.
const FETCH_INTERVAL: TimeDelta = TimeDelta::seconds(1);
/// The time after which known keys are fetched again, to notice that one was removed.
const REFRESH_INTERVAL: TimeDelta = TimeDelta::minutes(1);

/// Verifies the access tokens for one application, with Usher's keys. Clones share the keys.
#[derive(Clone)]
pub struct Verifier(Arc<Inner>);

struct Inner {
    issuer: Issuer,
    audience: String,
    /// Without it, keys and introspections come from the issuer.
    identity: Option<RetryingChannel>,
    clock: Clock,
    keys: RwLock<Vec<IdTokenKey>>,
    /// This is locked while a fetch is in progress.
    last_fetch: Arc<Mutex<Fetch>>,
}

#[derive(Default)]
struct Fetch {
    at: Time,
    has_succeeded: bool,
}

#[derive(Deserialize)]
struct Header {
    typ: String,
    kid: String,
}

impl Verifier {
    /// Creates a verifier for the tokens that the Usher at `public_url` issues for the API with this client ID.
    ///
    /// # Errors
    ///
    /// The URL of the identity service is malformed, or the certificates cannot be used.
    pub fn new(config: &Config, public_url: &str, client_id: &str) -> anyhow::Result<Self> {
        let identity = RetryingChannel::new(&config.identity_url, config)?;
        Ok(Self::with(Issuer::new(public_url)?, client_id, Some(identity), config.clock.clone()))
    }

    /// Creates a verifier that needs only Usher's public URL, and no gRPC. It connects when the first token arrives.
    ///
    /// It trusts the machine's CAs, or those in `SSL_CERT_FILE`, and follows `HTTPS_PROXY`.
    ///
    /// # Errors
    ///
    /// The URL is malformed.
    pub fn from_issuer(public_url: &str, client_id: &str) -> anyhow::Result<Self> {
        let is_http = |url: reqwest::Url| matches!(url.scheme(), "http" | "https");
        anyhow::ensure!(
            reqwest::Url::parse(public_url).is_ok_and(is_http),
            "the issuer must be Usher's public URL, such as https://usher.example.com"
        );
        Ok(Self::with(Issuer::new(public_url)?, client_id, None, Arc::new(crate::now)))
    }

    fn with(
        issuer: Issuer,
        client_id: &str,
        identity: Option<RetryingChannel>,
        clock: Clock,
    ) -> Self {
        Self(Arc::new(Inner {
            issuer,
            audience: client_id.to_owned(),
            identity,
            clock,
            keys: RwLock::default(),
            last_fetch: Arc::default(),
        }))
    }

    /// Returns the claims of a token if its type, signature, issuer, audience and expiry are valid.
    ///
    /// # Errors
    ///
    /// `UNAUTHENTICATED` for an invalid token. `UNAVAILABLE` if its key is unknown, and Usher does not answer.
    pub async fn verify(&self, token: &str) -> Result<Claims, Status> {
        let invalid = |why: &str| Status::unauthenticated(format!("the token {why}"));
        let malformed = || invalid("is not a JWT access token");
        if token.len() > MAX_TOKEN_BYTES {
            return Err(invalid("is too long"));
        }
        let (signed, signature) = token.rsplit_once('.').ok_or_else(malformed)?;
        let (header, claims) = signed.split_once('.').ok_or_else(malformed)?;
        // ID tokens are signed with the same keys, so only the type tells them from access tokens.
        let header =
            parse::<Header>(header).filter(|it| it.typ == "at+jwt").ok_or_else(malformed)?;
        let key = self.key(&header.kid).await?;
        if !key.is_some_and(|key| has_signed(&key, signed.as_bytes(), signature)) {
            return Err(invalid("is not signed by one of Usher's keys for applications"));
        }
        let claims: Claims = parse(claims).ok_or_else(malformed)?;
        if claims.iss != self.0.issuer.url {
            return Err(invalid("has another issuer"));
        }
        if claims.aud != self.0.audience {
            return Err(invalid("is for another application"));
        }
        self.require_unexpired(&claims)?;
        Ok(claims)
    }

    pub(crate) fn require_unexpired(&self, claims: &Claims) -> Result<(), Status> {
        if claims.exp <= (self.0.clock)().timestamp() {
            return Err(Status::unauthenticated("the token has expired"));
        }
        Ok(())
    }

    /// Verifies a token, and returns true if its caller has a permission at an organisation.
    ///
    /// If the token had no room for that organisation, this introspects it with the API's client secret. Unlike
    /// `CheckPermission`, that applies the organisation's MFA policy to the sign-in.
    ///
    /// # Errors
    ///
    /// Those of [`Self::verify`]. `UNAVAILABLE` if the introspection fails, also for a wrong secret.
    pub async fn allows(
        &self,
        token: &str,
        client_secret: &str,
        organisation_id: &str,
        permission: &str,
    ) -> Result<bool, Status> {
        let claims = self.verify(token).await?;
        if claims.answers_for(organisation_id) {
            return Ok(claims.allows(organisation_id, permission));
        }
        self.allows_now(token, client_secret, organisation_id, permission).await
    }

    /// Introspects a verified token, and returns true if its caller has a permission at an organisation.
    pub(crate) async fn allows_now(
        &self,
        token: &str,
        client_secret: &str,
        organisation_id: &str,
        permission: &str,
    ) -> Result<bool, Status> {
        // The caller chooses this text. An empty one would read all their access, and a huge one look like an outage.
        let could_be_uuid = (1..=36).contains(&organisation_id.len())
            && organisation_id.bytes().all(|it| it.is_ascii_hexdigit() || it == b'-');
        if !could_be_uuid {
            return Ok(false);
        }
        let request = IntrospectTokenRequest {
            client_id: self.0.audience.clone(),
            client_secret: client_secret.to_owned(),
            token: token.to_owned(),
            organisation_id: organisation_id.to_owned(),
        };
        let answer = self.introspect(request).await.map_err(|status| {
            Status::unavailable(format!("the introspection failed: {}", status.message()))
        })?;
        if !answer.active {
            return Err(Status::unauthenticated("the token is no longer active"));
        }
        let there = answer.organisations.iter().filter(|it| it.id == organisation_id);
        Ok(there.flat_map(|it| &it.permissions).any(|it| it == permission))
    }

    async fn introspect(
        &self,
        request: IntrospectTokenRequest,
    ) -> Result<IntrospectTokenResponse, Status> {
        let Some(identity) = &self.0.identity else {
            return self.0.issuer.introspect(&request).await;
        };
        let mut client = OpenIdServiceClient::new(anonymous(identity));
        Ok(client.introspect_token(request).await?.into_inner())
    }

    /// Exchanges a token for one to another API.
    pub(crate) async fn exchange(
        &self,
        token: &str,
        client_secret: &str,
        audience: &str,
    ) -> Result<String, Status> {
        self.0.issuer.exchange(&self.0.audience, client_secret, token, audience).await
    }

    async fn key(&self, id: &str) -> Result<Option<IdTokenKey>, Status> {
        let (mut last, interval) = match self.known(id) {
            None => (self.0.last_fetch.clone().lock_owned().await, FETCH_INTERVAL),
            // A token with a known key does not wait for the fetch of another call.
            known => match self.0.last_fetch.clone().try_lock_owned() {
                Ok(last) => (last, REFRESH_INTERVAL),
                Err(_) => return Ok(known),
            },
        };
        let no_keys = || Status::unavailable("Usher has sent no keys");
        if ((self.0.clock)() - last.at).abs() >= interval {
            // The fetch continues if this call is cancelled, because other calls depend on it.
            last = tokio::spawn(self.clone().refresh(last)).await.map_err(|_| no_keys())?;
        }
        match self.known(id) {
            None if !last.has_succeeded => Err(no_keys()),
            key => Ok(key),
        }
    }

    async fn refresh(self, mut last: OwnedMutexGuard<Fetch>) -> OwnedMutexGuard<Fetch> {
        let outcome = self.fetch().await;
        if let Err(status) = &outcome {
            tracing::warn!(why = status.message(), "Usher has sent no keys");
        }
        *last = Fetch { at: (self.0.clock)(), has_succeeded: outcome.is_ok() };
        last
    }

    /// Replaces the keys. After a failure, they stay.
    async fn fetch(&self) -> Result<(), Status> {
        let keys = deadline::within(KEY_FETCH_TIMEOUT, self.list_keys()).await;
        let keys = keys.ok_or_else(|| Status::deadline_exceeded("no answer in time"))??;
        *self.0.keys.write().unwrap_or_else(PoisonError::into_inner) = keys;
        Ok(())
    }

    async fn list_keys(&self) -> Result<Vec<IdTokenKey>, Status> {
        let Some(identity) = &self.0.identity else { return self.0.issuer.list_keys().await };
        let mut client = OpenIdServiceClient::new(anonymous(identity));
        Ok(client.list_id_token_keys(ListIdTokenKeysRequest {}).await?.into_inner().keys)
    }

    fn known(&self, id: &str) -> Option<IdTokenKey> {
        let keys = self.0.keys.read().unwrap_or_else(PoisonError::into_inner);
        keys.iter().find(|key| key.key_id == id).cloned()
    }
}

/// Checks a signature. The key decides the algorithm, whatever the token's header says.
fn has_signed(key: &IdTokenKey, message: &[u8], signature: &str) -> bool {
    let Ok(signature) = URL_SAFE_NO_PAD.decode(signature) else { return false };
    match key.algorithm.as_str() {
        "RS256" => {
            let key = RsaPublicKeyComponents { n: &key.n, e: &key.e };
            key.verify(&RSA_PKCS1_2048_8192_SHA256, message, &signature).is_ok()
        }
        "ES256" => {
            // An uncompressed point begins with 4 (SEC 1, 2.3.3).
            let point = [[4_u8].as_slice(), key.x.as_slice(), key.y.as_slice()].concat();
            let key = UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, point);
            key.verify(message, &signature).is_ok()
        }
        _ => false,
    }
}

fn parse<T: DeserializeOwned>(part: &str) -> Option<T> {
    serde_json::from_slice(&URL_SAFE_NO_PAD.decode(part).ok()?).ok()
}

#[cfg(test)]
pub(crate) mod tests;
