//! Idempotency keys: a retry with the same `request_id` gets the first response (AIP-155).

use db::{
    Database, DbErr, Transaction,
    idempotency::{self, Key, RequestStatus},
};
use kernel::{Fields, SealKey, Sealed, Time, Uuid, parse_id, sha256};
use prost::{Message, Name};

use crate::Caller;

/// The key by which the retry of a request is recognised. The default is that of a request without a `request_id`.
#[derive(Clone, Copy, Default)]
pub struct RequestKey(Option<Key>);

/// The failure to store or look up a [`RequestKey`].
#[derive(Debug, thiserror::Error)]
pub enum RequestKeyError {
    /// The caller has used the `request_id` for a different request.
    #[error("the request_id was used for a different request")]
    Reused,
    /// The database failed, or its response cannot be decoded.
    #[error(transparent)]
    Database(#[from] DbErr),
}

impl RequestKey {
    /// Creates the key of an encoded request. `method` is stored, so it must stay the same across releases.
    pub fn new(caller: &Caller, method: &'static str, request_id: Uuid, request: &[u8]) -> Self {
        Self(Some(Key { caller: caller.subject, request_id, method, fingerprint: sha256(request) }))
    }

    /// Reads the `request_id` of a request, or notes its violation. The name of the message serves as the method.
    pub fn parse<R: Name>(
        fields: &mut Fields,
        caller: &Caller,
        request: &R,
        request_id: &str,
    ) -> Option<Self> {
        Some(match fields.read_optional("request_id", request_id, parse_id)? {
            Some(id) => Self::new(caller, R::NAME, id, &request.encode_to_vec()),
            None => Self::default(),
        })
    }

    /// Makes the fingerprint depend on a secret, so that a reader of the table cannot guess the request from it.
    pub fn sealed(self, secret: &SealKey) -> Self {
        Self(self.0.map(|key| {
            let id = Uuid::from_bytes(std::array::from_fn(|index| key.fingerprint[index]));
            Key { fingerprint: secret.secret(Sealed { id, generation: 0 }), ..key }
        }))
    }

    /// Returns the key as it is stored. `None` if the request has no `request_id`.
    pub fn get(&self) -> Option<&Key> {
        self.0.as_ref()
    }

    /// Returns the first response if this is a retry, and stores nothing. No transaction may be open.
    ///
    /// Call it before a rate limit, which must neither count nor refuse a retry.
    pub async fn replay<R: Message + Default>(
        &self,
        database: &Database,
        now: Time,
    ) -> Result<Option<R>, RequestKeyError> {
        if self.0.is_none() {
            return Ok(None);
        }
        let undone = database.begin().await?;
        self.claim(&undone, now).await
    }

    /// Stores the key, or returns the first response if this is a retry. Call it first in the transaction.
    pub async fn claim<R: Message + Default>(
        &self,
        tx: &Transaction,
        now: Time,
    ) -> Result<Option<R>, RequestKeyError> {
        let Some(first) = self.claim_encoded(tx, now).await? else { return Ok(None) };
        Ok(Some(R::decode(first.as_slice()).map_err(|error| DbErr::Custom(error.to_string()))?))
    }

    /// Stores the key as [`Self::claim`] does, but leaves the first response encoded.
    pub async fn claim_encoded(
        &self,
        tx: &Transaction,
        now: Time,
    ) -> Result<Option<Vec<u8>>, RequestKeyError> {
        let Some(key) = &self.0 else { return Ok(None) };
        match idempotency::begin(tx, key, now).await? {
            RequestStatus::First => Ok(None),
            RequestStatus::Repeated(first) => Ok(Some(first)),
            RequestStatus::Conflict => Err(RequestKeyError::Reused),
        }
    }

    /// Commits the transaction of [`Self::claim`], together with the response that a retry gets.
    pub async fn commit<R: Message>(&self, tx: Transaction, response: R) -> Result<R, DbErr> {
        if let Some(key) = &self.0 {
            idempotency::answer(&tx, key, response.encode_to_vec()).await?;
        }
        tx.commit().await?;
        Ok(response)
    }
}
