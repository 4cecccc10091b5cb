//! The locks of organisations and trees. See the [lock order](crate::shared_rules::consequences).

use kernel::Uuid;
use sea_orm::{
    QueryOrder as _, QuerySelect as _, QueryTrait as _, RuntimeErr, entity::prelude::*,
    sea_query::LockType,
};

use super::{Column, Entity, Model, PLATFORM};
use crate::entity::ancestor;

/// Internal: attempts to lock a tree while moves keep changing it. Then the call fails as `UNAVAILABLE`.
const MAX_LOCK_ATTEMPTS: u32 = 100;

/// Locks an organisation's row until the transaction ends.
///
/// Every change that takes an owner away from a root must call it. If two owners leave at the same time, the
/// second then sees that they are the last one.
pub(crate) async fn lock_organisation(
    tx: &db::Transaction,
    id: Uuid,
) -> Result<Option<Model>, DbErr> {
    Entity::find_by_id(id).lock(LockType::NoKeyUpdate).one(&**tx).await
}

/// Locks the roles of a tree until the transaction ends. `organisation` can be any organisation in the tree.
///
/// Calls that give or request roles share the lock, and read the roles afterwards. Calls that delete a role or
/// replace a built-in one need it exclusively. So nobody gets a role that has just been replaced.
pub(crate) async fn lock_roles(
    tx: &db::Transaction,
    organisation: Uuid,
    exclusive: bool,
) -> Result<(), DbErr> {
    let lock = if exclusive { LockType::NoKeyUpdate } else { LockType::Share };
    let root = Entity::find()
        .select_only()
        .column(Column::Id)
        .filter(Column::Id.in_subquery(ancestor::chain(organisation)))
        .filter(Column::Depth.eq(1));
    // Nothing else locks this row of the root. Its row in `organisations` is locked by everything that refers
    // to it.
    let row = ancestor::Entity::find()
        .filter(ancestor::Column::OrganisationId.in_subquery(root.clone().into_query()))
        .filter(ancestor::Column::Distance.eq(0))
        .lock(lock);
    // A call that waited for a move to another root finds no row (`ancestor::renew_root`). Then it locks the
    // row of the new root.
    for _ in 0..MAX_LOCK_ATTEMPTS {
        let is_locked = row.clone().one(&**tx).await?.is_some();
        // The platform and unknown organisations have no root.
        if is_locked || root.clone().into_tuple::<Uuid>().one(&**tx).await?.is_none() {
            return Ok(());
        }
    }
    Err(too_many_moves())
}

/// Keeps the trees of these organisations in their shape until the transaction ends.
///
/// Calls that create an organisation or a role, set a default role, or move a member share this lock. So nobody
/// creates an organisation below one that is being moved, for example. The platform is in no tree.
pub(crate) async fn lock_trees_shared(
    tx: &db::Transaction,
    organisations: &[Uuid],
) -> Result<(), DbErr> {
    lock_roots(tx, organisations, LockType::Share).await
}

/// Locks the trees of these organisations exclusively, for a move, an archive, a restore or a role's deletion.
///
/// Check the caller's rights before, so that a stranger holds up nobody, and again afterwards.
pub(crate) async fn lock_trees(tx: &db::Transaction, organisations: &[Uuid]) -> Result<(), DbErr> {
    lock_roots(tx, organisations, LockType::NoKeyUpdate).await
}

/// Locks the rows that make the platform the parent of these organisations' roots, in the order of the roots.
async fn lock_roots(
    tx: &db::Transaction,
    organisations: &[Uuid],
    lock: LockType,
) -> Result<(), DbErr> {
    if organisations.iter().all(|id| *id == PLATFORM) {
        return Ok(());
    }
    let roots = db::by_keys::<Entity, _>(tx, &[Column::Id], organisations.to_vec())
        .select_only()
        .column(Column::RootId);
    let rows = ancestor::Entity::find()
        .filter(db::among(tx, ancestor::Column::OrganisationId, roots.into_query()))
        .filter(ancestor::Column::Distance.eq(1))
        .order_by_asc(ancestor::Column::OrganisationId);
    tx.savepoint().await?;
    for _ in 0..MAX_LOCK_ATTEMPTS {
        let locked = rows.clone().lock(lock).all(&**tx).await?;
        if rows.clone().all(&**tx).await? == locked {
            return tx.release_savepoint().await;
        }
        // A move has changed a root meanwhile. Keeping the locks would break their order.
        tx.roll_back_to_savepoint().await?;
    }
    Err(too_many_moves())
}

/// Returns an error that [`db::is_unavailable`] accepts, so that the caller tries again later.
fn too_many_moves() -> DbErr {
    DbErr::Conn(RuntimeErr::Internal("moves kept changing the tree to lock".to_owned()))
}

/// Shares the locks of [`lock_roles`] for many roots. Their trees must be locked, so that they stay roots.
pub(crate) async fn lock_roles_of_roots(
    tx: &db::Transaction,
    roots: Vec<Uuid>,
) -> Result<(), DbErr> {
    let rows = ancestor::Entity::find()
        .filter(ancestor::Column::OrganisationId.is_in(roots))
        .filter(ancestor::Column::Distance.eq(0));
    rows.lock(LockType::Share).all(&**tx).await.map(drop)
}
