use api::identity::v1::{DirectoryConflictKind as Kind, ResumeUserRequest, ResumeUserResponse};
use kernel::{Fields, parse_id};
use service::Caller;

use super::suspension::lift_cause;
use crate::{
    Identity,
    entity::{
        directory_conflict,
        user::{self, Cause, Status},
    },
    error::Error,
    foundation::{events::Actor, permissions::require_manager},
};

/// Lifts an administrator's suspension. The user's earlier sessions stay ended.
///
/// An account that its directory has deactivated stays suspended, because only the directory lifts that. If the
/// directory has only reported a leaver at its address, that conflict must be decided first.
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
    let mut user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    match user.status {
        Status::Suspended if !user.has_cause(Cause::Administrator) => {
            return Err(Error::DeactivatedByDirectory);
        }
        Status::Suspended | Status::Active => {}
        Status::Invited => return Err(Error::NotEnrolled),
    }
    if directory_conflict::open_kinds(&tx, &user).await?.contains(&Kind::Deactivation) {
        return Err(Error::ConflictOpen);
    }
    lift_cause(identity, &tx, &mut user, Actor::Caller(caller)).await?;
    tx.commit().await?;
    Ok(ResumeUserResponse { user: Some(user.into()) })
}
