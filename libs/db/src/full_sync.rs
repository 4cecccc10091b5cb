//! The schedule and the progress of a service's full sync, which compares its data with the originals of another one.
//!
//! A run is due weekly, on [request], and after a gap in the other service's event log. It walks rows by their
//! identifiers. Several instances may compare the same page.

use kernel::{Duration, Time};
use sea_orm::{ExprTrait as _, IntoActiveModel as _, QuerySelect as _, entity::prelude::*};

use crate::{Connection, Database, catch_up};

/// Time between two full syncs, which compare a service's data with the originals of another service.
pub const MAX_SYNC_INTERVAL: Duration = Duration::days(7);

// Serves 0.6: the table also has the column `has_older_process`, which only that release reads.
/// The only row, which all instances share.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "full_sync")]
pub struct Model {
    /// Always 1.
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: i32,
    /// When the next run begins. It waits for the end of the current one. `None` until the first request.
    pub due_at: Option<DateTimeUtc>,
    /// The gaps in the event log at the last look.
    pub gaps: i64,
    /// The number of the current or last run.
    pub run: i64,
    /// The number of the run that follows a restore.
    pub restore_run: i64,
    /// The last row that the current run has compared: at first the nil UUID. `None` between runs.
    pub after_id: Option<Uuid>,
}

/// The table has no relations.
#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Makes a run due. It begins after the commit, and after the end of a run that is under way.
pub async fn request(connection: &Connection) -> Result<(), DbErr> {
    let update = Entity::update_many().col_expr(Column::DueAt, Expr::value(Time::UNIX_EPOCH));
    update.exec(connection).await.map(drop)
}

/// Makes a run due at this time, unless one is due earlier.
pub async fn request_by(connection: &Connection, due_at: Time) -> Result<(), DbErr> {
    let is_later = Column::DueAt.is_null().or(Column::DueAt.gt(due_at));
    let update = Entity::update_many().col_expr(Column::DueAt, Expr::value(due_at));
    update.filter(is_later).exec(connection).await.map(drop)
}

/// Requests a run, and notes it as the [`Model::restore_run`].
pub async fn request_after_restore(connection: &Connection) -> Result<(), DbErr> {
    let next = Expr::col(Column::Run).add(1);
    Entity::update_many().col_expr(Column::RestoreRun, next).exec(connection).await?;
    request(connection).await
}

/// Returns the row.
pub async fn read(connection: &Connection) -> Result<Model, DbErr> {
    Entity::find().one(connection).await?.ok_or_else(missing)
}

/// Begins a run if one is due, and returns the row. `source` is the service with the originals.
pub async fn begin_if_due(database: &Database, source: &str, now: Time) -> Result<Model, DbErr> {
    let gaps = catch_up::gaps(database.read(), source).await?;
    let schedule = |mut row: Model| {
        if row.gaps != gaps {
            row.due_at = Some(Time::UNIX_EPOCH);
        }
        if row.after_id.is_none() && row.due_at.is_some_and(|it| it <= now) {
            row.due_at = Some(now + MAX_SYNC_INTERVAL);
            row.run += 1;
            row.after_id = Some(Uuid::nil());
        }
        Model { gaps, ..row }
    };
    let stored = read(database.read()).await?;
    if schedule(stored.clone()) == stored {
        return Ok(stored);
    }
    let tx = database.begin().await?;
    let row = schedule(Entity::find().lock_exclusive().one(&*tx).await?.ok_or_else(missing)?);
    Entity::update_many().set(row.clone().into_active_model().reset_all()).exec(&*tx).await?;
    tx.commit().await.map(|()| row)
}

/// Moves a run past the page that it has compared. `None` ends it. Returns false if another instance was faster.
pub async fn advance(
    connection: &Connection,
    from: &Model,
    last_id: Option<Uuid>,
) -> Result<bool, DbErr> {
    let update = Entity::update_many()
        .col_expr(Column::AfterId, Expr::value(last_id))
        .filter(Column::Run.eq(from.run))
        .filter(Column::AfterId.eq(from.after_id));
    Ok(update.exec(connection).await?.rows_affected == 1)
}

fn missing() -> DbErr {
    DbErr::RecordNotFound("the row of full_sync".to_owned())
}
