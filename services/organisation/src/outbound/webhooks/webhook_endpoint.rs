use kernel::{Duration, Time};
use sea_orm::{IntoActiveModel as _, QueryOrder as _, entity::prelude::*, sea_query::OnConflict};

/// Internal: retention of the last result of an application's webhooks. No retry step is longer.
const WEBHOOK_RESULT_RETENTION: Duration = Duration::days(1);
/// Internal: characters that are stored of the error of a webhook.
const MAX_WEBHOOK_ERROR_CHARS: usize = 200;

/// The last results of one kind of webhook to one application.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "webhook_endpoints")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub application_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub queue: String,
    pub root_id: Uuid,
    pub attempted_at: DateTimeUtc,
    pub delivered_at: Option<DateTimeUtc>,
    /// The first failure since the last delivery.
    pub failing_since: Option<DateTimeUtc>,
    /// The error of the last attempt. It never has the URL.
    pub error: String,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// An attempt to deliver a webhook.
pub(crate) struct WebhookAttempt<'a> {
    pub application_id: Uuid,
    pub queue: &'a str,
    pub root_id: Uuid,
    /// `None` if it was delivered.
    pub error: Option<&'a str>,
}

pub(crate) async fn record(
    connection: &db::Connection,
    attempt: WebhookAttempt<'_>,
    now: Time,
) -> Result<(), DbErr> {
    let WebhookAttempt { application_id, queue, root_id, error } = attempt;
    let row = Model {
        application_id,
        queue: queue.to_owned(),
        root_id,
        attempted_at: now,
        delivered_at: error.is_none().then_some(now),
        failing_since: error.map(|_| now),
        error: printable(error.unwrap_or_default()),
    };
    let mut update = OnConflict::columns([Column::ApplicationId, Column::Queue]);
    update.update_columns([Column::RootId, Column::AttemptedAt, Column::Error]);
    match error {
        None => update.update_columns([Column::DeliveredAt, Column::FailingSince]),
        Some(_) => {
            update.value(Column::FailingSince, ColumnTrait::if_null(&Column::FailingSince, now))
        }
    };
    let upsert = Entity::insert(row.into_active_model()).on_conflict(update);
    upsert.exec_without_returning(connection).await.map(drop)
}

/// Returns the error of a webhook as it is stored.
pub(crate) fn printable(error: &str) -> String {
    error.chars().filter(|it| !it.is_control()).take(MAX_WEBHOOK_ERROR_CHARS).collect()
}

/// Selects the endpoints whose last attempt has failed.
pub(crate) fn failing() -> Select<Entity> {
    Entity::find().filter(Column::FailingSince.is_not_null())
}

/// Returns the time of the last delivery to any endpoint.
pub(crate) async fn last_delivery(connection: &db::Connection) -> Result<Option<Time>, DbErr> {
    let delivered = Entity::find().filter(Column::DeliveredAt.is_not_null());
    let last = delivered.order_by_desc(Column::DeliveredAt).one(connection).await?;
    Ok(last.and_then(|it| it.delivered_at))
}

/// Deletes the endpoints for which no retry can be waiting.
pub(crate) async fn prune(database: &db::Database, now: Time) -> Result<(), DbErr> {
    let old = Entity::find().filter(Column::AttemptedAt.lt(now - WEBHOOK_RESULT_RETENTION));
    db::prune(database, old).await
}
