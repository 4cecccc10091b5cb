//! The people whose roles are still to follow their groups. Add them in the transaction that changes what they are due.

use kernel::Time;
use sea_orm::{
    ActiveValue::{NotSet, Set},
    QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Query, SelectStatement},
};

use crate::entity::{group_member, person};

/// One change of a person. Rows are only added and deleted, so a change during a reconciliation is not lost.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "group_queue")]
pub(crate) struct Model {
    #[sea_orm(primary_key)]
    pub id: i64,
    pub directory_id: Uuid,
    pub user_id: Uuid,
    /// True if the directory has just deactivated the person. It may have reactivated them since.
    pub is_deactivation: bool,
    /// The time of that deactivation, if it was found only after the reactivation.
    pub deactivated_at: Option<DateTimeUtc>,
    /// True if they were active at the directory, and a deactivation has ended that.
    pub was_active: bool,
    pub queued_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

pub(crate) async fn add(
    tx: &db::Connection,
    directory: Uuid,
    users: &[Uuid],
    now: Time,
) -> Result<(), DbErr> {
    let rows = users.iter().map(|user| new_row(directory, *user, now));
    db::insert_all(tx, rows.collect()).await.map(drop)
}

/// Adds a person who was active at a directory, and no longer is.
pub(crate) async fn add_leaver(
    tx: &db::Connection,
    directory: Uuid,
    user: Uuid,
    now: Time,
) -> Result<(), DbErr> {
    let row = ActiveModel { was_active: Set(true), ..new_row(directory, user, now) };
    Entity::insert(row).exec_without_returning(tx).await.map(drop)
}

/// Adds a person whom a directory has deactivated.
pub(crate) async fn add_deactivated(
    tx: &db::Connection,
    directory: Uuid,
    user: Uuid,
    deactivated_at: Option<Time>,
    now: Time,
) -> Result<(), DbErr> {
    let row = ActiveModel {
        is_deactivation: Set(true),
        deactivated_at: Set(deactivated_at),
        ..new_row(directory, user, now)
    };
    Entity::insert(row).exec_without_returning(tx).await.map(drop)
}

/// Adds the members of a group.
pub(crate) async fn add_members(
    tx: &db::Connection,
    directory: Uuid,
    group: Uuid,
    now: Time,
) -> Result<(), DbErr> {
    let mut rows = group_member::users_of([group]);
    rows.expr(Expr::value(directory));
    insert(tx, rows, now).await.map(drop)
}

/// Adds a subject who has lost a role in another way, because a group may give it too. Returns false if no directory
/// has provisioned them.
pub(crate) async fn add_if_provisioned(
    tx: &db::Connection,
    subject: Uuid,
    now: Time,
) -> Result<bool, DbErr> {
    let rows = person::Entity::find_by_id(subject)
        .filter(person::Column::ProvisionedBy.is_not_null())
        .select_only()
        .columns([person::Column::UserId, person::Column::ProvisionedBy]);
    Ok(insert(tx, rows.into_query(), now).await? > 0)
}

/// Moves a change to the end of the queue. It keeps its time.
pub(crate) async fn postpone(database: &db::Database, row: Model) -> Result<(), DbErr> {
    let tx = database.begin().await?;
    if Entity::delete_by_id(row.id).exec(&*tx).await?.rows_affected == 1 {
        Entity::insert(ActiveModel { id: NotSet, ..row.into() })
            .exec_without_returning(&*tx)
            .await?;
    }
    tx.commit().await
}

fn new_row(directory: Uuid, user: Uuid, now: Time) -> ActiveModel {
    ActiveModel {
        directory_id: Set(directory),
        user_id: Set(user),
        queued_at: Set(now),
        ..Default::default()
    }
}

/// Inserts rows that consist of a user and a directory. Returns their number.
async fn insert(tx: &db::Connection, mut rows: SelectStatement, now: Time) -> Result<u64, DbErr> {
    rows.expr(Expr::value(now));
    let insert = Query::insert()
        .into_table(Entity)
        .columns([Column::UserId, Column::DirectoryId, Column::QueuedAt])
        .select_from(rows)
        .map_err(|error| DbErr::Custom(error.to_string()))?
        .to_owned();
    Ok(tx.execute(&insert).await?.rows_affected())
}
