//! Reads the reserved roles of a root.

use sea_orm::{ExprTrait as _, QuerySelect as _, entity::prelude::*, sea_query::Query};

use super::{Column, Entity};
use crate::domain::rights::ReservedRoles;

/// Returns an SQL expression for the keys of a root's reserved roles, so that they cost no statement.
pub(crate) fn of_root(root: impl Into<Expr>) -> Expr {
    Query::select()
        .column(("reserving", Column::ReservedRoles))
        .from_as(Entity, "reserving")
        .and_where(Expr::col(("reserving", Column::Id)).eq(root))
        .to_owned()
        .into()
}

/// Returns the roles that are reserved at an organisation.
pub(crate) async fn at(connection: &db::Connection, id: Uuid) -> Result<ReservedRoles, DbErr> {
    let keys = Entity::find_by_id(id).select_only().expr(of_root(Column::RootId.into_expr()));
    Ok(ReservedRoles(keys.into_tuple().one(connection).await?.unwrap_or_default()))
}
