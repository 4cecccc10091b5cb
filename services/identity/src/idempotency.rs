//! Idempotency keys: a retry with the same `request_id` gets the first response (AIP-155).

use db::{
    Transaction,
    idempotency::{self, Key, RequestStatus},
};
use kernel::{Fields, Sealed, Uuid, parse_id, sha256};
use prost::{Message, Name};
use service::Caller;

use crate::{Identity, error::Error};

/// The key by which a retry of a request is recognised, if it has a `request_id`.
pub(crate) struct RequestKey(Option<Key>);

impl RequestKey {
    /// Reads the `request_id` of a request. A malformed one is noted in `fields`, which the caller must check.
    pub(crate) fn read<R: Name>(
        identity: &Identity,
        caller: &Caller,
        request: &R,
        request_id: &str,
        fields: &mut Fields,
    ) -> Self {
        let request_id = fields.read_optional("request_id", request_id, parse_id).flatten();
        Self(request_id.map(|request_id| {
            // A request can hold an LDAP password. With a plain hash, a reader of the table could guess it.
            let hash = sha256(&request.encode_to_vec());
            let id = Uuid::from_bytes(std::array::from_fn(|index| hash[index]));
            let fingerprint = identity.fingerprint_key.secret(Sealed { id, generation: 0 });
            Key { caller: caller.subject, request_id, method: R::NAME, fingerprint }
        }))
    }

    /// Returns the first response if this is a retry, and stores nothing.
    ///
    /// Call it before a rate limit, which must neither count nor refuse a retry.
    pub(crate) async fn replay<T: Message + Default>(
        &self,
        identity: &Identity,
    ) -> Result<Option<T>, Error> {
        if self.0.is_none() {
            return Ok(None);
        }
        let tx = identity.database.begin().await?;
        self.claim(identity, &tx).await
    }

    /// Stores the key, or returns the first response if this is a retry. Call it first in the transaction.
    pub(crate) async fn claim<T: Message + Default>(
        &self,
        identity: &Identity,
        tx: &Transaction,
    ) -> Result<Option<T>, Error> {
        let Some(key) = &self.0 else { return Ok(None) };
        match idempotency::begin(tx, key, identity.clock.now()).await? {
            RequestStatus::First => Ok(None),
            RequestStatus::Repeated(first) => {
                T::decode(&*first).map(Some).map_err(|error| Error::Internal(error.to_string()))
            }
            RequestStatus::Conflict => Err(Error::RequestIdReused),
        }
    }

    /// Stores the key with a response, in a transaction of its own. It is for changes that can safely happen twice.
    pub(crate) async fn remember<T: Message + Default>(
        &self,
        identity: &Identity,
        response: T,
    ) -> Result<T, Error> {
        if self.0.is_none() {
            return Ok(response);
        }
        let tx = identity.database.begin().await?;
        match self.claim(identity, &tx).await? {
            Some(first) => Ok(first),
            None => self.commit(tx, response).await,
        }
    }

    /// Commits the transaction of [`Self::claim`], together with the response that a retry gets.
    pub(crate) async fn commit<T: Message>(
        &self,
        tx: Transaction,
        response: T,
    ) -> Result<T, Error> {
        if let Some(key) = &self.0 {
            idempotency::answer(&tx, key, response.encode_to_vec()).await?;
        }
        tx.commit().await?;
        Ok(response)
    }
}
