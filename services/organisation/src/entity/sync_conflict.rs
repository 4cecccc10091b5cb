//! The accounts and directories whose original is missing, or older than its copy.

use kernel::{Duration, Time};
use sea_orm::{IntoActiveModel as _, entity::prelude::*, sea_query::OnConflict};

use super::full_sync;

/// The time that an operator has to give the identity service its current database back.
const GRACE: Duration = Duration::days(1);

#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "sync_conflicts")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub created_at: DateTimeUtc,
    /// The last full sync that has found the conflict.
    pub run: i64,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Notes a conflict. Returns true if the original wins: after the grace period, or after `usher after-restore`.
pub(crate) async fn confirm(database: &db::Database, id: Uuid, now: Time) -> Result<bool, DbErr> {
    let full_sync::Model { run, restore_run, .. } = full_sync::read(database.read()).await?;
    let created_at = if run == restore_run { now - GRACE } else { now };
    let insert = Entity::insert(Model { id, created_at, run }.into_active_model());
    let again = OnConflict::column(Column::Id).update_column(Column::Run).to_owned();
    let row = insert.on_conflict(again).exec_with_returning(database.write()).await?;
    Ok(run == restore_run || row.created_at + GRACE <= now)
}

/// Forgets the conflicts that the run before this one has not found again.
pub(crate) async fn prune(database: &db::Database, run: i64) -> Result<(), DbErr> {
    Entity::delete_many().filter(Column::Run.lt(run - 1)).exec(database.write()).await.map(drop)
}
