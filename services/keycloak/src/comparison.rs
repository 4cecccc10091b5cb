use std::{
    collections::VecDeque,
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

use anyhow::ensure;
use futures::{StreamExt as _, stream};
use tokio::{
    sync::{Notify, watch},
    time::timeout,
};

use crate::{Service, mend::Mender};

/// The pause between comparisons that no call has asked for.
const PAUSE: Duration = Duration::from_secs(3600);
const PAUSE_AFTER_FAILURE: Duration = Duration::from_secs(300);
const PEOPLE_AT_ONCE: usize = 4;
const REMEMBERED_CALLS: usize = 1000;

/// The comparisons of everybody, numbered from 1. They run one after the other.
///
/// One can take longer than Usher waits for an answer. It then goes on, and the repeated call finds it done.
#[derive(Default)]
pub(crate) struct Comparisons {
    begun: AtomicU64,
    last: watch::Sender<Last>,
    asked: Notify,
    /// The identifiers of recent calls, each with the number of the first comparison that began after it.
    calls: Mutex<VecDeque<(String, u64)>>,
}

/// The numbers of the last comparison that has ended, and of the last that has left no difference.
#[derive(Clone, Copy, Default)]
struct Last {
    ended: u64,
    succeeded: u64,
}

impl Comparisons {
    /// Waits for a comparison that has begun after the first attempt of a call. Fails if that one fails.
    pub(crate) async fn wait_for(&self, call: &str) -> anyhow::Result<()> {
        let needed = self.needed_by(call);
        let mut last = self.last.subscribe();
        let before = *last.borrow();
        if before.succeeded >= needed {
            return Ok(());
        }
        // A repeated call waits for the comparison that is running for it.
        let begun = self.begun.load(Ordering::SeqCst);
        if begun < needed || begun == before.ended {
            self.asked.notify_one();
        }
        let now = *last.wait_for(|it| it.ended > before.ended && it.ended >= needed).await?;
        ensure!(now.succeeded >= needed, "the comparison is incomplete");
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

    fn needed_by(&self, call: &str) -> u64 {
        let mut calls = self.calls.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, needed)) = calls.iter().find(|(id, _)| id == call) {
            return *needed;
        }
        let needed = self.begun.load(Ordering::SeqCst) + 1;
        calls.push_front((call.to_owned(), needed));
        calls.truncate(REMEMBERED_CALLS);
        needed
    }
}

/// Compares everybody at once, then whenever a call asks for it, and at least every hour.
pub(crate) async fn repeat(service: Arc<Service>) {
    let comparisons = &service.comparisons;
    loop {
        let number = comparisons.begun.fetch_add(1, Ordering::SeqCst) + 1;
        let outcome = compare(&service).await;
        comparisons.end(number, outcome.is_ok());
        let pause = match outcome {
            Ok(()) => PAUSE,
            Err(error) => {
                tracing::warn!(
                    error = format!("{error:#}"),
                    "the comparison with Keycloak is incomplete"
                );
                PAUSE_AFTER_FAILURE
            }
        };
        let _ = timeout(pause, comparisons.asked.notified()).await;
    }
}

/// Mends the people whom either side knows. A failure for one does not stop the others.
async fn compare(service: &Service) -> anyhow::Result<()> {
    let mender = &Mender::prepare(service).await?;
    let mut people = mender.people().await?;
    // Usher lists nobody while the application's organisation is archived, but it answers for each person.
    let listed = service.usher.people().await.map(|listed| people.extend(listed));
    let compared = people.len();
    let mut outcomes = stream::iter(people)
        .map(|person| async move { (person, mender.mend(person).await) })
        .buffer_unordered(PEOPLE_AT_ONCE);
    let mut mended = 0;
    let mut failed = 0;
    while let Some((person, outcome)) = outcomes.next().await {
        match outcome {
            Ok(has_differed) => mended += usize::from(has_differed),
            Err(error) => {
                failed += 1;
                tracing::warn!(user = %person, error = format!("{error:#}"), "a user in Keycloak was not mended");
            }
        }
    }
    tracing::info!(compared, mended, failed, "everybody was compared with Keycloak");
    ensure!(failed == 0, "{failed} users were not mended");
    listed
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;

    use super::*;

    #[test]
    fn a_repeated_call_asks_for_another_comparison_only_after_a_failure() {
        let comparisons = Comparisons::default();
        let asks = || {
            assert!(comparisons.wait_for("call").now_or_never().is_none());
            comparisons.asked.notified().now_or_never().is_some()
        };
        assert!(asks());
        comparisons.begun.store(1, Ordering::SeqCst);
        assert!(!asks());
        comparisons.end(1, false);
        assert!(asks());
    }

    #[test]
    fn a_call_needs_a_comparison_that_began_after_its_first_attempt() {
        let comparisons = Comparisons::default();
        let is_answered = |call| comparisons.wait_for(call).now_or_never().is_some();
        comparisons.begun.store(1, Ordering::SeqCst);
        assert!(!is_answered("first"));
        comparisons.end(1, true);
        assert!(!is_answered("first"), "that one may have read before the change");
        let mut waiting = Box::pin(comparisons.wait_for("first"));
        assert!((&mut waiting).now_or_never().is_none());
        comparisons.end(2, false);
        assert!(waiting.now_or_never().unwrap().is_err());
        comparisons.begun.store(3, Ordering::SeqCst);
        comparisons.end(3, true);
        assert!(is_answered("first"));
        assert!(!is_answered("second"));
    }
}
