use api::identity::v1::{SuspendUserRequest, SuspendUserResponse};
use kernel::{Fields, parse_id};
use service::Caller;

use super::suspension::add_cause;
use crate::{
    Identity,
    entity::user::{self, Status},
    error::Error,
    foundation::{
        events::Actor,
        permissions::{require_manager, require_scope_or},
    },
};

/// Suspends a user: the person is signed out everywhere at once and cannot sign in.
///
/// The sessions end in the same transaction, so resuming the account revives none. The organisation service then
/// removes all permissions. The platform owner cannot be suspended. An account that its directory has deactivated can
/// be suspended too, and then stays so when the directory reactivates it.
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

    let tx = identity.database.begin().await?;
    let mut user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    match user.status {
        Status::Active if user.is_platform_owner => return Err(Error::PlatformOwner),
        Status::Active | Status::Suspended => {}
        Status::Invited => return Err(Error::NotEnrolled),
    }
    let ended = add_cause(identity, &tx, &mut user, Actor::Caller(caller)).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(SuspendUserResponse { user: Some(user.into()) })
}
