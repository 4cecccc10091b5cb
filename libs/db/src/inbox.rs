//! The inbox, which deduplicates events: it lists those that a consumer has handled.
//!
//! A consumer notes each event in the transaction of its effect, so that an event that arrives twice has one
//! effect.

use std::collections::BTreeSet;

use kernel::{Time, Uuid};
use sea_orm::{ActiveValue::Set, QueryOrder as _, entity::prelude::*, sea_query::OnConflict};

use crate::{Database, Transaction};

/// An event that a consumer has handled.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "inbox")]
pub struct Model {
    /// The queue's name.
    #[sea_orm(primary_key, auto_increment = false)]
    pub consumer: String,
    /// The event's identifier.
    #[sea_orm(primary_key, auto_increment = false)]
    pub event_id: Uuid,
    /// When the consumer handled it.
    pub handled_at: DateTimeUtc,
}

/// The table has no relations.
#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Notes that an event is handled. Returns `false` if it was handled before: then the caller must change
/// nothing.
pub async fn claim(
    tx: &Transaction,
    consumer: &str,
    event_id: Uuid,
    now: Time,
) -> Result<bool, DbErr> {
    Ok(!claim_all(tx, consumer, BTreeSet::from([event_id]), now).await?.is_empty())
}

/// Notes that events are handled, with one statement. Returns those that were not handled before.
///
/// The events are written in their order, so that two consumers cannot deadlock.
pub async fn claim_all(
    tx: &Transaction,
    consumer: &str,
    events: BTreeSet<Uuid>,
    now: Time,
) -> Result<BTreeSet<Uuid>, DbErr> {
    if events.is_empty() || fault::is_off("inbox") {
        return Ok(events);
    }
    let row = |event_id| ActiveModel {
        consumer: Set(consumer.to_owned()),
        event_id: Set(event_id),
        handled_at: Set(now),
    };
    let key = OnConflict::columns([Column::Consumer, Column::EventId]).do_nothing().to_owned();
    let insert = Entity::insert_many(events.into_iter().map(row)).on_conflict(key);
    let written = insert.exec_with_returning(&**tx).await?;
    fault::point("before-inbox-commit");
    Ok(written.into_iter().map(|row| row.event_id).collect())
}

/// True if the consumer has handled the event before.
///
/// This is for a consumer whose effect is outside the database, such as a call to another system. Such a
/// consumer claims the event only after the effect.
pub async fn is_handled(
    database: &Database,
    consumer: &str,
    event_id: Uuid,
) -> Result<bool, DbErr> {
    let key = (consumer.to_owned(), event_id);
    Ok(Entity::find_by_id(key).one(database.read()).await?.is_some())
}

/// Prunes events that were handled before `until`. That time must be so long ago that no retry can bring such an event
/// back.
pub async fn prune(database: &Database, until: Time) -> Result<(), DbErr> {
    let old = Entity::find().filter(Column::HandledAt.lt(until));
    crate::prune(database, old.order_by_asc(Column::HandledAt)).await
}
