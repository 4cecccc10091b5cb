//! Keycloak sync: provisions a user in a Keycloak realm for each person with access to one application.
//!
//! - [`webhook`]: receives the application's access webhook.
//! - [`desired`]: the users that Keycloak should have, as Usher describes them.
//! - [`realm`]: the Admin API of Keycloak.
//! - [`plan`]: decides which changes a user needs.
//! - [`reconcile`]: makes those changes for one person.
//! - [`full_sync`]: reconciles everybody.
//! - [`health`]: the service is ready only while it can read the realm and the application.
//! - [`doctor`]: the checks of `usher doctor keycloak`.
//!
//! It has no tables and no queue. It acknowledges a webhook only when Keycloak has the change, so Usher retries
//! the webhooks that have failed.

mod desired;
mod doctor;
mod full_sync;
mod health;
mod plan;
mod realm;
mod reconcile;
mod webhook;

use std::sync::Arc;

use futures::future::BoxFuture;
use kernel::Clock;
use secrecy::ExposeSecret as _;
use service::{Infra, Module};
use usher_client::WebhookSecret;

use crate::{desired::Usher, full_sync::FullSyncs, health::WriteCheck, realm::Realm};

pub use desired::ApplicationError;
pub use doctor::{DryRun, RealmReport, check};
pub use realm::Outage;

const NAME: &str = "keycloak";

/// The parts of the service.
struct Service {
    usher: Usher,
    realm: Realm,
    full_syncs: FullSyncs,
    write_check: WriteCheck,
    secret: WebhookSecret,
    clock: Clock,
}

impl Service {
    fn new(infra: &Infra) -> anyhow::Result<Self> {
        let settings = &infra.settings;
        Ok(Self {
            usher: Usher {
                peers: infra.peers(NAME)?,
                application: settings.keycloak_application,
                is_of_platform: Default::default(),
            },
            realm: Realm::new(settings.clone(), infra.clock.clone()),
            full_syncs: FullSyncs::default(),
            write_check: WriteCheck::default(),
            secret: WebhookSecret::parse(settings.keycloak_callback_secret.expose_secret())
                .map_err(|error| anyhow::anyhow!("USHER_KEYCLOAK_CALLBACK_SECRET: {error}"))?,
            clock: infra.clock.clone(),
        })
    }
}

/// Builds the service, and starts the first full sync.
///
/// Errors: an [`ApplicationError`]. The startup checks and the readiness check report other refusals by Usher.
pub fn build(infra: &Infra) -> BoxFuture<'_, anyhow::Result<Module>> {
    Box::pin(async move {
        let service = Arc::new(Service::new(infra)?);
        if let Err(error) = service.usher.check().await
            && error.is::<ApplicationError>()
        {
            return Err(error);
        }
        // A full sync can be interrupted at any point, so it just ends with the process.
        tokio::spawn(full_sync::run(service.clone()));
        let (timer, check) = health::probe(service.clone());
        Ok(Module {
            http: Some(webhook::routes(service)),
            timers: vec![timer],
            ready: vec![check],
            ..Module::new(NAME)
        })
    })
}
