//! Verification of access tokens (JWT) against the identity service's key set (JWKS).

use std::{
    collections::HashMap,
    fmt,
    sync::{Arc, RwLock},
    time::Duration,
};

use api::identity::v1::{GetKeySetRequest, key_service_client::KeyServiceClient};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use db::DbErr;
use futures::future::join_all;
use jsonwebtoken::{Algorithm, DecodingKey, Validation};
use kernel::Clock;
use tokio::{
    sync::Mutex,
    time::{Instant, timeout},
};
use tonic::{Code, Status};

use crate::{
    Claims, Peers, Timer, VerifyingKey,
    auth::token::{ISSUER, TOKEN_TYPE},
};

/// The keys that verify access tokens.
///
/// The identity service has them from the start. Other services fetch them from it.
#[derive(Clone)]
pub struct Keys(Arc<Inner>);

struct Inner {
    known: RwLock<Vec<(String, DecodingKey)>>,
    /// The cache of verified tokens by their SHA-256, each with its key ID.
    verified: RwLock<HashMap<[u8; 32], (String, Claims)>>,
    source: Option<Peers>,
    /// The time of the last fetch for an unknown key. Every fetch holds this lock, so no older set replaces a newer one.
    last_fetch: Mutex<Option<Instant>>,
}

/// The shortest time between two fetches for unknown keys, so that forged tokens cause little traffic.
const FETCH_INTERVAL: Duration = Duration::from_secs(1);
/// The time between two fetches in the background, which notice that a key was removed.
const REFRESH_INTERVAL: Duration = Duration::from_secs(5);
/// Internal: time for the identity service to send its key set to another service.
const KEY_FETCH_TIMEOUT: Duration = Duration::from_secs(3);
/// Internal: size of an access token that Usher will verify. Its own have about 700 bytes.
const MAX_TOKEN_BYTES: usize = 4_096;
/// Clock skew between instances that is tolerated at the start of an access token's lifetime.
const MAX_CLOCK_SKEW: kernel::Duration = kernel::Duration::seconds(5);
/// The number of cached tokens at which the cache is cleared. Each is then verified once more.
const CACHE_CAPACITY: usize = 10_000;

impl Keys {
    /// Creates a fixed set of keys.
    pub fn fixed(keys: &[VerifyingKey]) -> Self {
        let this = Self::new(None);
        this.learn(keys);
        this
    }

    /// Creates a set of keys that is fetched from the identity service: by a timer, and when a token names an unknown key.
    pub fn published(source: Peers) -> Self {
        Self::new(Some(source))
    }

    fn new(source: Option<Peers>) -> Self {
        Self(Arc::new(Inner {
            known: RwLock::default(),
            verified: RwLock::default(),
            source,
            last_fetch: Mutex::default(),
        }))
    }

    /// Returns the claims of a token if its signature, type, issuer, audience and times are valid, or `None`.
    ///
    /// The algorithm is always EdDSA, whatever the token says.
    ///
    /// # Errors
    ///
    /// `UNAVAILABLE` if no key is known yet, because the identity service does not answer.
    pub async fn verify(&self, token: &str, clock: &Clock) -> Result<Option<Claims>, Status> {
        if token.len() > MAX_TOKEN_BYTES {
            return Ok(None);
        }
        let hash = kernel::sha256(token.as_bytes());
        let claims = match self.cached(&hash) {
            Some(claims) => Some(claims),
            None => Box::pin(self.verify_signature(token, hash)).await?,
        };
        let now = clock.now().timestamp();
        let latest_start = now + MAX_CLOCK_SKEW.num_seconds();
        Ok(claims.filter(|claims| now < claims.exp && claims.nbf <= latest_start))
    }

    /// Returns the timer that keeps published keys current. A token with a known key never waits for it.
    pub(crate) fn timer(&self, service: &str) -> Option<Timer> {
        let timer = Timer::measurement(&format!("{service}.key-set"), self.clone(), |keys| {
            Box::pin(async move {
                let _turn = keys.0.last_fetch.lock().await;
                keys.fetch().await.map_err(DbErr::Custom)
            })
        });
        self.0.source.is_some().then(|| timer.every(REFRESH_INTERVAL))
    }

    /// Returns true if the key that a token names has not been removed.
    pub(crate) fn has_key_of(&self, token: &str) -> bool {
        key_id(token).is_some_and(|id| self.known(&id).is_some())
    }

    /// Returns the cached claims of a verified token, unless its key was removed since.
    fn cached(&self, hash: &[u8; 32]) -> Option<Claims> {
        let verified = self.0.verified.read().ok()?;
        let (key_id, claims) = verified.get(hash)?;
        let known = self.0.known.read().ok()?;
        known.iter().any(|(id, _)| id == key_id).then(|| claims.clone())
    }

