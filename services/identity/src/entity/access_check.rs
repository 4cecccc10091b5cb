//! The schedule and the progress of the check of all sign-ins at applications.

use kernel::Time;
use sea_orm::{ExprTrait as _, IntoActiveModel as _, entity::prelude::*};

/// The only row, which all instances share.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "access_check")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: i32,
    pub version: i64,
    /// When the next run begins, or `None` for at once. It waits for the end of the current one.
    pub due_at: Option<DateTimeUtc>,
    /// The gaps in the organisation service's event log at the last look.
    pub gaps: i64,
    /// True if a process of 0.3.0 or earlier was running at the last look.
    pub has_older_process: bool,
    /// The last sign-in that the current run has checked. `None` between runs.
    pub after_id: Option<Uuid>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Makes a run due, even if one is under way.
pub(crate) async fn request(connection: &db::Connection) -> Result<(), DbErr> {
    let update = Entity::update_many()
        .col_expr(Column::DueAt, Expr::value(None::<Time>))
        .col_expr(Column::Version, Expr::col(Column::Version).add(1));
    update.exec(connection).await.map(drop)
}

/// Stores the row. Returns false if it has changed since it was read.
pub(crate) async fn store(connection: &db::Connection, row: Model) -> Result<bool, DbErr> {
    let update = Entity::update_many().filter(Column::Version.eq(row.version));
    let next = Model { version: row.version + 1, ..row }.into_active_model().reset_all();
    Ok(update.set(next).exec(connection).await?.rows_affected == 1)
}
