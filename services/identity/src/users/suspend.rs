use api::identity::v1::{SuspendUserRequest, SuspendUserResponse, UserChange};
use kernel::{Fields, parse_id};
use service::Caller;

use crate::{
    Identity,
    entity::{
        ticket,
        user::{self, Status},
    },
    error::Error,
    events::publish_change,
    permissions::{require_manager, require_scope_or},
};

/// Suspends a user: the person is signed out everywhere at once and cannot sign in.
///
/// The sessions end in the same transaction, so resuming the account revives none. The organisation service then
/// removes all permissions. The platform owner cannot be suspended.
///
/// Needs `users.manage` at the platform, or the scope `users.suspend`. Event: `identity.user.changed.v1`.
pub(crate) async fn suspend(
    identity: &Identity,
    caller: &Caller,
    request: SuspendUserRequest,
) -> Result<SuspendUserResponse, Error> {
    let SuspendUserRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    require_scope_or(caller, super::SUSPEND, require_manager(identity, caller)).await?;

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    match user.status {
        Status::Active if user.is_platform_owner => return Err(Error::PlatformOwner),
        Status::Active => {}
        Status::Suspended => return Ok(SuspendUserResponse { user: Some(user.into()) }),
        Status::Invited => return Err(Error::NotEnrolled),
    }
    let user = user::set_status(&tx, user, Status::Suspended, now).await?;
    ticket::end_all(&tx, id, now).await?;
    let ended = identity.end_sessions(&tx, id, None).await?;
    publish_change(identity, &tx, id, UserChange::Suspended, Some(caller), None).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(SuspendUserResponse { user: Some(user.into()) })
}
