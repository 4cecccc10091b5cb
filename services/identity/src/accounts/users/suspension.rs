//! The causes of a suspension. An administrator and a directory each add and lift only their own.

use api::identity::v1::UserChange;
use db::{DbErr, Transaction};
use kernel::{Time, Uuid};

use crate::{
    Identity,
    entity::user::{self, Cause, Status},
    foundation::{
        events::{Actor, publish_as},
        links::revocation,
    },
};

/// Suspends a locked user for the actor's cause, unless they have it. Returns the sessions that have ended.
///
/// Sessions, links and the tokens of applications end in the same transaction, so lifting the cause revives none.
///
/// Events: `identity.user.changed.v1`, `identity.session.logout.v1`.
pub(crate) async fn add_cause(
    identity: &Identity,
    tx: &Transaction,
    user: &mut user::Model,
    by: Actor<'_>,
) -> Result<Vec<Uuid>, DbErr> {
    // A directory's suspension of an account that it does not provision only counts as an administrator's.
    let is_borrowed =
        cause_of(by) == Cause::Administrator && user.suspension_causes == Cause::Directory as i32;
    if user.has_cause(cause_of(by)) && !is_borrowed {
        return Ok(Vec::new());
    }
    let now = identity.clock.now();
    let causes = user.causes() | cause_of(by) as i32;
    set_causes(tx, user, causes, now).await?;
    revocation::end_all(tx, user.id, now).await?;
    let ended = identity.end_sessions(tx, user.id, None).await?;
    publish_as(identity, tx, UserChange::Suspended, user.id, Vec::new(), Some(by)).await?;
    Ok(ended)
}

/// Lifts the actor's cause from a locked user, if they have it. The account is active once no cause is left.
///
/// Event: `identity.user.changed.v1`.
pub(crate) async fn lift_cause(
    identity: &Identity,
    tx: &Transaction,
    user: &mut user::Model,
    by: Actor<'_>,
) -> Result<(), DbErr> {
    if !user.has_cause(cause_of(by)) {
        return Ok(());
    }
    let causes = user.causes() & !(cause_of(by) as i32);
    set_causes(tx, user, causes, identity.clock.now()).await?;
    publish_as(identity, tx, UserChange::Resumed, user.id, Vec::new(), Some(by)).await
}

fn cause_of(actor: Actor<'_>) -> Cause {
    match actor {
        Actor::Caller(_) => Cause::Administrator,
        Actor::Directory(_) => Cause::Directory,
    }
}

/// Sets the causes of a suspension, and the status that follows from them. The user's row must be locked.
///
/// An administrator or a directory does this. So a dispute about the account does not end by itself any more.
async fn set_causes(
    tx: &Transaction,
    user: &mut user::Model,
    causes: i32,
    now: Time,
) -> Result<(), DbErr> {
    let before = user.clone();
    user.updated_at = user.next_update(now);
    if causes & Cause::Directory as i32 != 0 && !user.has_cause(Cause::Directory) {
        user.deactivated_at = Some(user.updated_at);
    }
    if causes & !user.causes() != 0 {
        user.suspended_at = Some(user.updated_at);
    }
    user.status = if causes == 0 { Status::Active } else { Status::Suspended };
    user.suspension_causes = causes;
    user.dispute_ends_at = None;
    user::save(tx, &before, user).await
}
