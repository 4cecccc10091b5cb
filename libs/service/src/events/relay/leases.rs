//! The leases under which a relay works on events.
//!
//! Several relays may share an outbox, so a lease is short, and ends by itself when its holder dies. On the in-process
//! bus, a publish lasts until the consumer has finished, and the holder renews its lease meanwhile.

use std::{
    collections::HashSet,
    sync::{Arc, MutexGuard, PoisonError},
    time::Duration,
};

use bus::Bus;
use db::{Database, DbErr, outbox};
use kernel::{Time, Uuid};

use super::{POLL_INTERVAL, Relay, bounded};
use crate::{Infra, Timer};

/// The time for which a claimed event is reserved for one relay. It is longer than a publish to a broker may take.
pub(super) const LEASE: kernel::Duration = kernel::Duration::seconds(60);
/// The wait that only a wrong clock explains. It exceeds a lease and the tolerated skew of two processes together.
const POSTDATED_AFTER: kernel::Duration = kernel::Duration::minutes(15);

pub(super) fn lease() -> kernel::Duration {
    LEASE / i32::from(fault::haste())
}

/// The events that consumers in this process are handling.
#[derive(Default)]
pub(crate) struct Leases {
    held: HashSet<Uuid>,
    renewed_at: Time,
}

/// Keeps the leases of claimed events alive until it is dropped.
pub(super) struct Hold {
    relay: Arc<Relay>,
    ids: Vec<Uuid>,
}

impl Drop for Hold {
    fn drop(&mut self) {
        self.relay.leases().held.retain(|id| !self.ids.contains(id));
    }
}

impl Relay {
    /// Releases all leases on SQLite. It has only one process, so their holder has ended.
    pub(super) async fn release_old_leases(&self) {
        let release = outbox::release(&self.database, self.clock.now());
        if !self.database.may_be_shared()
            && let Err(error) = bounded(release).await
        {
            tracing::warn!(service = self.service, %error, "old leases stay until they expire");
        }
    }

    /// Claims the events that are due, except those that this relay still holds.
    ///
    /// Their leases may have ended while the database was away, so they are renewed first. If another relay has
    /// taken such an event meanwhile, the claim may take it back, but does not return it.
    pub(super) async fn claim(&self) -> Result<outbox::Claim, DbErr> {
        let now = self.clock.now();
        self.renew_leases(now).await?;
        let mut claim = bounded(outbox::claim(&self.database, now, lease(), self.window())).await?;
        let leases = self.leases();
        claim.rows.retain(|row| !leases.held.contains(&row.id));
        Ok(claim)
    }

    /// Holds claimed events. A broker answers within one lease, so its events need no renewal.
    pub(super) fn hold(self: &Arc<Self>, rows: &[outbox::Model]) -> Hold {
        let ids = match self.bus {
            Bus::Memory(_) => rows.iter().map(|row| row.id).collect(),
            Bus::RabbitMq(_) => Vec::new(),
        };
        self.leases().held.extend(&ids);
        Hold { relay: self.clone(), ids }
    }

    /// Renews the leases also while the relay claims nothing: it is busy, or it stops. Never returns.
    pub(super) async fn keep_leases(self: Arc<Self>) {
        loop {
            tokio::time::sleep(POLL_INTERVAL).await;
            if let Err(error) = self.renew_leases(self.clock.now()).await {
                tracing::warn!(service = self.service, %error, "leases were not renewed");
            }
        }
    }

    /// Renews the leases, if a quarter of their time has passed since the last renewal.
    async fn renew_leases(&self, now: Time) -> Result<(), DbErr> {
        if (now - self.leases().renewed_at).abs() < lease() / 4 {
            return Ok(());
        }
        let held = Vec::from_iter(self.leases().held.iter().copied());
        if !held.is_empty() {
            bounded(outbox::renew(&self.database, &held, now + lease())).await?;
        }
        self.leases().renewed_at = now;
        Ok(())
    }

    fn leases(&self) -> MutexGuard<'_, Leases> {
        self.leases.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns the timer that releases the events that no running process would retry soon.
///
/// With a broker, no lease or backoff is longer than a minute. So a later event is from a process whose clock was
/// ahead. The in-process bus has long backoffs, and so gets no such timer.
pub(crate) fn postdated_events(service: &str, infra: &Infra, database: &Database) -> Option<Timer> {
    let Bus::RabbitMq(_) = infra.bus else { return None };
    let name = format!("{service}.postdated-events");
    let state = (database.clone(), infra.clock.clone());
    let timer = Timer::polling(&name, state, |(database, clock)| {
        let release = outbox::release_postdated(database, clock.now(), POSTDATED_AFTER);
        Box::pin(async move { release.await.map(|()| false) })
    });
    Some(timer.every(Duration::from_secs(20)))
}
