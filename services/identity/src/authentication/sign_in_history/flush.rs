use std::collections::{BTreeMap, BTreeSet};

use api::identity::v1::{SignInOutcome, UserSignedIn};
use db::Transaction;
use kernel::Time;
use sea_orm::{
    QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, ExprTrait as _, LockBehavior, LockType},
};
use service::{Event, Timer};

use crate::{
    Identity,
    entity::{sign_in, user},
};

/// The entries that one transaction writes.
const BATCH_SIZE: usize = 500;

/// Returns the timer that writes the buffered entries.
pub(crate) fn timer(identity: Identity) -> Timer {
    Timer::polling("identity.sign-ins", identity, |it| Box::pin(flush(it)))
}

/// Writes a batch, and returns true if there may be more. After an error, the entries wait for the next run.
async fn flush(identity: &Identity) -> Result<bool, DbErr> {
    let (entries, dropped) = identity.sign_ins.take(BATCH_SIZE);
    if dropped > 0 {
        tracing::warn!(dropped, "sign-ins are missing from the history: its buffer was full");
    }
    if entries.is_empty() {
        return Ok(false);
    }
    let write = async {
        let tx = identity.database.begin().await?;
        let busy = store(identity, &tx, &entries).await?;
        tx.commit().await.map(|()| busy)
    };
    let busy = write.await;
    let is_full = entries.len() == BATCH_SIZE;
    for entry in entries {
        if busy.as_ref().map_or(true, |busy| busy.contains(&entry.user_id)) {
            identity.sign_ins.push(entry);
        }
    }
    Ok(busy?.is_empty() && is_full)
}

/// Stores entries and the times of the last sign-ins. Those of accounts that were erased meanwhile are left out.
///
/// Returns the users whose rows another transaction has locked. Their entries are not stored: waiting for one row while
/// holding hundreds would stall sign-ins, and could deadlock.
///
/// Event: `identity.user.signed_in.v1`, for a person's first sign-in of a day.
pub(super) async fn store(
    identity: &Identity,
    tx: &Transaction,
    entries: &[sign_in::Model],
) -> Result<Vec<Uuid>, DbErr> {
    let ids: BTreeSet<_> = entries.iter().map(|entry| entry.user_id).collect();
    let users = user::Entity::find()
        .select_only()
        .columns([user::Column::Id, user::Column::LastSignInAt])
        .filter(user::Column::Id.is_in(ids.iter().copied()))
        .lock_with_behavior(LockType::NoKeyUpdate, LockBehavior::SkipLocked);
    let before = BTreeMap::<Uuid, Option<Time>>::from_iter(users.into_tuple().all(&**tx).await?);
    let mut busy: Vec<_> = ids.into_iter().filter(|id| !before.contains_key(id)).collect();
    if !busy.is_empty() {
        let existing = user::Entity::find().select_only().column(user::Column::Id);
        busy = existing.filter(user::Column::Id.is_in(busy)).into_tuple().all(&**tx).await?;
    }
    let entries: Vec<_> =
        entries.iter().filter(|entry| before.contains_key(&entry.user_id)).cloned().collect();
    if entries.is_empty() {
        return Ok(busy);
    }
    let mut signed_in = BTreeMap::<Uuid, Time>::new();
    for entry in entries.iter().filter(|entry| entry.has_succeeded()) {
        let last = signed_in.entry(entry.user_id).or_default();
        *last = Ord::max(*last, entry.attempted_at);
    }
    sign_in::add(tx, entries).await?;

    if !signed_in.is_empty() {
        user::Entity::update_many()
            .col_expr(user::Column::LastSignInAt, last_success())
            .filter(user::Column::Id.is_in(signed_in.keys().copied()))
            .exec(&**tx)
            .await?;
    }
    let day = |at: &Time| at.date_naive();
    signed_in.retain(|id, at| before[id].as_ref().map(day) < Some(day(at)));
    let event = |(id, at): (Uuid, Time)| {
        let data = UserSignedIn { user_id: id.to_string(), signed_in_at: Some(api::timestamp(at)) };
        Event::optional(api::events::USER_SIGNED_IN, id, &data)
    };
    if !signed_in.is_empty() {
        service::publish(tx, &identity.clock, Vec::from_iter(signed_in.into_iter().map(event)))
            .await?;
    }
    Ok(busy)
}

/// Returns the time of the last successful sign-in, for a statement about `users`.
fn last_success() -> Expr {
    use sign_in::Column;
    let last = sign_in::Entity::find()
        .select_only()
        .column(Column::AttemptedAt)
        .filter(Expr::col(Column::UserId.as_column_ref()).equals(user::Column::Id.as_column_ref()))
        .filter(Column::Outcome.eq(i32::from(SignInOutcome::Succeeded)))
        .order_by_desc(Column::AttemptedAt)
        .limit(1);
    last.into_query().into()
}
