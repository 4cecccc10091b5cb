use api::identity::v1::{
    DeleteServiceAccountRequest, DeleteServiceAccountResponse, ServiceAccountChange,
};
use kernel::{Fields, parse_id};
use sea_orm::EntityTrait as _;
use service::Caller;

use super::{lock, publish_change, require_owner};
use crate::{
    Identity,
    entity::{service_account, session},
    error::Error,
};

/// Deletes a service account. Its tokens are invalid at once. Only the platform owner may do this.
pub(crate) async fn delete(
    identity: &Identity,
    caller: &Caller,
    request: DeleteServiceAccountRequest,
) -> Result<DeleteServiceAccountResponse, Error> {
    let DeleteServiceAccountRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    require_owner(identity, caller).await?;

    let tx = identity.database.begin().await?;
    if let Some((account, session)) = lock(&tx, id).await? {
        service_account::Entity::delete_by_id(id).exec(&*tx).await?;
        db::resource_keys::release(&tx, id).await?;
        session::end(&tx, session, identity.clock.now()).await?;
        publish_change(identity, &tx, &account, ServiceAccountChange::Deleted, caller).await?;
        tx.commit().await?;
        identity.mark_ended(&[session]).await;
    }
    Ok(DeleteServiceAccountResponse {})
}
