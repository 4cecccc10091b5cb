use std::{
    collections::VecDeque,
    panic::AssertUnwindSafe,
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

use anyhow::{anyhow, ensure};
use futures::{FutureExt as _, StreamExt as _, stream};
use service::TimerHealth;
use tokio::{
    sync::{Notify, watch},
    time::timeout,
};

use crate::{Service, realm::Conflict, reconcile::Reconciler};

/// The name in logs and in the status. The loop is no `Timer`: webhooks wake it, and its time grows with the realm.
const TIMER: &str = "keycloak.full-sync";
/// The time between full syncs that no webhook has requested.
const INTERVAL: Duration = Duration::from_secs(3600);
const RETRY_INTERVAL: Duration = Duration::from_secs(300);
pub(crate) const CONCURRENCY: usize = 4;
const REMEMBERED_WEBHOOKS: usize = 1000;

/// The full syncs, numbered from 1. They run one after the other.
///
/// One can take longer than Usher waits for a response. It then goes on, and the retried webhook finds it done.
#[derive(Default)]
pub(crate) struct FullSyncs {
    started: AtomicU64,
    last: watch::Sender<LastSync>,
    requested: Notify,
    /// The identifiers of recent webhooks, each with the number of the first full sync that began after it.
    webhooks: Mutex<VecDeque<(String, u64)>>,
}

/// The numbers of the last full sync that has ended, and of the last that has left no difference but conflicts.
#[derive(Clone, Copy, Default)]
struct LastSync {
    ended: u64,
    succeeded: u64,
}

impl FullSyncs {
    /// Waits for a full sync that has begun after the first attempt of a webhook. Fails if that one fails.
    pub(crate) async fn wait_for(&self, webhook: &str) -> anyhow::Result<()> {
        let needed = self.needed_by(webhook);
        let mut last = self.last.subscribe();
        let before = *last.borrow();
        if before.succeeded >= needed {
            return Ok(());
        }
        // A retried webhook waits for the full sync that is running for it.
        let started = self.started.load(Ordering::SeqCst);
        if started < needed || started == before.ended {
            self.requested.notify_one();
        }
        let now = *last.wait_for(|it| it.ended > before.ended && it.ended >= needed).await?;
        ensure!(now.succeeded >= needed, "the full sync is incomplete");
        Ok(())
    }

    fn end(&self, number: u64, has_succeeded: bool) {
        self.last.send_modify(|last| {
            last.ended = number;
            if has_succeeded {
                last.succeeded = number;
            }
        });
    }

    fn needed_by(&self, webhook: &str) -> u64 {
        let mut webhooks = self.webhooks.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, needed)) = webhooks.iter().find(|(id, _)| id == webhook) {
            return *needed;
        }
        let needed = self.started.load(Ordering::SeqCst) + 1;
        webhooks.push_front((webhook.to_owned(), needed));
        webhooks.truncate(REMEMBERED_WEBHOOKS);
        needed
    }
}

/// Runs a full sync at startup, then whenever a webhook requests one, and at least every hour.
pub(crate) async fn run(service: Arc<Service>) {
    let full_syncs = &service.full_syncs;
    let mut health = TimerHealth::new(TIMER);
    loop {
        let number = full_syncs.started.fetch_add(1, Ordering::SeqCst) + 1;
        let outcome = AssertUnwindSafe(sync_all(&service)).catch_unwind().await;
        let outcome = outcome.unwrap_or_else(|_| Err(anyhow!("the run panicked")));
        health.record(outcome.is_ok());
        full_syncs.end(number, outcome.is_ok());
        let interval = match outcome {
            Ok(0) => INTERVAL,
            Ok(_conflicts) => RETRY_INTERVAL,
            Err(error) => {
                tracing::warn!(
                    timer = TIMER,
                    error = format!("{error:#}"),
                    "the full sync with Keycloak is incomplete"
                );
                RETRY_INTERVAL
            }
        };
        let _ = timeout(interval, full_syncs.requested.notified()).await;
    }
}

/// Reconciles the people whom either side knows. A failure for one does not stop the others.
///
/// Returns the number of conflicts. They are no error, or one user would fail every webhook that needs a full sync.
async fn sync_all(service: &Service) -> anyhow::Result<usize> {
    let reconciler = &Reconciler::prepare(&service.realm).await?;
    let mut people = reconciler.people().await?;
    // Usher lists nobody while the application's organisation is archived, but it answers for each person.
    let listed = service.usher.people().await.map(|listed| people.extend(listed));
    let compared = people.len();
    let mut outcomes = stream::iter(people)
        .map(|person| async move { (person, reconciler.reconcile(&service.usher, person).await) })
        .buffer_unordered(CONCURRENCY);
    let mut changed = 0;
    let mut failed = 0;
    let mut conflicts = 0;
    while let Some((person, outcome)) = outcomes.next().await {
        match outcome {
            Ok(has_changed) => changed += usize::from(has_changed),
            Err(error) => {
                service.write_check.request();
                failed += 1;
                conflicts += usize::from(error.is::<Conflict>());
                tracing::warn!(user = %person, error = format!("{error:#}"), "a Keycloak user could not be reconciled");
            }
        }
    }
    tracing::info!(
        compared,
        changed,
        failed,
        conflicts,
        "the full sync with Keycloak has finished"
    );
    ensure!(failed == conflicts, "users that could not be reconciled: {failed}");
    listed.map(|()| conflicts)
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn a_retried_webhook_requests_another_full_sync_only_after_a_failure() {
        let full_syncs = FullSyncs::default();
        let asks = || {
            assert!(full_syncs.wait_for("call").now_or_never().is_none());
            full_syncs.requested.notified().now_or_never().is_some()
        };
        assert!(asks());
        full_syncs.started.store(1, Ordering::SeqCst);
        assert!(!asks());
        full_syncs.end(1, false);
        assert!(asks());
    }

    #[test]
    fn a_webhook_needs_a_full_sync_that_began_after_its_first_attempt() {
        let full_syncs = FullSyncs::default();
        let is_answered = |webhook| full_syncs.wait_for(webhook).now_or_never().is_some();
        full_syncs.started.store(1, Ordering::SeqCst);
        assert!(!is_answered("first"));
        full_syncs.end(1, true);
        assert!(!is_answered("first"), "that one may have read before the change");
        let mut waiting = Box::pin(full_syncs.wait_for("first"));
        assert!((&mut waiting).now_or_never().is_none());
        full_syncs.end(2, false);
        assert!(waiting.now_or_never().unwrap().is_err());
        full_syncs.started.store(3, Ordering::SeqCst);
        full_syncs.end(3, true);
        assert!(is_answered("first"));
        assert!(!is_answered("second"));
    }
}
