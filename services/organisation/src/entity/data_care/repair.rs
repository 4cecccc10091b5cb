//! The copies that a full sync has found to differ from their originals, until they are repaired.

use kernel::{Duration, Time};
use sea_orm::{IntoActiveModel as _, QueryOrder as _, entity::prelude::*, sea_query::OnConflict};

/// The time that an operator has to give the identity service its current database back.
const GRACE: Duration = Duration::days(1);

#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "repairs")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub kind: Kind,
    pub due_at: DateTimeUtc,
    pub has_failed: bool,
    /// The time since which the original has been missing, or older than its copy.
    pub conflict_since: Option<DateTimeUtc>,
}

/// The kind of a copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum Kind {
    User,
    ServiceAccount,
    Directory,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    pub(crate) fn new(kind: Kind, id: Uuid, now: Time) -> Self {
        Self { id, kind, due_at: now, has_failed: false, conflict_since: None }
    }
}

/// Queues repairs, whose identifiers must differ. One that has failed is due again, and keeps its conflict.
pub(crate) async fn queue(database: &db::Database, rows: &[Model]) -> Result<(), DbErr> {
    for part in rows.chunks(db::ROWS_PER_INSERT) {
        let mut again = OnConflict::column(Column::Id);
        again.update_columns([Column::DueAt, Column::HasFailed]);
        let insert = Entity::insert_many(part.iter().map(|it| it.clone().into_active_model()));
        insert.on_conflict(again).exec_without_returning(database.write()).await?;
    }
    Ok(())
}

/// Selects the due repairs. Those that have not failed come first.
pub(crate) fn due(now: Time) -> Select<Entity> {
    let due = Entity::find().filter(Column::DueAt.lte(now));
    due.order_by_asc(Column::HasFailed).order_by_asc(Column::DueAt)
}

/// Stores the next time and the outcome of a repair. Returns false if its time is no longer `due_at`.
pub(crate) async fn reschedule(
    database: &db::Database,
    next: &Model,
    due_at: Time,
) -> Result<bool, DbErr> {
    let update = Entity::update_many()
        .col_expr(Column::DueAt, Expr::value(next.due_at))
        .col_expr(Column::HasFailed, Expr::value(next.has_failed))
        .filter(Column::Id.eq(next.id))
        .filter(Column::DueAt.eq(due_at));
    Ok(update.exec(database.write()).await?.rows_affected == 1)
}

/// Notes a conflict. Returns true if the original wins: after the grace period, or after `usher after-restore`.
pub(crate) async fn confirm_conflict(
    database: &db::Database,
    kind: Kind,
    id: Uuid,
    now: Time,
) -> Result<bool, DbErr> {
    let sync = db::full_sync::read(database.read()).await?;
    let since = if sync.run == sync.restore_run { now - GRACE } else { now };
    let stored = Expr::col((Entity, Column::ConflictSince));
    let first = Expr::case(Column::ConflictSince.lt(since), stored).finally(since);
    let again = OnConflict::column(Column::Id).value(Column::ConflictSince, first).to_owned();
    let row = Model { conflict_since: Some(since), ..Model::new(kind, id, now) };
    let insert = Entity::insert(row.into_active_model()).on_conflict(again);
    let row = insert.exec_with_returning(database.write()).await?;
    Ok(row.conflict_since.is_some_and(|it| it + GRACE <= now))
}
