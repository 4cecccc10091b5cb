use std::collections::{BTreeMap, HashSet};

use kernel::Time;
use sea_orm::{
    Condition, ExprTrait as _, IntoActiveModel as _, QuerySelect as _, QueryTrait,
    entity::prelude::*,
    sea_query::{IntoValueTuple as _, OnConflict, TableRef},
};

use super::Update;
use crate::entity::{
    feed_queue,
    invitation::{Column, DeliveryState, DeliveryUpdate, Entity, Model, State},
    invitation_word,
};

/// Inserts pending invitations and returns the ids of those that were inserted.
///
/// An invitation is not inserted if another one of the same address is pending in the organisation, so expire
/// overdue ones first. The `provisional` ones get no feed entry: pass them to [`delete_provisional`] before the commit.
pub(crate) async fn insert(
    tx: &db::Transaction,
    rows: &[&Model],
    provisional: HashSet<Uuid>,
) -> Result<HashSet<Uuid>, DbErr> {
    if rows.is_empty() {
        return Ok(HashSet::new());
    }
    // All transactions insert in the same order, so that they cannot deadlock.
    let mut rows = rows.to_vec();
    rows.sort_by_key(|row| (row.organisation_id, &row.email));
    let one_pending = OnConflict::new().do_nothing().to_owned();
    let ids: Vec<_> = rows.iter().map(|row| row.id).collect();
    let models = rows.iter().map(|row| (*row).clone().into_active_model());
    let insert = Entity::insert_many(models).on_conflict(one_pending);
    let inserted: HashSet<_> = if insert.exec_without_returning(&**tx).await? == ids.len() as u64 {
        ids.into_iter().collect()
    } else {
        let found = Entity::find().select_only().column(Column::Id).filter(Column::Id.is_in(ids));
        found.into_tuple::<Uuid>().all(&**tx).await?.into_iter().collect()
    };
    rows.retain(|row| inserted.contains(&row.id));
    invitation_word::insert(tx, &rows).await?;
    feed_queue::add_invitations(tx, &inserted - &provisional).await?;
    Ok(inserted)
}

/// Deletes invitations that this transaction has inserted as provisional.
pub(crate) async fn delete_provisional(tx: &db::Connection, ids: Vec<Uuid>) -> Result<(), DbErr> {
    if !ids.is_empty() {
        Entity::delete_many().filter(Column::Id.is_in(ids)).exec(tx).await?;
    }
    Ok(())
}

/// Deletes locked invitations. Their resource keys stay, so that `usher apply` does not invite again.
pub(crate) async fn delete(tx: &db::Connection, ids: Vec<Uuid>) -> Result<(), DbErr> {
    feed_queue::add_invitations(tx, ids.clone()).await?;
    Entity::delete_many().filter(Column::Id.is_in(ids)).exec(tx).await.map(drop)
}

/// Records that a revoked invitation was meant for the invitee of `correction`, so that their erasure clears it.
///
/// It loses its attributes, which the holder of the wrong address could otherwise read.
pub(crate) async fn set_correction(
    tx: &db::Connection,
    wrong: Uuid,
    correction: Uuid,
) -> Result<(), DbErr> {
    let update = Update::keeping_etag(Entity, Column::Id.eq(wrong))
        .set(Column::CorrectionId, correction)
        .set(Column::Attributes, "")
        .filter(Column::State.eq(State::Revoked));
    // The revocation or the erasure adds the entry to the feed.
    update.run(tx).await.map(drop)
}

/// Removes the application from the matching invitations.
pub(crate) async fn remove_application(
    tx: &db::Connection,
    names_it: Expr,
    now: Time,
) -> Result<(), DbErr> {
    let update = Update::new(Entity, names_it, now)
        .set(Column::ApplicationId, None::<Uuid>)
        .set(Column::ApplicationRoles, "")
        .set(Column::DefaultApplicationRole, "")
        .set(Column::CallbackUrl, "");
    update.exec(tx).await.map(drop)
}

impl Update<Entity> {
    /// Lets the values and the conditions read another table.
    pub(crate) fn join(mut self, table: TableRef) -> Self {
        QueryTrait::query(&mut self.statement).from(table);
        self
    }

