//! The identity service: users and how they sign in, and service accounts.
//!
//! The areas are declared below, lowest first. Each uses only those before it, and `tests/architecture/src/layers.rs`
//! has the order within an area.

// Rules without I/O, such as the next MFA step.
mod domain;
// The tables.
mod entity;
// The table of refusals.
mod error;
// The schema, and data of earlier formats.
mod migration;
// What every use case works with.
mod state;

// What the use cases of all areas share.
mod foundation {
    // The keys of access tokens, and the encryption of stored secrets.
    pub(crate) mod keys;
    // The device and network of a call.
    pub(crate) mod device;
    // All rate limits, and their backoff.
    pub(crate) mod rate_limits;
    // Who may manage accounts.
    pub(crate) mod permissions;
    // The platform's name and an application's URL.
    pub(crate) mod appearance;
    // Recognises retries by their `request_id`.
    pub(crate) mod idempotency;
    // Events about users, and requests for emails.
    pub(crate) mod events;
    // Stores addresses, and keeps them unique.
    pub(crate) mod email_addresses;
    // Events about directories.
    pub(crate) mod directory_changes;
    // Emailed links and one-time codes.
    pub(crate) mod links;
    // Who manages a directory.
    pub(crate) mod directory_managers;
    // How an account stands to the root of a directory.
    pub(crate) mod standings;
    // Account matching: what binds an account to a person of a directory.
    pub(crate) mod bindings;
    // Refused secrets, sign-outs and reset requests, for a SIEM.
    pub(crate) mod security_log;
}

// How a person proves who they are, and the sessions that follow.
mod authentication {
    // Tokens and sign-out.
    pub(crate) mod sessions;
    // The record of sign-ins and failures.
    pub(crate) mod sign_in_history;
    // Hashing and the login lockout.
    pub(crate) mod passwords;
    // TOTP, passkeys and recovery codes.
    pub(crate) mod authenticators;
    // Sign-in, refresh, the MFA challenge and step-up.
    pub(crate) mod sign_in;
    // A person lists and removes their factors; MFA reset.
    pub(crate) mod factors;
    // `usher login`, approved in a browser.
    pub(crate) mod device_logins;
}

// The life of an account.
mod accounts {
    // Accounts, from the invitation to their erasure.
    pub(crate) mod users;
    // Changes of address, and disputes about them.
    pub(crate) mod email_changes;
    // Password reset and account recovery.
    pub(crate) mod password_resets;
    // Codes and links for people without an account.
    pub(crate) mod verifications;
    // The platform owner, created at the first start.
    pub(crate) mod owner;
}

// Applications and services that get tokens.
mod clients {
    // Callers that are not people.
    pub(crate) mod service_accounts;
    // The service accounts that a root's owners make.
    pub(crate) mod api_credentials;
    // The OpenID Connect provider.
    pub(crate) mod openid;
    // Self-registration.
    pub(crate) mod sign_up;
}

// People who come from a directory.
mod sso_and_scim {
    // The users and groups that directories send with SCIM.
    pub(crate) mod scim_provisioning;
    // The DNS records with which a root proves its domains.
    pub(crate) mod domain_proofs;
    // What follows an SSO sign-in: a waiting SCIM user, and joining an organisation.
    pub(crate) mod arrival;
    // SSO and the LDAP search.
    pub(crate) mod directories;
    // Google, Microsoft and other providers of people's own accounts.
    pub(crate) mod social_providers;
    // Sign-in through a social provider.
    pub(crate) mod linked_identities;
    // People whose account is in doubt, and the decisions about them.
    pub(crate) mod directory_conflicts;
    // The domains whose mailboxes belong to an employer.
    pub(crate) mod work_domains;
}

// Keeps stored data right: copies, deletion, restore and transfer.
mod data_care {
    // The keys of `usher apply`.
    pub(crate) mod resource_keys;
    // The originals of the organisation service's copies.
    pub(crate) mod copies;
    // Deletes the data of a deleted root.
    pub(crate) mod purge;
    // Repeats the changes that a restore has undone.
    pub(crate) mod replay;
    // `usher users import` and `export`.
    pub(crate) mod user_transfer;
    // Tells whether a secret key is that of an earlier release's data.
    pub(crate) mod sealed_sample;
    // Ends the sessions and links that a restore has revived.
    pub(crate) mod after_restore;
}

// Handlers of events.
mod consumers;
// The RPCs.
mod grpc;
// The list of all periodic work.
mod timers;

#[cfg(test)]
mod testing;

use std::sync::Arc;

pub use accounts::{owner::create::Owner, password_resets::recover::recover};
pub use authentication::{
    factors::{
        health::{MfaHealth, check_mfa},
        reset_at_once::reset_factors_at_once,
    },
    passwords::imported::{as_meteor, from_better_auth, try_password},
};
pub use clients::service_accounts::issuers::check_workload_issuers;
pub use data_care::{
    after_restore::after_restore,
    replay::Replay,
    sealed_sample::{opens_sample, sealed_sample},
    user_transfer::{exporter::Exporter, importer::Importer},
};
use db::migration::Migration;
use futures::future::BoxFuture;
pub use migration::TABLES;
use service::{Gauge, HttpClient, Infra, Module};
pub use sso_and_scim::{
    directories::check_all::check_all_directories,
    social_providers::check_all::check_all_social_providers,
};

use crate::state::{Identity, NAME};

/// Creates the service's tables, or brings them to the newest format.
pub async fn migrate(infra: &Infra) -> anyhow::Result<Migration> {
    Ok(infra.migrate(&TABLES).await?)
}

/// Builds the service.
///
/// The first start creates the platform owner. Every start creates or updates the accounts of the other
/// services, as the settings say.
pub fn build(infra: &Infra) -> BoxFuture<'_, anyhow::Result<(Module, Owner)>> {
    Box::pin(async move {
        let database = infra.tables(&TABLES).await?;
        let identity = Identity::open(infra, database.clone())?;
        clients::service_accounts::seed::seed(&identity, &infra.settings.service_secrets).await?;
        let owner = accounts::owner::create::create(&identity, &infra.settings).await?;
        data_care::user_transfer::key::prepare(infra, &database).await?;
        entity::directory::end_drafts_in_use(&database).await?;
        identity.scim_requests.begin_all(database.read()).await?;
        // Releases up to 0.3.0 kept no event log. Only a full sync finds the events that their data has missed.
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
            consumers::application_logout::consumer(
                identity.clone(),
                HttpClient::new(&infra.settings),
            ),
        ];
        let signing = identity.clone();
        module.own_auth = Some(Arc::new(move || signing.own_auth("").ok()));
        module.has_ended =
            Some(authentication::sessions::ended_token_denylist::check(database.clone()));
        module.grpc = Some(grpc::routes(identity, infra.settings.message_bytes));
        module.public = grpc::PUBLIC;
        module.database = Some(database);
        Ok((module, owner))
    })
}
