use api::identity::v1::{RevokeScimTokensRequest, RevokeScimTokensResponse};
use kernel::{Fields, parse_id};
use service::Caller;

use crate::{
    Identity,
    entity::{directory, scim_token},
    error::Error,
    foundation::{directory_changes, directory_managers::find_managed},
};

/// Revokes all SCIM tokens of a directory. Its users and groups stay. Needs a manager.
///
/// The hashes stay, so that a provider that still sends such a token is noticed.
///
/// The call is idempotent. Event: `identity.directory.changed.v1`.
pub(crate) async fn revoke_tokens(
    identity: &Identity,
    caller: &Caller,
    request: RevokeScimTokensRequest,
) -> Result<RevokeScimTokensResponse, Error> {
    let RevokeScimTokensRequest { directory_id } = request;
    let id = Fields::only("directory_id", parse_id(&directory_id))?;
    find_managed(identity, caller, id).await?;

    let tx = identity.database.begin().await?;
    let row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
    if scim_token::revoke_all(&tx, id).await? {
        directory_changes::save_change(identity, &tx, caller, row, "scim_tokens_revoked").await?;
        tx.commit().await?;
    }
    Ok(RevokeScimTokensResponse {})
}