    /// Runs the update. Returns false if it changes no row.
    pub(crate) async fn exec(self, tx: &db::Connection) -> Result<bool, DbErr> {
        let update = self.statement.into_query().returning_col(Column::Id).to_owned();
        let rows = tx.query_all(&update).await?;
        let ids: Result<Vec<Uuid>, _> = rows.iter().map(|row| row.try_get_by_index(0)).collect();
        feed_queue::add_invitations(tx, ids?).await?;
        Ok(!rows.is_empty())
    }

    /// Runs the update, and returns the changed rows.
    pub(crate) async fn exec_with_returning(
        self,
        tx: &db::Connection,
    ) -> Result<Vec<Model>, DbErr> {
        let rows = self.statement.exec_with_returning(tx).await?;
        feed_queue::add_invitations(tx, rows.iter().map(|row| row.id)).await?;
        Ok(rows)
    }

    /// Runs an update of columns that followers cannot read, or of rows that this transaction has added already.
    pub(crate) async fn exec_without_feed(self, tx: &db::Connection) -> Result<bool, DbErr> {
        self.run(tx).await
    }
}

/// Returns the update that puts an invitation into a state other than pending. Only `settlement::end` calls it.
///
/// A queued email becomes suppressed, because it may have no delivery yet to report that. If it leaves after all, its
/// delivery's report replaces this.
pub(crate) fn settle(id: Uuid, state: State, now: Time) -> Update<Entity> {
    let if_queued = |column: Column, value: Expr| -> Expr {
        let is_queued = Column::DeliveryState.eq(DeliveryState::Queued);
        Expr::case(is_queued, value).finally(Expr::col(column)).into()
    };
    let delivery_state = if_queued(Column::DeliveryState, Expr::value(DeliveryState::Suppressed));
    let delivery_reason = if_queued(Column::DeliveryReason, Expr::value("superseded"));
    let update = Update::new(Entity, Column::Id.eq(id), now)
        .set(Column::State, state)
        .set(Column::DeliveryState, delivery_state)
        .set(Column::DeliveryReason, delivery_reason);
    match state {
        State::Declined | State::Revoked => update.set(Column::DeletedAt, now),
        State::Pending | State::Accepted | State::Expired => update,
    }
}

/// Stores delivery updates, each in its invitation, with one statement.
///
/// An update applies if it belongs to the current issue and is newer than the last one. An update without an
/// issue counts for the current issue, but only before the first update for it. The etag stays the same,
/// because the offer has not changed.
pub(crate) async fn apply_delivery_updates(
    tx: &db::Transaction,
    updates: BTreeMap<Uuid, DeliveryUpdate>,
) -> Result<(), DbErr> {
    if updates.is_empty() {
        return Ok(());
    }
    let row = |(id, DeliveryUpdate { issue, state, reason, changed_at, version })| {
        (id, issue, state, reason, changed_at, version).into_value_tuple()
    };
    let updates = TableRef::ValuesList(updates.into_iter().map(row).collect(), "updates".into());
    let [id, issue, state, reason, changed_at, version] =
        ["column1", "column2", "column3", "column4", "column5", "column6"]
            .map(|column| Expr::col(("updates", column)));
    let stored = |column: Column| Expr::col(column.as_column_ref());
    let is_first = Column::DeliveryChangedAt.is_null();
    let at_once = stored(Column::DeliveryChangedAt).eq(changed_at.clone());
    let is_newer = Condition::any()
        .add(is_first.clone())
        .add(stored(Column::DeliveryChangedAt).lt(changed_at.clone()))
        .add(at_once.and(stored(Column::DeliveryVersion).lt(version.clone())));
    let of_issue = stored(Column::Issue).eq(issue.clone()).or(issue.is_null().and(is_first));
    let update = Update::keeping_etag(Entity, stored(Column::Id).eq(id))
        .join(updates)
        .set(Column::DeliveryState, state)
        .set(Column::DeliveryReason, reason)
        .set(Column::DeliveryChangedAt, changed_at)
        .set(Column::DeliveryVersion, version)
        .filter(of_issue)
        .filter(is_newer);
    update.exec(tx).await.map(drop)
}
