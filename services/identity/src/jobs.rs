//! Background work: periodic jobs, and the timers that finish due changes.

use std::sync::Arc;

use db::DbErr;
use service::{PeriodicJob, Timer};

use crate::{
    Identity, authenticators::totp, directories, email_changes, entity, factors, openid, sessions,
    sign_in_history, users,
};

pub(crate) fn periodic(identity: &Identity) -> Vec<PeriodicJob> {
    vec![job(identity, prune_expired), job(identity, dispose_unused), job(identity, rotate_keys)]
}

pub(crate) fn timers(identity: &Identity) -> Vec<Timer> {
    vec![
        sessions::ended::timer(identity.clone()),
        email_changes::end_due_disputes::timer(identity.clone()),
        email_changes::replace_due::timer(identity.clone()),
        factors::reset_due::timer(identity.clone()),
        directories::health::timer(identity.clone()),
        sign_in_history::flush::timer(identity.clone()),
        users::reindex::timer(identity.database.clone()),
    ]
}

fn job<F>(identity: &Identity, run: fn(Identity) -> F) -> PeriodicJob
where
    F: Future<Output = Result<(), DbErr>> + Send + 'static,
{
    let identity = identity.clone();
    Arc::new(move || Box::pin(run(identity.clone())))
}

/// Deletes expired tickets, device logins, remembered browsers, sign-ins, idempotency keys and sessions.
async fn prune_expired(identity: Identity) -> Result<(), DbErr> {
    let database = &identity.database;
    let now = identity.clock.now();
    entity::ticket::prune(database, now).await?;
    entity::device_login::prune(database, now).await?;
    entity::remembered_browser::prune(database, now).await?;
    entity::sign_in::prune(database, now, identity.sign_in_retention).await?;
    db::idempotency::prune(database, now - db::idempotency::KEY_RETENTION).await?;
    identity.end_expired_sessions(now).await?;
    entity::session::prune(database, now).await?;
    entity::client_session::prune(database, now).await
}

/// Removes the accounts that were never used.
async fn dispose_unused(identity: Identity) -> Result<(), DbErr> {
    let disposed = users::disposal::run(&identity, false).await;
    disposed.map(drop).map_err(|error| error.into_job_error("unused accounts stay"))
}

/// Rotates the keys that sign ID tokens, and re-encrypts secrets after a change of the secret key.
async fn rotate_keys(identity: Identity) -> Result<(), DbErr> {
    let rotated = openid::keys::rotate(&identity).await;
    rotated.map_err(|error| error.into_job_error("the keys of ID tokens stay"))?;
    let renewed = directories::secrets::reencrypt(&identity).await;
    renewed.map_err(|error| error.into_job_error("directories need the earlier secret key"))?;
    let renewed = totp::reencrypt(&identity).await;
    renewed.map_err(|error| error.into_job_error("authenticator apps need the earlier secret key"))
}
