//! The identity service: users and how they sign in, and service accounts.
//!
//! Each module uses only those before it:
//!
//! - `domain`: rules without I/O, such as the next MFA step.
//! - `error`: the table of refusals.
//! - `entity`: the tables.
//! - `migration`: the schema, and data of earlier formats.
//! - `state`: what every use case works with.
//! - `keys`: the keys of access tokens, and the encryption of stored secrets.
//! - `device`: the device and network of a call.
//! - `rate_limits`: all rate limits, and their backoff.
//! - `permissions`: who may manage accounts.
//! - `idempotency`: recognises retries by their `request_id`.
//! - `events`: events about users, and requests for emails.
//! - `email_addresses`: stores addresses, and keeps them unique.
//! - `links`: emailed links and one-time codes.
//! - `sessions`: tokens and sign-out.
//! - `sign_in_history`: the record of sign-ins and failures.
//! - `passwords`: hashing and the login lockout.
//! - `authenticators`: TOTP, passkeys and recovery codes.
//! - `sign_in`: sign-in, refresh, the MFA challenge and step-up.
//! - `factors`: a person lists and removes their factors; MFA reset.
//! - `users`: accounts, from the invitation to their erasure.
//! - `email_changes`: changes of address, and disputes about them.
//! - `password_resets`: password reset and account recovery.
//! - `verifications`: codes and links for people without an account.
//! - `service_accounts`: callers that are not people.
//! - `device_logins`: `usher login`, approved in a browser.
//! - `openid`: the OpenID Connect provider.
//! - `sign_up`: self-registration.
//! - `matching`: the accounts that may be those of a directory's person.
//! - `directories`: SSO and the LDAP search.
//! - `scim_provisioning`: the users and groups that directories send with SCIM.
//! - `directory_conflicts`: people whose account is in doubt, and the decisions about them.
//! - `resource_keys`: the keys of `usher apply`.
//! - `copies`: the originals of the organisation service's copies.
//! - `purge`: deletes the data of a deleted root.
//! - `replay`: repeats the changes that a restore has undone.
//! - `user_transfer`: `usher users import` and `export`.
//! - `after_restore`: ends the sessions and links that a restore has revived.
//! - `owner`: the platform owner, created at the first start.
//! - `consumers`: handlers of events.
//! - `timers`: the list of all periodic work.
//! - `grpc`: the RPCs.

mod after_restore;
mod appearance;
mod authenticators;
mod consumers;
mod copies;
mod device;
mod device_logins;
mod directories;
mod directory_conflicts;
mod domain;
mod email_addresses;
mod email_changes;
mod entity;
mod error;
mod events;
mod factors;
mod grpc;
mod idempotency;
mod keys;
mod links;
mod matching;
mod migration;
mod openid;
mod owner;
mod password_resets;
mod passwords;
mod permissions;
mod purge;
mod rate_limits;
mod replay;
mod resource_keys;
mod scim_provisioning;
mod service_accounts;
mod sessions;
mod sign_in;
mod sign_in_history;
mod sign_up;
mod state;
mod timers;
mod user_transfer;
mod users;
mod verifications;

#[cfg(test)]
mod testing;

pub use after_restore::after_restore;
pub use directories::check_all::check_all_directories;
pub use factors::check::{MfaHealth, check_mfa};
pub use factors::reset_at_once::reset_factors_at_once;
pub use migration::TABLES;
pub use owner::create::Owner;
pub use password_resets::recover::recover;
pub use passwords::imported::{as_meteor, try_password};
pub use replay::Replay;
pub use service_accounts::issuers::check_workload_issuers;
pub use user_transfer::{exporter::Exporter, importer::Importer};

use std::sync::Arc;

use db::migration::Migration;
use service::{Gauge, HttpClient, Infra, Module};

use crate::state::{Identity, NAME};

/// Creates the service's tables, or brings them to the newest format.
pub async fn migrate(infra: &Infra) -> anyhow::Result<Migration> {
    Ok(infra.migrate(&TABLES).await?)
}

/// Builds the service.
///
/// The first start creates the platform owner. Every start creates or updates the accounts of the other
/// services, as the settings say.
pub async fn build(infra: &Infra) -> anyhow::Result<(Module, Owner)> {
    let database = infra.tables(&TABLES).await?;
    let identity = Identity::open(infra, database.clone())?;
    service_accounts::seed::seed(&identity, &infra.settings.service_secrets).await?;
    let owner = owner::create::create(&identity, &infra.settings).await?;
    user_transfer::key::prepare(infra, &database).await?;
    entity::directory::end_drafts_in_use(&database).await?;
    identity.scim_requests.begin_all(database.read()).await?;
    // A release without the event log may have run since the last start.
    db::full_sync::request(database.write()).await?;
    let hashing = identity.hashing.clone();
    Gauge::read(
        "usher_passwords_waiting",
        "Passwords that are being hashed or wait for it",
        move || hashing.waiting() as f64,
    );
    let mut module = Module::new(NAME);
    module.timers = timers::all(&identity);
    module.consumers = vec![
        consumers::consumer(identity.clone()),
        consumers::lost_access::consumer(identity.clone()).with_catch_up(|_| true),
        consumers::application_logout::consumer(identity.clone(), HttpClient::new(&infra.settings)),
    ];
    let signing = identity.clone();
    module.own_auth = Some(Arc::new(move || signing.own_auth("").ok()));
    module.has_ended = Some(sessions::ended::check(database.clone()));
    module.grpc = Some(grpc::routes(identity, infra.settings.message_bytes));
    module.public = grpc::PUBLIC;
    module.database = Some(database);
    Ok((module, owner))
}
