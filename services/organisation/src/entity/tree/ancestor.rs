use kernel::Uuid;
use sea_orm::{
    ConnectionTrait, ExprTrait as _, IntoActiveModel as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, Query, SelectStatement},
};

use crate::entity::organisation::PLATFORM;

/// A row of the tree's closure table: an organisation and one of its ancestors. Each is its own ancestor.
///
/// A permission check needs the memberships at all ancestors of an organisation. This table answers with one
/// range of at most nine rows of its primary key, at any depth. A move rewrites only the rows of the moved
/// subtree. A materialised path would need no extra rows, but string operations in every check. A recursive
/// query would need one step for each tier.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "organisation_ancestors")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub ancestor_id: Uuid,
    /// The number of tiers between the two. 0 for the organisation itself.
    pub distance: i32,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Selects the identifiers of an organisation and of all below it.
pub(crate) fn subtree(id: Uuid) -> SelectStatement {
    Entity::find()
        .select_only()
        .column(Column::OrganisationId)
        .filter(Column::AncestorId.eq(id))
        .into_query()
}

/// Selects the identifiers of an organisation and of all above it.
pub(crate) fn chain(id: Uuid) -> SelectStatement {
    let rows = Entity::find().filter(Column::OrganisationId.eq(id));
    rows.select_only().column(Column::AncestorId).into_query()
}

/// Returns the condition that a column names this organisation or one below it.
///
/// The platform needs no [`subtree`]: PostgreSQL would expect an average one, and begin by reading all of it.
pub(crate) fn is_within(column: impl ColumnTrait, top: Uuid) -> Expr {
    if top == PLATFORM { column.is_not_null() } else { column.in_subquery(subtree(top)) }
}

/// Inserts the rows of a new organisation: the ancestors of its parent, one tier further away, and itself.
pub(crate) async fn insert(tx: &db::Connection, id: Uuid, parent: Uuid) -> Result<(), DbErr> {
    let of_parent = Entity::find()
        .select_only()
        .expr(Expr::value(id))
        .column(Column::AncestorId)
        .expr(Expr::col(Column::Distance).add(1))
        .filter(Column::OrganisationId.eq(parent))
        .into_query();
    let insert = Query::insert()
        .into_table(Entity)
        .columns([Column::OrganisationId, Column::AncestorId, Column::Distance])
        .select_from(of_parent)
        .map_err(|error| DbErr::Custom(error.to_string()))?
        .to_owned();
    tx.execute(&insert).await?;
    insert_itself(tx, id).await
}

async fn insert_itself(tx: &db::Connection, id: Uuid) -> Result<(), DbErr> {
    let itself = Model { organisation_id: id, ancestor_id: id, distance: 0 };
    Entity::insert(itself.into_active_model()).exec_without_returning(tx).await.map(|_| ())
}

/// Replaces the row in which a root is its own ancestor by an equal one.
///
/// Call it when an organisation has left the tree of this root. Calls that wait for a lock on the old row
/// then look for the new root ([`crate::entity::organisation::lock_roles`]).
pub(crate) async fn renew_root(tx: &db::Connection, root: Uuid) -> Result<(), DbErr> {
    Entity::delete_by_id((root, root)).exec(tx).await?;
    insert_itself(tx, root).await
}

/// Moves an organisation and all below it to a new parent.
///
/// Each of them loses the ancestors above the moved organisation, and gets the new parent and its ancestors.
/// Rows between two moved organisations stay as they are.
pub(crate) async fn move_subtree(
    tx: &db::Connection,
    id: Uuid,
    new_parent: Uuid,
) -> Result<(), DbErr> {
    let above = Entity::find()
        .filter(Column::OrganisationId.eq(id))
        .filter(Column::Distance.gt(0))
        .all(tx)
        .await?;
    Entity::delete_many()
        .filter(Column::OrganisationId.in_subquery(subtree(id)))
        .filter(Column::AncestorId.is_in(above.into_iter().map(|row| row.ancestor_id)))
        .exec(tx)
        .await?;
    let every_pair = Query::select()
        .column(("below", Column::OrganisationId))
        .column(("above", Column::AncestorId))
        .expr(
            Expr::col(("below", Column::Distance))
                .add(Expr::col(("above", Column::Distance)))
                .add(1),
        )
        .from_as(Entity, "below")
        .from_as(Entity, "above")
        .and_where(Expr::col(("below", Column::AncestorId)).eq(id))
        .and_where(Expr::col(("above", Column::OrganisationId)).eq(new_parent))
        .to_owned();
    let insert = Query::insert()
        .into_table(Entity)
        .columns([Column::OrganisationId, Column::AncestorId, Column::Distance])
        .select_from(every_pair)
        .map_err(|error| DbErr::Custom(error.to_string()))?
        .to_owned();
    tx.execute(&insert).await.map(|_| ())
}
