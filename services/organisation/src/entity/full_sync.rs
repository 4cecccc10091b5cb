//! The schedule and the progress of the comparison with the identity service.

use kernel::{Duration, Time};
use sea_orm::{ExprTrait as _, IntoActiveModel as _, QuerySelect as _, entity::prelude::*};

/// Time between two full syncs of the copies of users, service accounts and directories.
pub(crate) const MAX_SYNC_INTERVAL: Duration = Duration::days(7);

/// The only row, which all instances share.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "full_sync")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: i32,
    /// When the next run begins. It waits for the end of the current one.
    pub due_at: DateTimeUtc,
    /// The gaps in the identity service's event log at the last look.
    pub gaps: i64,
    /// True if a process of 0.3.0 or earlier was running at the last look.
    pub has_older_process: bool,
    /// The number of the current or last run.
    pub run: i64,
    /// The number of the run that `usher after-restore` has requested.
    pub restore_run: i64,
    /// The last account that the current run has compared. `None` between runs.
    pub after_id: Option<Uuid>,
    /// The copies that this run has repaired, and those that it could not.
    pub repaired: i64,
    pub failed: i64,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Makes a run due. It begins after the commit, even if one is under way.
pub(crate) async fn request(connection: &db::Connection) -> Result<(), DbErr> {
    let update = Entity::update_many().col_expr(Column::DueAt, Expr::value(Time::UNIX_EPOCH));
    update.exec(connection).await.map(drop)
}

/// Requests a run in which conflicts have no grace period.
pub(crate) async fn request_after_restore(tx: &db::Transaction) -> Result<(), DbErr> {
    let next = Expr::col(Column::Run).add(1);
    Entity::update_many().col_expr(Column::RestoreRun, next).exec(&**tx).await?;
    request(tx).await
}

pub(crate) async fn read(connection: &db::Connection) -> Result<Model, DbErr> {
    Entity::find().one(connection).await?.ok_or_else(missing)
}

/// Changes the row under its lock, and returns it.
pub(crate) async fn edit(
    database: &db::Database,
    change: impl FnOnce(&mut Model),
) -> Result<Model, DbErr> {
    let tx = database.begin().await?;
    let mut row = Entity::find().lock_exclusive().one(&*tx).await?.ok_or_else(missing)?;
    change(&mut row);
    Entity::update_many().set(row.clone().into_active_model().reset_all()).exec(&*tx).await?;
    tx.commit().await.map(|()| row)
}

fn missing() -> DbErr {
    DbErr::Custom("the table full_sync is empty: run `usher migrate`".to_owned())
}
