//! The organisation service: where people belong and what they may do.
//!
//! The areas are declared below, lowest first. Each uses only those before it, and `tests/architecture/src/layers.rs`
//! has the order within an area.
//!
//! A use case takes a `Call`. It writes in a `Change`: one transaction with its events, its records in the
//! audit log, and the answer that a retry of the call gets.
//!
//! One query decides all rights (`entity::membership::rights`): which roles does a subject hold at an
//! organisation or above it? A closure table stores the ancestors of each organisation. The query therefore
//! probes two indexes for each of at most nine nodes, at every depth and for any number of memberships.

// A change of rights without its consequences must not compile.
#![deny(unused_must_use)]

// Types and rules without I/O, such as sets of permissions.
mod domain;
// The tables and their queries.
mod entity;
// The table of refusals.
mod error;
// The schema, and data of earlier formats.
mod migration;
// All rate limits.
mod rate_limits;
// What every use case works with.
mod state;

// What every use case is made of: its caller, its transaction and audit records, and the only writers.
mod foundation {
    // The grant ceiling, and the only code that writes rights.
    pub(crate) mod grants;
    // The only code that writes invitations, organisations, roles and applications.
    pub(crate) mod writers;
    // The caller, and their rights.
    pub(crate) mod call;
    // The audit log.
    pub mod audit;
    // The transaction of a use case.
    pub(crate) mod change;
    // The past that rules depend on, such as a withdrawn right.
    pub(crate) mod facts;
    // The keys of `usher apply`.
    pub(crate) mod resource_keys;
    // Who may see an application.
    pub(crate) mod application_lookup;
}

// What leaves the service after a change.
mod outbound {
    // The change feed, for services that keep a copy.
    pub(crate) mod feed;
    // The requests that an application gets.
    pub(crate) mod webhooks;
    // The emails about invitations that wait for their turn.
    pub(crate) mod mail_queue;
}

// The rules that hold on every path that changes rights.
mod shared_rules {
    // Sets a member's roles in an application.
    pub(crate) mod access;
    // Opens and settles access requests, and finds their approvers.
    pub(crate) mod approvals;
    // All that follows from a change of rights, and the order of locks.
    pub(crate) mod consequences;
    // Copies of the identity service's accounts.
    pub(crate) mod people;
    // The steps that invitations, access requests and direct additions share.
    pub(crate) mod offers;
    // Whether an account belongs only to one root.
    pub(crate) mod exclusive_accounts;
    // Whether members can grant themselves access to an application.
    pub(crate) mod self_grant;
    // Who gives roles to an API credential where approval is required.
    pub(crate) mod credential_approval;
}

// The groups that directories send with SCIM, and the roles that they give.
mod directory_groups {
    // Who manages the groups and mappings of a directory.
    pub(crate) mod managers;
    // The groups that directories send with SCIM, and the reconciler of their members' roles.
    pub(crate) mod groups;
    // Which roles a group gives.
    pub(crate) mod group_mappings;
}

// Who belongs where, and what they may do.
mod members {
    // Permission checks (RBAC).
    pub(crate) mod permissions;
    // Named sets of permissions.
    pub(crate) mod roles;
    // The members of organisations.
    pub(crate) mod memberships;
}

// Access that is asked for, and access that is confirmed.
mod requests_and_reviews {
    // Members ask for roles and applications, and approvers decide.
    pub(crate) mod access_requests;
    // Administrators confirm or remove their members.
    pub(crate) mod access_reviews;
}

// Usher's main job, for one person or for a whole file.
mod invitations;

// OpenID Connect clients, their settings and secrets, and who has access to them.
mod applications;

// Answers about people that combine the areas above. They change nothing.
mod person_views {
    // The parts of a person's download that no list gives them.
    pub(crate) mod own_data;
    // Members and invited people in one list.
    pub(crate) mod member_list;
    // Why a person cannot get in.
    pub(crate) mod diagnoses;
    // Who counts towards a person's MFA reset.
    pub(crate) mod account_administrators;
    // Who of some people administers anything.
    pub(crate) mod administrators;
    // How accounts stand to a root that has its own directory.
    pub(crate) mod standings;
}

// The organisations themselves.
mod tree {
    // The tree, its policies and branding.
    pub(crate) mod organisations;
    // The platform suspends and resumes a root.
    pub(crate) mod suspension;
    // A service account creates a root, and invites its first owner.
    pub(crate) mod onboarding;
}

