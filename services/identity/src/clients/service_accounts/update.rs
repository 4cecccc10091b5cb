use api::identity::v1::{
    ServiceAccountChange, UpdateServiceAccountRequest, UpdateServiceAccountResponse,
};
use kernel::{Fields, Mask, parse_id};
use sea_orm::{ActiveModelTrait as _, EntityTrait as _, IntoActiveModel as _};
use service::Caller;

use super::{begin_session, lock_unchanged, publish_change, require_owner};
use crate::{
    Identity,
    entity::{
        service_account::{self, Entity},
        session,
    },
    error::Error,
};

/// Disables or enables a service account. Only the platform owner may do this.
///
/// The tokens of a disabled account are invalid at once. An enabled account begins a new session, so none of
/// them works again.
pub(crate) async fn update(
    identity: &Identity,
    caller: &Caller,
    request: UpdateServiceAccountRequest,
) -> Result<UpdateServiceAccountResponse, Error> {
    let UpdateServiceAccountRequest { id, disabled, update_mask, etag } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    Mask::read(&mut fields, update_mask.unwrap_or_default().paths, &["disabled"]);
    let (Some(id), []) = (id, fields.violations()) else { return Err(Error::Invalid(fields)) };
    require_owner(identity, caller).await?;

    let tx = identity.database.begin().await?;
    let (before, session) = lock_unchanged(&tx, id, &etag).await?;
    if before.is_disabled == disabled {
        return Ok(UpdateServiceAccountResponse { service_account: Some(before.into()) });
    }
    let new = begin_session(identity, &tx, id).await?;
    let after = service_account::Model { is_disabled: disabled, session_id: Some(new), ..before };
    Entity::update(after.clone().into_active_model().reset_all()).exec(&*tx).await?;
    session::end(&tx, session, identity.clock.now()).await?;
    let change = match disabled {
        true => ServiceAccountChange::Disabled,
        false => ServiceAccountChange::Enabled,
    };
    publish_change(identity, &tx, &after, change, caller).await?;
    tx.commit().await?;
    identity.mark_ended(&[session]).await;
    Ok(UpdateServiceAccountResponse { service_account: Some(after.into()) })
}
