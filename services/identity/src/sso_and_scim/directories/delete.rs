use api::identity::v1::{DeleteDirectoryRequest, DeleteDirectoryResponse};
use kernel::{Fields, parse_id};
use sea_orm::{ColumnTrait, EntityTrait, QueryFilter};
use service::Caller;

use super::{publish_change, removed_domains};
use crate::{
    Identity,
    entity::{directory, directory_conflict, directory_domain, scim_token},
    error::Error,
    foundation::permissions::require_owner,
};

/// Deletes a directory, and ends the sessions that began there. Only the platform owner may do this.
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
    require_owner(identity, caller).await?;

    let tx = identity.database.begin().await?;
    let Some(mut row) = directory::lock(&tx, id).await? else {
        return Ok(DeleteDirectoryResponse {});
    };
    let former_domains = directory_domain::of(&tx, id).await?;
    let domains = directory_domain::Column::DirectoryId.eq(id);
    directory_domain::Entity::delete_many().filter(domains).exec(&*tx).await?;
    let tokens = scim_token::Column::DirectoryId.eq(id);
    scim_token::Entity::delete_many().filter(tokens).exec(&*tx).await?;
    let conflicts = directory_conflict::Column::DirectoryId.eq(id);
    directory_conflict::Entity::delete_many().filter(conflicts).exec(&*tx).await?;
    db::resource_keys::release(&tx, id).await?;
    row.version += 1;
    publish_change(identity, &tx, caller, &row, &[], Vec::new()).await?;
    // A draft has no sign-ins, search or health checks, and other services do not know it.
    let deleted = directory::Model {
        is_deleted: true,
        draft_domains: "deleted.invalid".to_owned(),
        has_passed_trial: false,
        issuer: id.to_string(),
        search_organisations: String::new(),
        saml_read_at: None,
        ..row
    };
    let ended = removed_domains::begin(identity, &tx, deleted, &former_domains).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(DeleteDirectoryResponse {})
}
