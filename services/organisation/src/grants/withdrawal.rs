//! Takes rights away. The use case decides who may do that.

use sea_orm::{entity::prelude::*, sea_query::Expr};

use super::bookkeeping::update;
use crate::entity::{
    application_access,
    membership::{Column, Entity, Model, State},
};

/// Suspends a membership. Returns false if another call has changed it since it was read.
pub(crate) async fn suspend(tx: &db::Transaction, member: &Model) -> Result<bool, DbErr> {
    let suspended = update(member).col_expr(Column::State, Expr::value(State::Suspended));
    Ok(suspended.exec(&**tx).await?.rows_affected == 1)
}

/// Deletes a locked membership, with its roles and its access to applications.
pub(crate) async fn delete(tx: &db::Transaction, member: &Model) -> Result<(), DbErr> {
    Entity::delete_by_id((member.subject_id, member.organisation_id)).exec(&**tx).await.map(drop)
}

/// Deletes the access to applications that has this property. Returns false if there was none.
pub(crate) async fn delete_access(tx: &db::Transaction, property: Expr) -> Result<bool, DbErr> {
    let deleted = application_access::Entity::delete_many().filter(property).exec(&**tx).await?;
    Ok(deleted.rows_affected > 0)
}
