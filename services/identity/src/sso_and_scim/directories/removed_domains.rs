//! The clean-up after a directory has lost domains, or was deleted.
//!
//! 1. The SSO sessions at those domains end, because the directory no longer vouches for these people.
//! 2. A deleted directory deletes its SCIM users, unlinks and releases its accounts, and its row goes.
//!
//! The call does the first batch, and a timer the others. So no transaction locks all people of a large directory.

use db::Transaction;
use kernel::Time;
use sea_orm::{
    IntoActiveModel as _, QueryOrder as _, QuerySelect as _, entity::prelude::*,
    sea_query::LockType,
};
use service::Timer;

use crate::{
    Identity,
    entity::{
        directory::{Column, Entity, Model},
        directory_binding, directory_domain, scim_user, session, user,
    },
};

pub(crate) fn timer(identity: Identity) -> Timer {
    Timer::polling("identity.removed-domains", identity, |identity| Box::pin(advance(identity)))
}

/// Follows the stored change of a locked directory that had `former_domains`. Returns the sessions that have ended.
///
/// Event: `identity.session.logout.v1`.
pub(super) async fn begin(
    identity: &Identity,
    tx: &Transaction,
    mut row: Model,
    former_domains: &[String],
) -> Result<Vec<Uuid>, DbErr> {
    let domains = directory_domain::of(tx, row.id).await?;
    if !row.is_deleted && former_domains.iter().all(|domain| domains.contains(domain)) {
        return Ok(Vec::new());
    }
    row.sign_out_after_id = Some(Uuid::nil());
    row.clean_up_after = row.is_deleted.then(Uuid::nil);
    run_batch(identity, tx, row, &domains).await
}

/// Does the next batch of one directory, the sign-outs first. Returns false if none is due.
pub(crate) async fn advance(identity: &Identity) -> Result<bool, DbErr> {
    for cursor in [Column::SignOutAfterId, Column::CleanUpAfter] {
        let due = Entity::find().filter(cursor.is_not_null()).limit(1);
        if let Some((tx, mut rows)) = db::lock_batch(&identity.database, due).await?
            && let Some(row) = rows.pop()
        {
            let domains = directory_domain::of(&tx, row.id).await?;
            let ended = run_batch(identity, &tx, row, &domains).await?;
            tx.commit().await?;
            identity.mark_ended(&ended).await;
            return Ok(true);
        }
    }
    Ok(false)
}

/// Does one batch of each step, until a step has more left. Stores the row, and returns the sessions that have ended.
async fn run_batch(
    identity: &Identity,
    tx: &Transaction,
    mut row: Model,
    domains: &[String],
) -> Result<Vec<Uuid>, DbErr> {
    let ended = sign_out(identity, tx, &mut row, domains).await?;
    let now = identity.clock.now();
    if !row.is_deleted {
        row.clean_up_after = None;
    } else if row.sign_out_after_id.is_none()
        && delete_users(tx, row.id, now).await?
        && release_accounts(tx, row.id, now).await?
    {
        Entity::delete_by_id(row.id).exec(&**tx).await?;
        return Ok(ended);
    }
    row.into_active_model().reset_all().update(&**tx).await?;
    Ok(ended)
}

/// Checks the next linked accounts, and signs out those outside `domains`. Returns the sessions that have ended.
async fn sign_out(
    identity: &Identity,
    tx: &Transaction,
    row: &mut Model,
    domains: &[String],
) -> Result<Vec<Uuid>, DbErr> {
    let Some(after) = row.sign_out_after_id else { return Ok(Vec::new()) };
    let next = lock_accounts(user::Column::DirectoryId, row.id).filter(user::Column::Id.gt(after));
    let batch = next.order_by_asc(user::Column::Id).all(&**tx).await?;
    row.sign_out_after_id =
        batch.last().filter(|_| batch.len() == session::PART).map(|last| last.id);
    let outside = batch.iter().filter(|account| !account.is_at(domains));
    identity.end_directory_sessions(tx, &Vec::from_iter(outside.map(|account| account.id))).await
}

/// Deletes the next SCIM users of a deleted directory. Returns true if they were the last.
async fn delete_users(tx: &Transaction, directory: Uuid, now: Time) -> Result<bool, DbErr> {
    let next = scim_user::of(directory).select_only().column(scim_user::Column::UserId);
    let accounts: Vec<Uuid> = next.limit(session::PART as u64).into_tuple().all(&**tx).await?;
    scim_user::delete_all(tx, directory, &accounts, now).await?;
    Ok(accounts.len() < session::PART)
}

/// Unlinks and releases the next accounts of a deleted directory. Returns true if they were the last.
async fn release_accounts(tx: &Transaction, directory: Uuid, now: Time) -> Result<bool, DbErr> {
    let next = |column| {
        let ids = lock_accounts(column, directory).select_only().column(user::Column::Id);
        ids.into_tuple::<Uuid>().all(&**tx)
    };
    let linked = next(user::Column::DirectoryId).await?;
    directory_binding::unlink(tx, user::Column::Id.is_in(linked.iter().copied()), now).await?;
    let provisioned = next(user::Column::ProvisionedBy).await?;
    directory_binding::release_all(tx, &provisioned, now).await?;
    Ok(linked.len() < session::PART && provisioned.len() < session::PART)
}

/// Selects and locks one batch of the accounts that name a directory in this column.
fn lock_accounts(column: user::Column, directory: Uuid) -> Select<user::Entity> {
    let accounts = user::Entity::find().filter(column.eq(directory));
    accounts.limit(session::PART as u64).lock(LockType::NoKeyUpdate)
}
