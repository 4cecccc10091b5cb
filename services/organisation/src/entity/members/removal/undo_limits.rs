//! A removal can be undone for a day, unless the membership would have ended or the member has left since.

use kernel::Time;
use sea_orm::{ExprTrait as _, Select, entity::prelude::*};

use super::{Column, Entity};
use crate::{
    domain::MAX_UNDO_TIME,
    entity::{ancestor, membership, organisation},
};

/// Selects the removals that can be undone. The membership would not have ended by itself.
pub(crate) fn undoable(now: Time) -> Select<Entity> {
    Entity::find()
        .filter(Column::RemovedAt.gt(now - MAX_UNDO_TIME))
        .filter(Column::ExpiresAt.is_null().or(Column::ExpiresAt.gt(now)))
}

/// Deletes the removals whose undo would bring back a member who has left voluntarily.
///
/// These are all their removals in the same root, and those of the moves that led there from other roots.
pub(crate) async fn delete_after_leaving(
    connection: &db::Connection,
    left: &membership::Model,
) -> Result<(), DbErr> {
    let root = organisation::root(connection, left.organisation_id).await?;
    let is_in_root = Column::OrganisationId.in_subquery(ancestor::subtree(root));
    let mut is_obsolete = is_in_root.or(is_move_to(&[(left.organisation_id, left.created_at)]));
    loop {
        let theirs = Entity::delete_many().filter(Column::SubjectId.eq(left.subject_id));
        let deleted = theirs.filter(is_obsolete).exec_with_returning(connection).await?;
        if deleted.is_empty() {
            return Ok(());
        }
        let memberships = deleted.iter().map(|it| (it.organisation_id, it.joined_at));
        is_obsolete = is_move_to(&Vec::from_iter(memberships));
    }
}

/// Deletes the removals of a subtree that leaves its root. Under the new one, the keys of their roles mean other roles.
pub(crate) async fn delete_below(connection: &db::Connection, top: Uuid) -> Result<(), DbErr> {
    let below = Entity::delete_many().filter(ancestor::is_within(Column::OrganisationId, top));
    below.exec(connection).await.map(drop)
}

/// Returns the condition that a removal was a move to one of these memberships, given by organisation and start.
///
/// Releases before 0.5.0 store no destination. But a move ends one membership in the microsecond that the next begins.
fn is_move_to(memberships: &[(Uuid, Time)]) -> Expr {
    let organisations = memberships.iter().map(|(organisation, _)| *organisation);
    let starts = memberships.iter().map(|(_, start)| *start);
    Column::MovedTo.is_in(organisations).or(Column::RemovedAt.is_in(starts))
}

/// Deletes the removals that nobody can undo any more.
pub(crate) async fn prune(database: &db::Database, now: Time) -> Result<(), DbErr> {
    let old = Entity::find().filter(Column::RemovedAt.lte(now - MAX_UNDO_TIME));
    db::prune(database, old).await
}
