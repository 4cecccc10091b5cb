//! The organisation service: where people belong and what they may do.
//!
//! Each module uses only those before it:
//!
//! - `domain`: types and rules without I/O, such as sets of permissions.
//! - `entity`, `error`, `migration`, `rate_limits`: tables and queries, error reasons, the schema, the rate limits.
//! - `grants`: the grant ceiling, and the only code that writes rights.
//! - `writers`: the only code that writes invitations, organisations, roles and applications.
//! - `state`: what every use case works with.
//! - `reindex`: search words and sort keys for the rows of earlier releases.
//! - `call`, `audit`, `change`: the caller, the audit log, and the transaction of a use case.
//! - `facts`: the past that rules depend on, such as a withdrawn right.
//! - `resource_keys`: the keys of `usher apply`.
//! - `feed`: the change feed, for services that keep a copy.
//! - `application_lookup`, `webhooks`: who may see an application, and the requests that it gets.
//! - `mail_queue`: the emails about invitations that wait for their turn.
//! - `retention`: prunes old invitations, access requests, access reviews and audit records.
//! - `approvals`: opens and settles access requests, and finds their approvers.
//! - `consequences`: all that follows from a change of rights, and the order of locks.
//! - `people`: copies of the identity service's accounts.
//! - `offers`: the steps that invitations, access requests and direct additions share.
//! - `permissions`: permission checks (RBAC).
//! - `access_requests`: members ask for roles and applications, and approvers decide.
//! - `applications`: OpenID Connect clients, their settings and secrets.
//! - `roles`: named sets of permissions.
//! - `groups`: the groups that directories send with SCIM, and the reconciler of their members' roles.
//! - `copies`: keeps the copies of accounts and directories in sync, after events and by a full sync.
//! - `group_mappings`: which roles a group gives.
//! - `memberships`: the members of organisations.
//! - `access_reviews`: administrators confirm or remove their members.
//! - `invitations`, `invitation_imports`: Usher's main job, for one person or for a whole file.
//! - `own_data`: the parts of a person's download that no list gives them.
//! - `member_list`: members and invited people in one list.
//! - `application_access`: the roles of members and invitees in applications.
//! - `diagnoses`: why a person cannot get in.
//! - `organisations`: the tree, its policies and branding.
//! - `onboarding`: a service account creates a root, and invites its first owner.
//! - `root_deletions`: deletes an archived root in all services.
//! - `replay`: repeats the changes that a restore has undone.
//! - `user_transfer`: `usher users import` and `export`.
//! - `after_restore`: the service's part of `usher after-restore`.
//! - `consumers`, `timers`, `grpc`: the entry points for events, periodic work and RPCs.
//!
//! A use case takes a `Call`. It writes in a `Change`: one transaction with its events, its records in the
//! audit log, and the answer that a retry of the call gets.
//!
//! One query decides all rights (`entity::membership::rights`): which roles does a subject hold at an
//! organisation or above it? A closure table stores the ancestors of each organisation. The query therefore
//! probes two indexes for each of at most nine nodes, at every depth and for any number of memberships.

// A change of rights without its consequences must not compile.
#![deny(unused_must_use)]

mod access_requests;
mod access_reviews;
mod after_restore;
mod application_access;
mod application_lookup;
mod applications;
mod approvals;
pub mod audit;
mod call;
mod change;
mod consequences;
mod consumers;
mod copies;
mod diagnoses;
mod domain;
mod entity;
mod error;
mod facts;
mod feed;
mod grants;
mod group_mappings;
mod groups;
mod grpc;
mod invitation_imports;
mod invitations;
mod mail_queue;
mod member_list;
mod memberships;
mod migration;
mod offers;
mod onboarding;
mod organisations;
mod own_data;
mod people;
mod permissions;
mod rate_limits;
mod reindex;
pub mod replay;
mod resource_keys;
mod retention;
mod roles;
mod root_deletions;
mod state;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;
mod timers;
mod user_transfer;
mod webhooks;
mod writers;

use std::sync::{
    Arc,
    atomic::{AtomicBool, Ordering},
};

use db::{Database, migration::Migration};
use kernel::Clock;
use service::{Check, Infra, Module};

use crate::{
    entity::membership,
    state::{NAME, Organisations},
};

pub use after_restore::AfterRestore;
pub use migration::TABLES;
pub use organisations::logo_file::parse as parse_logo;
pub use user_transfer::{exporter::Exporter, importer::Importer};
pub use webhooks::health::{FailingWebhook, failing_webhooks};

/// Creates the tables, or brings them to the newest format.
pub async fn migrate(infra: &Infra) -> anyhow::Result<Migration> {
    let migration = infra.migrate(&TABLES).await?;
    let database = infra.database(NAME).await?;
    migration::insert_initial_rows(&database, infra.clock.now()).await?;
    database.close().await;
    Ok(migration)
}

/// Builds the service.
pub async fn build(infra: &Infra) -> anyhow::Result<Module> {
    let organisations = Organisations::new(infra, infra.tables(&TABLES).await?)?;
    copies::full_sync::schedule_after_start(&organisations).await?;
    Ok(module(infra, organisations))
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
        webhooks::invitation_callback::consumer(organisations.clone()),
        webhooks::access_callback::consumer(organisations.clone()),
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
