use api::identity::v1::{DeleteDirectoryRequest, DeleteDirectoryResponse};
use kernel::{Fields, Uuid, parse_id};
use sea_orm::{ColumnTrait, EntityTrait, QueryFilter, sea_query::Expr};
use service::Caller;

use super::publish_change;
use crate::{
    Identity,
    entity::{directory, scim_user::given_up_addresses, session, user},
    error::Error,
    foundation::permissions::require_owner,
};

/// Deletes a directory, and ends the sessions that began there. Only the platform owner may do this.
///
/// The accounts stay, and their people can ask for a password. Those that it has deactivated stay suspended until an
/// administrator resumes them. Its SCIM tokens, users and requests are deleted.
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

    identity.end_full_batches(session::of_directory(id, identity.clock.now())).await?;
    let tx = identity.database.begin().await?;
    let Some(mut row) = directory::lock(&tx, id).await? else {
        return Ok(DeleteDirectoryResponse {});
    };
    given_up_addresses::change_domains(&tx, &row, &[]).await?;
    let people =
        user::separate(&tx, user::Column::DirectoryId.eq(id), identity.clock.now()).await?;
    let ended = identity
        .end_directory_sessions(&tx, &Vec::from_iter(people.iter().map(|it| it.id)))
        .await?;
    user::Entity::update_many()
        .col_expr(user::Column::ProvisionedBy, Expr::value(None::<Uuid>))
        .col_expr(user::Column::UpdatedAt, user::updated_at(identity.clock.now()))
        .filter(user::Column::ProvisionedBy.eq(id))
        .exec(&*tx)
        .await?;
    directory::Entity::delete_by_id(id).exec(&*tx).await?;
    db::resource_keys::release(&tx, id).await?;
    row.version += 1;
    publish_change(identity, &tx, caller, &row, &[], Vec::new()).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(DeleteDirectoryResponse {})
}
