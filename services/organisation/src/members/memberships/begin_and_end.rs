use kernel::{AuditAction, Time};
use sea_orm::{
    QueryOrder as _, QuerySelect as _, Select,
    entity::prelude::*,
    sea_query::{LockBehavior, LockType},
};
use service::Timer;

use crate::{
    Organisations,
    entity::membership::{self, Column},
    foundation::grants::bookkeeping,
    shared_rules::consequences::{self, Cause, endings},
};

/// How many memberships one transaction handles.
const BATCH: u64 = 50;

/// Returns the timer that announces when memberships begin, and removes those that have ended.
///
/// Rights do not depend on this timer: every check compares the current time.
pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::polling("organisation.memberships", service, |it| Box::pin(begin_and_end(it)))
}

/// Handles a batch of memberships that begin or end. Returns true if there may be more.
///
/// Several instances can run it at the same time. On PostgreSQL they skip rows that others have locked, and
/// SQLite has only one writer. A call that changes a membership locks its row, too, so an end that was just
/// postponed does not happen. Events: `organisation.membership.begun.v1` and
/// `organisation.membership.ended.v1`.
pub(crate) async fn begin_and_end(service: &Organisations) -> Result<bool, DbErr> {
    // Read first, so that SQLite's only writer is not blocked if nothing is due.
    let now = service.clock.now();
    if due(now).limit(1).one(service.database.read()).await?.is_none() {
        return Ok(false);
    }
    let mut change = service.begin_as_usher(AuditAction::MembersEnd).await?;
    let rows = due(change.now)
        .limit(BATCH)
        .lock_with_behavior(LockType::Update, LockBehavior::SkipLocked)
        .all(change.connection())
        .await?;
    for row in &rows {
        if row.next_change_at == row.valid_from {
            change.act_as_usher(AuditAction::MembersUpdate);
            let difference = bookkeeping::schedule_end(&change, row, change.now).await?;
            consequences::apply(&change, difference, Cause::Start).await?;
        }
        // An owner with an end is no permanent owner, so no root loses its last one.
        if row.expires_at.is_some_and(|until| until <= change.now) {
            change.act_as_usher(AuditAction::MembersEnd);
            endings::end(&change, row, Cause::Expiry).await?;
        }
    }
    change.commit_as_usher().await?;
    Ok(rows.len() as u64 == BATCH)
}

/// Selects the memberships that are due. The index `memberships_due` serves it.
fn due(now: Time) -> Select<membership::Entity> {
    membership::Entity::find()
        .filter(Column::NextChangeAt.lte(now))
        .order_by_asc(Column::NextChangeAt)
}