    /// Checks everything but the times, and caches a valid token.
    async fn verify_signature(
        &self,
        token: &str,
        hash: [u8; 32],
    ) -> Result<Option<Claims>, Status> {
        let Some(key_id) = key_id(token) else { return Ok(None) };
        let Some(key) = self.key(&key_id).await? else { return Ok(None) };
        let mut validation = Validation::new(Algorithm::EdDSA);
        validation.set_issuer(&[ISSUER]);
        validation.set_audience(&[ISSUER]);
        // The library would use the system clock, but the clock is injected here.
        validation.validate_exp = false;
        let Ok(decoded) = jsonwebtoken::decode::<Claims>(token, &key, &validation) else {
            return Ok(None);
        };
        if let Ok(mut verified) = self.0.verified.write() {
            if verified.len() >= CACHE_CAPACITY {
                verified.clear();
            }
            verified.insert(hash, (key_id, decoded.claims.clone()));
        }
        Ok(Some(decoded.claims))
    }

    async fn key(&self, id: &str) -> Result<Option<DecodingKey>, Status> {
        if let Some(key) = self.known(id) {
            return Ok(Some(key));
        }
        if self.0.source.is_none() {
            return Ok(None);
        }
        let mut last_fetch = self.0.last_fetch.lock().await;
        // Another call may have fetched the key while this one waited.
        if let Some(key) = self.known(id) {
            return Ok(Some(key));
        }
        if last_fetch.is_none_or(|at| at.elapsed() >= FETCH_INTERVAL) {
            // Set twice: the call may be cancelled, and those that wait for a slow fetch must not repeat it.
            *last_fetch = Some(Instant::now());
            if let Err(error) = self.fetch().await {
                tracing::warn!("{error}");
            }
            *last_fetch = Some(Instant::now());
        }
        if self.has_no_keys() {
            return Err(crate::unavailable(
                "access tokens cannot be verified: the identity service has sent no keys",
            ));
        }
        Ok(self.known(id))
    }

    /// Replaces the keys by those that any instance of the identity service publishes. If none answers, they stay.
    ///
    /// All instances are asked, because their keys differ during a rolling restart.
    async fn fetch(&self) -> Result<(), String> {
        let Some(peers) = &self.0.source else { return Ok(()) };
        let calls = peers.identity_instances().await.into_iter().map(|channel| async move {
            let mut client = KeyServiceClient::new(channel);
            timeout(KEY_FETCH_TIMEOUT, client.get_key_set(GetKeySetRequest {})).await
        });
        let mut keys = Vec::new();
        let mut code = Code::Unavailable;
        for answer in join_all(calls).await {
            match answer {
                Ok(Ok(answer)) => keys.extend(answer.into_inner().keys),
                Ok(Err(status)) => code = status.code(),
                Err(_) => code = Code::DeadlineExceeded,
            }
        }
        if keys.is_empty() {
            return Err(format!("the identity service has sent no key set: {code:?}"));
        }
        let keys = keys.into_iter();
        let keys = keys.map(|key| VerifyingKey { key_id: key.key_id, public_key: key.public_key });
        self.learn(&keys.collect::<Vec<_>>());
        Ok(())
    }

    fn has_no_keys(&self) -> bool {
        self.0.known.read().is_ok_and(|known| known.is_empty())
    }

    fn known(&self, id: &str) -> Option<DecodingKey> {
        let known = self.0.known.read().ok()?;
        known.iter().find(|(key_id, _)| key_id == id).map(|(_, key)| key.clone())
    }

    fn learn(&self, keys: &[VerifyingKey]) {
        let decoding = keys.iter().filter_map(|key| {
            let x = URL_SAFE_NO_PAD.encode(&key.public_key);
            Some((key.key_id.clone(), DecodingKey::from_ed_components(&x).ok()?))
        });
        if let Ok(mut known) = self.0.known.write() {
            *known = decoding.collect();
        }
    }
}

impl fmt::Debug for Keys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Keys").finish_non_exhaustive()
    }
}

/// Returns the identifier of the key that a token names, if the token looks like an Usher token.
fn key_id(token: &str) -> Option<String> {
    let header = jsonwebtoken::decode_header(token).ok()?;
    let is_ours = header.alg == Algorithm::EdDSA && header.typ.as_deref() == Some(TOKEN_TYPE);
    header.kid.filter(|_| is_ours)
}

#[cfg(test)]
mod tests;
