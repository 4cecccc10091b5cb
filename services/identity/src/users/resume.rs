use api::identity::v1::{ResumeUserRequest, ResumeUserResponse, UserChange};
use kernel::{Fields, parse_id};
use service::Caller;

use crate::{
    Identity,
    entity::user::{self, Status},
    error::Error,
    events::publish_change,
    permissions::require_manager,
};

/// Lets a suspended user sign in again. Their earlier sessions stay ended.
///
/// Needs `users.manage` at the platform. Event: `identity.user.changed.v1`.
pub(crate) async fn resume(
    identity: &Identity,
    caller: &Caller,
    request: ResumeUserRequest,
) -> Result<ResumeUserResponse, Error> {
    let ResumeUserRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    require_manager(identity, caller).await?;

    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    match user.status {
        Status::Suspended => {}
        Status::Active => return Ok(ResumeUserResponse { user: Some(user.into()) }),
        Status::Invited => return Err(Error::NotEnrolled),
    }
    let user = user::set_status(&tx, user, Status::Active, identity.clock.now()).await?;
    publish_change(identity, &tx, id, UserChange::Resumed, Some(caller), None).await?;
    tx.commit().await?;
    Ok(ResumeUserResponse { user: Some(user.into()) })
}
