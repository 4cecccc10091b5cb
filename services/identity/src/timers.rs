//! The list of the service's timers.

use std::time::Duration;

use db::DbErr;
use futures::TryFutureExt as _;
use service::Timer;

use crate::{
    Identity,
    accounts::{email_changes, users},
    authentication::{
        authenticators::totp,
        factors, passwords, sessions,
        sign_in::{self, remembered_browsers},
        sign_in_history,
    },
    clients::{openid, service_accounts},
    consumers::lost_access,
    entity::{self, client_session, device_login, session, ticket},
    error::Error,
    sso_and_scim::{directories, domain_proofs, scim_provisioning, social_providers},
};

pub(crate) fn all(identity: &Identity) -> Vec<Timer> {
    let measure = |name, work| Timer::measurement(name, identity.clone(), work);
    let hourly = |name, work| Timer::hourly(name, identity.clone(), work);
    let prune = |name, work| Timer::prune(name, &identity.database, &identity.clock, work);
    vec![
        sessions::ended_token_denylist::timer(identity.clone()),
        email_changes::end_due_disputes::timer(identity.clone()),
        email_changes::replace_due::timer(identity.clone()),
        factors::reset_due::timer(identity.clone()),
        directories::health::timer(identity.clone()).tolerating_skew(),
        service_accounts::issuers::timer(identity.clone()),
        directories::index::timer(identity.database.clone()),
        directories::saml_provider::rollover::timer(identity.clone()),
        domain_proofs::daily_check::timer(identity.clone()),
        directories::removed_domains::timer(identity.clone()),
        social_providers::unlink_notices::timer(identity.clone()),
        sign_in_history::flush::timer(identity.clone()).tolerating_skew(),
        users::reindex::timer(identity.database.clone()),
        measure("identity.mfa-metrics", |it| Box::pin(sign_in::metrics::measure(it))),
        measure("identity.password-metrics", |it| {
            Box::pin(passwords::metrics::measure(&it.database))
        }),
        passwords::refusal_time::timer(identity.clone()),
        prune("identity.tickets-prune", |it, now| Box::pin(ticket::prune(it, now))),
        scim_provisioning::fill_name_parts::timer(identity.clone()),
        scim_provisioning::waiting_users::timer(identity.clone()),
        prune("identity.conflicts-prune", |it, now| {
            Box::pin(entity::directory_conflict::prune(it, now))
        }),
        prune("identity.scim-names-prune", |it, now| {
            Box::pin(entity::scim_request::prune_names(it, now))
        }),
        prune("identity.device-logins-prune", |it, now| Box::pin(device_login::prune(it, now))),
        prune("identity.browsers-prune", |it, now| Box::pin(remembered_browsers::prune(it, now))),
        hourly("identity.sign-ins-prune", |it| {
            Box::pin(entity::sign_in::prune(&it.database, it.clock.now(), it.sign_in_retention))
        }),
        hourly("identity.sessions-prune", |it| Box::pin(prune_sessions(it))),
        prune("identity.client-sessions-prune", |it, now| Box::pin(client_session::prune(it, now))),
        users::removal::unused_accounts::timer(identity.clone()),
        Timer::measurement("identity.erasures-check", identity.clone(), |it| {
            Box::pin(users::removal::erasure_queue::require_none_overdue(
                &it.database,
                it.clock.now(),
            ))
        }),
        Timer::polling("identity.access-check", identity.clone(), |it| {
            Box::pin(lost_access::advance(it))
        })
        .every(Duration::from_secs(2)),
        hourly("identity.key-rotation", |it| {
            Box::pin(openid::keys::rotate(it).map_err(Error::into_db_error))
        }),
        hourly("identity.directories-reencrypt", |it| {
            Box::pin(directories::secrets::reencrypt(it).map_err(Error::into_db_error))
        }),
        hourly("identity.totp-reencrypt", |it| {
            Box::pin(totp::reencrypt(it).map_err(Error::into_db_error))
        }),
    ]
}

/// Both steps share a timer: a session that is deleted before it is ended would send no logout to its applications.
async fn prune_sessions(identity: &Identity) -> Result<(), DbErr> {
    let now = identity.clock.now();
    identity.end_expired_sessions(now).await?;
    session::prune(&identity.database, now).await
}
