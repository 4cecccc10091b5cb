//! The clean-up after a directory has lost domains, or was switched off or deleted.
//!
//! 1. The SSO sessions at those domains end, because the directory no longer vouches for these people. A root's own
//!    directory also unbinds their accounts.
//! 2. A deleted directory deletes its SCIM users, unlinks and releases its accounts, and its row goes.
//!
//! The call does the first batch, and a timer the others. So no transaction locks all people of a large directory.

use db::Transaction;
use kernel::Time;
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QueryOrder as _, QuerySelect as _, entity::prelude::*,
    sea_query::LockType,
};
use service::{Caller, Timer};

use super::publish_change;
use crate::{
    Identity,
    entity::{
        directory,
        directory::{Column, Entity, Model},
        directory_binding, directory_conflict, directory_domain, domain_claim, scim_token,
        scim_user, session, user,
    },
    foundation::bindings,
};

pub(crate) fn timer(identity: Identity) -> Timer {
    Timer::polling("identity.removed-domains", identity, |identity| Box::pin(advance(identity)))
}

/// Frees the issuer and the domains of a locked directory, and stops its SCIM. Returns the row for [`begin`].
///
/// Event: `identity.directory.changed.v1`.
pub(super) async fn delete(
    identity: &Identity,
    tx: &Transaction,
    caller: &Caller,
    mut row: Model,
) -> Result<Model, DbErr> {
    let id = row.id;
    let domains = directory_domain::Column::DirectoryId.eq(id);
    directory_domain::Entity::delete_many().filter(domains).exec(&**tx).await?;
    domain_claim::follow(tx, &row, &[]).await?;
    let tokens = scim_token::Column::DirectoryId.eq(id);
    scim_token::Entity::delete_many().filter(tokens).exec(&**tx).await?;
    let conflicts = directory_conflict::Column::DirectoryId.eq(id);
    directory_conflict::Entity::delete_many().filter(conflicts).exec(&**tx).await?;
    db::resource_keys::release(tx, id).await?;
    row.version += 1;
    publish_change(identity, tx, caller, &row, &[], Vec::new()).await?;
    // A draft has no sign-ins, search or health checks, and other services do not know it.
    Ok(Model {
        is_deleted: true,
        draft_domains: "deleted.invalid".to_owned(),
        has_passed_trial: false,
        unique_issuer: id.to_string(),
        search_organisations: String::new(),
        saml_read_at: None,
        ..row
    })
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
    if !row.is_deleted
        && !row.is_off
        && former_domains.iter().all(|domain| domains.contains(domain))
    {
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
        && release_accounts(tx, &row, now).await?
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
    let unbinds = row.root_id.is_some() && !row.is_deleted;
    let mut is_own = user::Column::DirectoryId.eq(row.id);
    if unbinds {
        is_own = is_own.or(user::Column::ProvisionedBy.eq(row.id));
    }
    let next = lock_accounts(is_own).filter(user::Column::Id.gt(after));
    let batch = next.order_by_asc(user::Column::Id).all(&**tx).await?;
    row.sign_out_after_id =
        batch.last().filter(|_| batch.len() == session::PART).map(|last| last.id);
    for account in batch.iter().filter(|account| unbinds && !account.is_at(domains)) {
        bindings::unbind(identity, tx, account, row.id).await?;
    }
    let outside = batch.iter().filter(|account| row.is_off || !account.is_at(domains));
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
///
/// At a successor's domains, an account without its own way in stays so: a change of provider must let no mailbox in.
async fn release_accounts(tx: &Transaction, row: &Model, now: Time) -> Result<bool, DbErr> {
    let linked = lock_accounts(user::Column::DirectoryId.eq(row.id)).all(&**tx).await?;
    let is_linked = user::Column::Id.is_in(linked.iter().map(|account| account.id));
    directory_binding::unlink(tx, is_linked, now).await?;
    let provisioned = lock_accounts(user::Column::ProvisionedBy.eq(row.id)).all(&**tx).await?;
    let ids = Vec::from_iter(provisioned.iter().map(|account| account.id));
    directory_binding::release_all(tx, &ids, now).await?;

    if let Some(successor) = row.successor_id
        && directory::by_id(successor).lock(LockType::KeyShare).one(&**tx).await?.is_some()
    {
        let domains = directory_domain::of(tx, successor).await?;
        let all = linked.iter().chain(&provisioned);
        for account in all.filter(|account| account.is_at(&domains) && account.needs_directory()) {
            let released =
                user::lock(tx, account.id).await?.filter(|locked| locked.directory_id.is_none());
            let Some(before) = released else { continue };
            let mut after = before.clone();
            directory_binding::link_without_subject(&mut after, successor);
            user::save(tx, &before, &after).await?;
        }
    }
    Ok(linked.len() < session::PART && provisioned.len() < session::PART)
}

/// Selects and locks one batch of the accounts with a property.
fn lock_accounts(property: Expr) -> Select<user::Entity> {
    user::Entity::find().filter(property).limit(session::PART as u64).lock(LockType::NoKeyUpdate)
}
