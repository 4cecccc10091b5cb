//! Finds organisations by the identifier that another system has for them.

use sea_orm::{ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::{Column, Entity, Model};
use crate::entity::ancestor;

/// Returns the condition that an organisation has this external identifier, which is not empty.
pub(crate) fn has_external_id(external_id: &str) -> Expr {
    // The constant lets the planner use the partial indexes.
    let is_set = Column::ExternalId.into_expr().ne(Expr::Constant("".into()));
    Column::ExternalId.eq(external_id).and(is_set)
}

/// Returns an organisation of another tree whose external identifier this organisation has too, or one below it.
pub(crate) async fn find_shared_external_id(
    connection: &db::Connection,
    organisation: Uuid,
    other_root: Uuid,
) -> Result<Option<Model>, DbErr> {
    let here = Entity::find()
        .select_only()
        .column(Column::ExternalId)
        .filter(Column::Id.in_subquery(ancestor::subtree(organisation)))
        .into_query();
    let there = Entity::find()
        .filter(Column::RootId.eq(other_root))
        .filter(Column::ExternalId.ne(""))
        .filter(Column::ExternalId.in_subquery(here));
    there.one(connection).await
}
