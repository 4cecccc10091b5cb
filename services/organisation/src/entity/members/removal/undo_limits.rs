//! A removal can be undone for a day, unless the membership would have ended or the member has left since.

use kernel::Time;
use sea_orm::{ExprTrait as _, QuerySelect as _, QueryTrait as _, Select, entity::prelude::*};

use super::{Column, Entity};
use crate::{
    domain::MAX_UNDO_TIME,
    entity::{ancestor, membership, organisation, role},
};

/// Selects the removals that can be undone. The membership would not have ended by itself.
pub(crate) fn undoable(now: Time) -> Select<Entity> {
    Entity::find()
        .filter(Column::RemovedAt.gt(now - MAX_UNDO_TIME))
        .filter(Column::ExpiresAt.is_null().or(Column::ExpiresAt.gt(now)))
}

/// Returns the condition that a removal is in the same root as an organisation. The platform contains all.
pub(crate) fn is_in_root_of(id: Uuid) -> Expr {
    use organisation::Column::{Id, RootId};
    if id == organisation::PLATFORM {
        return Expr::value(true);
    }
    let root = organisation::Entity::find_by_id(id).select_only().column(RootId);
    let place = organisation::Entity::find()
        .select_only()
        .column(Id)
        .filter(Id.into_expr().equals((Entity, Column::OrganisationId)))
        .filter(RootId.in_subquery(root.into_query()));
    Expr::exists(place.into_query())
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
    let is_obsolete = is_in_root.or(is_move_to(&[(left.organisation_id, left.created_at)]));
    delete_with_earlier_moves(connection, left.subject_id, is_obsolete).await
}

/// Deletes the moves that led to a membership, which is now suspended or ends earlier. An undo would escape that.
pub(crate) async fn delete_moves_to(
    connection: &db::Connection,
    (subject, organisation): (Uuid, Uuid),
) -> Result<(), DbErr> {
    delete_with_earlier_moves(connection, subject, Column::MovedTo.eq(organisation)).await
}

/// Deletes some of a person's removals, then the moves that led to those memberships, and so on.
async fn delete_with_earlier_moves(
    connection: &db::Connection,
    subject: Uuid,
    mut is_obsolete: Expr,
) -> Result<(), DbErr> {
    loop {
        let theirs = Entity::delete_many().filter(Column::SubjectId.eq(subject));
        let deleted = theirs.filter(is_obsolete).exec_with_returning(connection).await?;
        if deleted.is_empty() {
            return Ok(());
        }
        let memberships = deleted.iter().map(|it| (it.organisation_id, it.joined_at));
        is_obsolete = is_move_to(&Vec::from_iter(memberships));
    }
}

/// Deletes a person's moves within a subtree, from all of which they are removed. An undo would return what they carried.
pub(crate) async fn delete_moves(
    connection: &db::Connection,
    subject: Uuid,
    top: Uuid,
) -> Result<(), DbErr> {
    let moves = Entity::delete_many()
        .filter(Column::SubjectId.eq(subject))
        .filter(ancestor::is_within(Column::OrganisationId, top))
        .filter(ancestor::is_within(Column::MovedTo, top));
    moves.exec(connection).await.map(drop)
}

/// Deletes the removals that name a role which is being deleted. Their undo would give the next role with its key.
pub(crate) async fn delete_naming(
    connection: &db::Connection,
    role: &role::Model,
) -> Result<(), DbErr> {
    // Removals name an application's roles by identifier, and a built-in role takes its key back.
    if role.is_application_role || role.replaces().is_some() {
        return Ok(());
    }
    let below = Entity::find().filter(ancestor::is_within(Column::OrganisationId, role.owner_id));
    let below =
        below.select_only().columns([Column::SubjectId, Column::OrganisationId, Column::Roles]);
    let mut rows: Vec<(Uuid, Uuid, String)> = below.into_tuple().all(connection).await?;
    rows.retain(|(.., keys)| keys.split(' ').any(|key| key.eq_ignore_ascii_case(&role.key)));
    for batch in rows.chunks(1_000) {
        let key = Expr::tuple([Column::SubjectId, Column::OrganisationId].map(Column::into_expr));
        let named = batch.iter().map(|(subject, organisation, _)| (*subject, *organisation));
        Entity::delete_many().filter(key.in_tuples(named)).exec(connection).await?;
    }
    Ok(())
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