// Keeps stored data right: repairs, retention, deletion, restore and transfer.
mod data_care {
    // Search words and sort keys for the rows of earlier releases.
    pub(crate) mod reindex;
    // Prunes old invitations, access requests, access reviews and audit records.
    pub(crate) mod retention;
    // Keeps the copies of accounts and directories in sync, after events and by a full sync.
    pub(crate) mod copies;
    // Deletes an archived root in all services.
    pub(crate) mod root_deletions;
    // Repeats the changes that a restore has undone.
    pub mod replay;
    // `usher users import` and `export`.
    pub(crate) mod user_transfer;
    // The service's part of `usher after-restore`.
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
#[cfg(test)]
mod tests;

use std::sync::{
    Arc,
    atomic::{AtomicBool, Ordering},
};

pub use data_care::{
    after_restore::AfterRestore,
    replay,
    user_transfer::{exporter::Exporter, importer::Importer},
};
use db::{Database, migration::Migration};
pub use foundation::audit;
use futures::future::BoxFuture;
use kernel::Clock;
pub use migration::TABLES;
pub use outbound::webhooks::health::{FailingWebhook, failing_webhooks};
use service::{Check, Infra, Module};
pub use tree::organisations::logo_file::{
    MAX_FILE_BYTES as MAX_LOGO_FILE_BYTES, parse as parse_logo,
};

use crate::{
    entity::membership,
    state::{NAME, Organisations},
};

/// Creates the tables, or brings them to the newest format.
pub async fn migrate(infra: &Infra) -> anyhow::Result<Migration> {
    let migration = infra.migrate(&TABLES).await?;
    let database = infra.database(NAME).await?;
    migration::insert_initial_rows(&database, infra.clock.now()).await?;
    database.close().await;
    Ok(migration)
}

/// Builds the service.
pub fn build(infra: &Infra) -> BoxFuture<'_, anyhow::Result<Module>> {
    Box::pin(async move {
        let organisations = Organisations::new(infra, infra.tables(&TABLES).await?).await?;
        data_care::copies::full_sync::schedule_after_start(&organisations).await?;
        Ok(module(infra, organisations))
    })
}

fn module(infra: &Infra, organisations: Organisations) -> Module {
    let database = organisations.database.clone();
    let mut module = Module::new(NAME);
    module.consumers = vec![
        consumers::platform_owner_created::consumer(organisations.clone()).with_catch_up(|_| true),
        consumers::delivery_changed::consumer(organisations.clone()),
        consumers::delivery_held::consumer(organisations.clone()),
        consumers::mail_action_taken::consumer(organisations.clone()).with_catch_up(|_| true),
        consumers::remote_audit::consumer(organisations.clone()).with_catch_up(|_| true),
        consumers::user_changed::consumer(organisations.clone())
            .with_catch_up(consumers::user_changed::is_urgent),
        consumers::user_signed_in::consumer(organisations.clone()),
        outbound::webhooks::invitation_callback::consumer(organisations.clone()),
        outbound::webhooks::access_callback::consumer(organisations.clone()),
        outbound::webhooks::changes_callback::consumer(organisations.clone()),
    ];
    module.timers = timers::all(&organisations, &infra.bus);
    module.ready = vec![knows_the_platform_owner(database.clone(), infra.clock.clone())];
    module.drain = Some(organisations.drain.clone());
    module.grpc = Some(grpc::routes(organisations, infra.settings.message_bytes));
    module.public = grpc::PUBLIC;
    module.database = Some(database);
    module
}

/// Reports the service as ready once it knows the platform owner. Until then nobody can create anything.
fn knows_the_platform_owner(database: Database, clock: Clock) -> Check {
    let known = Arc::new(AtomicBool::new(false));
    Arc::new(move || {
        let (database, known, now) = (database.clone(), known.clone(), clock.now());
        Box::pin(async move {
            if known.load(Ordering::Relaxed) {
                return Ok(());
            }
            match membership::platform_has_owner(database.read(), now).await {
                Ok(true) => {
                    known.store(true, Ordering::Relaxed);
                    Ok(())
                }
                Ok(false) => {
                    Err("waiting for the platform owner from the identity service".to_owned())
                }
                Err(_) => Err("the database cannot be reached".to_owned()),
            }
        })
    })
}
