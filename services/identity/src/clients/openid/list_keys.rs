use api::identity::v1::{ListIdTokenKeysRequest, ListIdTokenKeysResponse};
use sea_orm::Iterable as _;

use super::keys;
use crate::{Identity, entity::id_token_key::Algorithm, error::Error};

/// Returns the public keys that verify ID tokens.
///
/// There is always one for each algorithm, because clients keep this list for a long time. The keys come from the
/// database, because another instance may have created one.
pub(crate) async fn list_keys(
    identity: &Identity,
    request: ListIdTokenKeysRequest,
) -> Result<ListIdTokenKeysResponse, Error> {
    let ListIdTokenKeysRequest {} = request;
    for algorithm in Algorithm::iter() {
        keys::signing(identity, algorithm).await?;
    }
    let keys = keys::read(identity).await?;
    Ok(ListIdTokenKeysResponse { keys: keys.iter().map(|key| key.to_proto()).collect() })
}
