use std::collections::HashSet;

use db::{Database, attempts};
use kernel::{Duration, Time};
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, OnConflict},
};

use crate::entity::former_subject;

/// Retention of a failed webhook after its last attempt. Until then it can be resent.
const FAILED_WEBHOOK_RETENTION: Duration = Duration::days(30);
/// Retention of an erased person's former subjects, unless a failed webhook about them can still be resent.
///
/// It covers the retries of a webhook or a logout token, and then the retention of its dead letter.
const ERASED_SUBJECT_RETENTION: Duration = Duration::days(35);

/// A webhook whose last attempt has failed, with the event from which it can be sent again.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "failed_callbacks")]
pub(crate) struct Model {
    /// The identifier of the event, which is the `webhook-id`.
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub application_id: Uuid,
    /// The `type` in the body.
    pub kind: String,
    pub user_id: Option<Uuid>,
    pub invitation_id: Option<Uuid>,
    pub queue: String,
    pub routing_key: String,
    pub payload: Vec<u8>,
    pub attempts: i32,
    /// The error of the last attempt. It never has the URL.
    pub error: String,
    /// The time of the event.
    pub created_at: DateTimeUtc,
    pub failed_at: DateTimeUtc,
    /// True once a resend has published a copy of the event.
    pub is_resent: bool,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Stores the first failure of a webhook, or counts a further one.
pub(crate) async fn record(connection: &db::Connection, row: Model) -> Result<(), DbErr> {
    let again = OnConflict::column(Column::Id)
        .update_columns([Column::Error, Column::FailedAt])
        .value(Column::Attempts, Expr::col((Entity, Column::Attempts)).add(1))
        .to_owned();
    let upsert = Entity::insert(row.into_active_model()).on_conflict(again);
    upsert.exec_without_returning(connection).await.map(drop)
}

pub(crate) async fn delete(connection: &db::Connection, id: Uuid) -> Result<(), DbErr> {
    Entity::delete_by_id(id).exec(connection).await.map(drop)
}

/// Selects the failed webhooks of an application.
pub(crate) fn of(application: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::ApplicationId.eq(application))
}

/// Returns those of these webhooks that are not dead-lettered. The consumers' retry counter decides that.
pub(crate) async fn retrying(
    connection: &db::Connection,
    rows: &[Model],
) -> Result<HashSet<Uuid>, DbErr> {
    let queues: HashSet<_> = rows.iter().map(|row| row.queue.clone()).collect();
    let counted = attempts::Entity::find()
        .select_only()
        .column(attempts::Column::EventId)
        .filter(attempts::Column::Consumer.is_in(queues))
        .filter(attempts::Column::EventId.is_in(rows.iter().map(|row| row.id)))
        .filter(attempts::Column::IsGivenUp.eq(false));
    Ok(counted.into_tuple::<Uuid>().all(connection).await?.into_iter().collect())
}

/// Notes that a resend has published a copy of the event.
pub(crate) async fn mark_resent(connection: &db::Connection, id: Uuid) -> Result<(), DbErr> {
    let update = Entity::update_many().col_expr(Column::IsResent, Expr::value(true));
    update.filter(Column::Id.eq(id)).exec(connection).await.map(drop)
}

/// Gives a dead-lettered webhook all its retries again. It is [`retrying`] at once, before its next attempt.
pub(crate) async fn restart(
    connection: &db::Connection,
    row: &Model,
    now: Time,
) -> Result<(), DbErr> {
    use attempts::Column::{Attempts, Consumer, EventId, IsGivenUp, UpdatedAt};
    let counter = attempts::Model {
        consumer: row.queue.clone(),
        event_id: row.id,
        attempts: 0,
        is_given_up: false,
        last_error: row.error.clone(),
        created_at: now,
        updated_at: now,
    };
    let again = OnConflict::columns([Consumer, EventId])
        .update_columns([Attempts, IsGivenUp, UpdatedAt])
        .to_owned();
    let upsert = attempts::Entity::insert(counter.into_active_model()).on_conflict(again);
    upsert.exec_without_returning(connection).await.map(drop)
}

pub(crate) async fn prune(database: &Database, now: Time) -> Result<(), DbErr> {
    let old = Entity::find().filter(Column::FailedAt.lt(now - FAILED_WEBHOOK_RETENTION));
    db::prune(database, old).await
}

/// Deletes the former subjects of erased people whom no webhook can name any more.
pub(crate) async fn prune_former_subjects(database: &Database, now: Time) -> Result<(), DbErr> {
    let named =
        Entity::find().select_only().column(Column::UserId).filter(Column::UserId.is_not_null());
    let old = former_subject::Entity::find()
        .filter(former_subject::Column::ErasedAt.lt(now - ERASED_SUBJECT_RETENTION))
        .filter(former_subject::Column::UserId.not_in_subquery(named.into_query()));
    db::prune(database, old).await
}
