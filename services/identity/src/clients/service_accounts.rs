//! Service accounts: callers that are not people.
//!
//! All tokens of an account belong to one session. Ending it makes them invalid at once. The accounts of
//! Usher's own services have no session, because they come from the settings.

pub(crate) mod create;
pub(crate) mod delete;
pub(crate) mod get;
pub(crate) mod issue_token;
pub(crate) mod issuers;
pub(crate) mod list;
pub(crate) mod provisioning;
pub(crate) mod reserve_client_id;
pub(crate) mod rotate_secret;
pub(crate) mod seed;
pub(crate) mod set_scopes;
pub(crate) mod set_workload;
pub(crate) mod suspended_roots;
pub(crate) mod update;
pub(crate) mod workload;

use api::identity::v1::{ServiceAccountChange, ServiceAccountChanged};
use db::{
    DbErr, Transaction,
    migration::{Feature, is_blocked},
};
use kernel::{Duration, Uuid};
use sea_orm::{
    ActiveModelTrait as _, EntityTrait as _, IntoActiveModel as _, QuerySelect as _,
    sea_query::LockType,
};
use service::{Caller, Event};

use crate::{
    Identity,
    domain::etag,
    entity::{service_account, session},
    error::Error,
    foundation::permissions::{require_operator, require_owner},
};

/// The hash of a secret, which is stored in its place.
pub(crate) fn hash(secret: &str) -> Vec<u8> {
    kernel::sha256(secret.as_bytes()).to_vec()
}

/// Locks and returns an account that can be changed. `None` if there is no such account.
pub(crate) async fn lock(
    tx: &Transaction,
    id: Uuid,
) -> Result<Option<(service_account::Model, Uuid)>, Error> {
    let found = service_account::Entity::find_by_id(id).lock(LockType::Update).one(&**tx).await?;
    let Some(account) = found else { return Ok(None) };
    let session = account.session_id.ok_or(Error::ServiceAccountBuiltIn)?;
    Ok(Some((account, session)))
}

/// Locks an account as [`lock`] does, if it exists and still has this etag. An empty etag matches every version.
async fn lock_unchanged(
    tx: &Transaction,
    id: Uuid,
    given: &str,
) -> Result<(service_account::Model, Uuid), Error> {
    let (account, session) = lock(tx, id).await?.ok_or(Error::ServiceAccountNotFound)?;
    if !etag::matches(given, &account.etag()) {
        return Err(Error::EtagMismatch);
    }
    Ok((account, session))
}

/// Replaces the secret of a locked account, and commits. Without an overlap, its tokens end with the earlier secret.
pub(crate) async fn commit_secret(
    identity: &Identity,
    tx: Transaction,
    mut account: service_account::Model,
    secret: &str,
    overlap: Duration,
    by: &Caller,
) -> Result<service_account::Model, DbErr> {
    let now = identity.clock.now();
    let earlier = std::mem::replace(&mut account.secret_hash, hash(secret));
    account.earlier_secret_hash = (!overlap.is_zero()).then_some(earlier);
    account.earlier_secret_expires_at = (!overlap.is_zero()).then_some(now + overlap);
    let ended = account.session_id.filter(|_| overlap.is_zero());
    if let Some(ended) = ended {
        account.session_id = Some(begin_session(identity, &tx, account.id).await?);
        session::end(&tx, ended, now).await?;
    }
    account.clone().into_active_model().reset_all().update(&*tx).await?;
    publish_change(identity, &tx, &account, ServiceAccountChange::SecretRotated, by).await?;
    tx.commit().await?;
    identity.mark_ended(ended.as_slice()).await;
    Ok(account)
}

/// Deletes a locked account, and commits. Its tokens end with it.
pub(crate) async fn commit_deletion(
    identity: &Identity,
    tx: Transaction,
    account: &service_account::Model,
    by: &Caller,
) -> Result<(), Error> {
    service_account::Entity::delete_by_id(account.id).exec(&*tx).await?;
    db::resource_keys::release(&tx, account.id).await?;
    if let Some(ended) = account.session_id {
        session::end(&tx, ended, identity.clock.now()).await?;
    }
    publish_change(identity, &tx, account, ServiceAccountChange::Deleted, by).await?;
    tx.commit().await?;
    identity.mark_ended(account.session_id.as_slice()).await;
    Ok(())
}

/// Begins a session for the tokens of an account.
pub(crate) async fn begin_session(
    identity: &Identity,
    tx: &Transaction,
    account: Uuid,
) -> Result<Uuid, DbErr> {
    let session = session::of_service(identity.clock.new_id(), account, identity.clock.now());
    let id = session.id;
    session::Entity::insert(session.into_active_model()).exec_without_returning(&**tx).await?;
    Ok(id)
}

/// Tells other services that an account was changed, and by whom.
///
/// Event: `identity.service_account.changed.v1`.
pub(crate) async fn publish_change(
    identity: &Identity,
    tx: &Transaction,
    account: &service_account::Model,
    change: ServiceAccountChange,
    by: &Caller,
) -> Result<(), DbErr> {
    publish_event(identity, tx, account.id, &change_event(account, change, by)).await
}

/// Refuses a scope that an account gains while the last release still runs.
async fn require_upgrade_for(tx: &Transaction, added_scopes: &[String]) -> Result<(), Error> {
    let appoints = added_scopes.iter().any(|scope| scope == kernel::APPOINT_SCOPE);
    if appoints && is_blocked(tx, Feature::Appointing).await? {
        return Err(Error::UpgradeInProgress);
    }
    Ok(())
}

fn change_event(
    account: &service_account::Model,
    change: ServiceAccountChange,
    by: &Caller,
) -> ServiceAccountChanged {
    ServiceAccountChanged {
        service_account_id: account.id.to_string(),
        change: change.into(),
        actor_id: by.subject.to_string(),
        organisation_id: account.organisation_id.map(|id| id.to_string()).unwrap_or_default(),
        ..Default::default()
    }
}

async fn publish_event(
    identity: &Identity,
    tx: &Transaction,
    account: Uuid,
    event: &ServiceAccountChanged,
) -> Result<(), DbErr> {
    let key = api::events::SERVICE_ACCOUNT_CHANGED;
    service::publish(tx, &identity.clock, [Event::required(key, account, event)]).await
}

#[cfg(test)]
mod tests;
