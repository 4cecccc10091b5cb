use api::identity::v1::{GetKeySetRequest, GetKeySetResponse, VerificationKey};
use service::VerifyingKey;

use crate::{Identity, error::Error};

/// Returns the public keys that verify access tokens. Anybody may ask for them.
pub(crate) async fn get_set(
    identity: &Identity,
    request: GetKeySetRequest,
) -> Result<GetKeySetResponse, Error> {
    let GetKeySetRequest {} = request;
    let keys = identity.verifying_keys.iter().cloned();
    let keys =
        keys.map(|VerifyingKey { key_id, public_key }| VerificationKey { key_id, public_key });
    Ok(GetKeySetResponse { keys: keys.collect() })
}
