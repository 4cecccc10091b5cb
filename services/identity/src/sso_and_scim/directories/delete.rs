use api::identity::v1::{DeleteDirectoryRequest, DeleteDirectoryResponse};
use kernel::{Fields, parse_id};
use service::Caller;

use super::removed_domains;
use crate::{
    Identity, entity::directory, error::Error, foundation::directory_managers::find_managed,
};

/// Deletes a directory, and ends the sessions that began there. Needs a manager.
///
/// The accounts stay, and their people can ask for a password. Those that it has deactivated stay suspended until an
/// administrator resumes them. Its SCIM tokens, users and requests are deleted.
///
/// Its SSO and SCIM stop with this call, and its issuer and domains are free. [`removed_domains`] cleans up in batches.
///
/// Event: `identity.directory.changed.v1`. No user events are published, so the groups' roles stay.
pub(crate) async fn delete(
    identity: &Identity,
    caller: &Caller,
    request: DeleteDirectoryRequest,
) -> Result<DeleteDirectoryResponse, Error> {
    let DeleteDirectoryRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let manager = match find_managed(identity, caller, id).await {
        Err(Error::DirectoryNotFound) => return Ok(DeleteDirectoryResponse {}),
        found => found?.1,
    };

    let tx = identity.database.begin().await?;
    let Some(row) = directory::lock(&tx, id).await? else {
        return Ok(DeleteDirectoryResponse {});
    };
    manager.require_on(&row)?;
    let deleted = removed_domains::delete(identity, &tx, caller, row).await?;
    let ended = removed_domains::begin(identity, &tx, deleted, &[]).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(DeleteDirectoryResponse {})
}
