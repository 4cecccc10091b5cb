//! Keycloak sync: provisions a user in a Keycloak realm for each person with access to one application.
//!
//! - [`webhook`]: receives the application's access webhook.
//! - [`signature`]: verifies that a webhook comes from Usher.
//! - [`desired`]: the users that Keycloak should have, as Usher describes them.
//! - [`realm`]: the Admin API of Keycloak.
//! - [`plan`]: decides which changes a user needs.
//! - [`reconcile`]: makes those changes for one person.
//! - [`full_sync`]: reconciles everybody.
//! - [`health`]: the service is ready only while it can read the realm and the application.
//!
//! It has no tables and no queue. It acknowledges a webhook only when Keycloak has the change, so Usher retries
//! the webhooks that have failed.

mod desired;
mod full_sync;
mod health;
mod plan;
mod realm;
mod reconcile;
mod signature;
mod webhook;

use std::sync::Arc;

use kernel::Clock;
use service::{Infra, Module};

use crate::{desired::Usher, full_sync::FullSyncs, realm::Realm, signature::Secret};

pub use realm::Outage;

const NAME: &str = "keycloak";

/// The parts of the service.
struct Service {
    usher: Usher,
    realm: Realm,
    full_syncs: FullSyncs,
    secret: Secret,
    clock: Clock,
}

impl Service {
    fn new(infra: &Infra) -> anyhow::Result<Self> {
        let settings = &infra.settings;
        Ok(Self {
            usher: Usher { peers: infra.peers(NAME)?, application: settings.keycloak_application },
            realm: Realm::new(settings.clone(), infra.clock.clone()),
            full_syncs: FullSyncs::default(),
            secret: Secret::parse(&settings.keycloak_callback_secret)?,
            clock: infra.clock.clone(),
        })
    }
}

/// Reads from Keycloak and from Usher as the service does, and changes nothing.
pub async fn check(infra: &Infra) -> anyhow::Result<()> {
    health::check(&Service::new(infra)?).await
}

/// Builds the service, and starts the first full sync.
pub fn build(infra: &Infra) -> anyhow::Result<Module> {
    let service = Arc::new(Service::new(infra)?);
    // A full sync can be interrupted at any point, so it just ends with the process.
    tokio::spawn(full_sync::run(service.clone()));
    let (timer, check) = health::probe(service.clone());
    Ok(Module {
        http: Some(webhook::routes(service)),
        timers: vec![timer],
        ready: vec![check],
        ..Module::new(NAME)
    })
}
