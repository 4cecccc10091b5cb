//! The counters of rate limits. While Redis fails, each process counts in its own memory.

use std::{sync::atomic::Ordering, time::Duration};

use crate::{Cache, Unavailable};

/// The counters of a cache, for rate limits. They never fail.
///
/// A counter is the sum of its parts in Redis and in this process. So it also holds if Redis answers reads and
/// refuses writes.
#[derive(Clone, Copy)]
pub struct Counters<'a>(pub(crate) &'a Cache);

impl Counters<'_> {
    /// Adds one to a counter and returns its new value. Only the first call sets its lifetime.
    pub async fn count(self, key: &str, lifetime: Duration) -> u64 {
        let [count] = self.count_each([(key, lifetime)]).await;
        count
    }

    /// Adds one to each of several counters, as [`Self::count`] does, in a single request.
    pub async fn count_each<const N: usize>(self, counters: [(&str, Duration); N]) -> [u64; N] {
        let shared = self.0.count_each(counters).await;
        self.note(shared.as_ref().err());
        let has_failed = shared.is_err();
        let mut counts = shared.unwrap_or([0; N]);
        let Some(local) = self.0.fallback() else { return counts };
        for (count, (key, lifetime)) in counts.iter_mut().zip(counters) {
            *count += match has_failed {
                true => local.count(key, lifetime).await,
                false => local.value(key).await,
            };
        }
        counts
    }

    /// Returns the value of a counter, or 0 if it does not exist.
    pub async fn value(self, key: &str) -> u64 {
        let shared = self.0.value(key).await.unwrap_or_default();
        let Some(local) = self.0.fallback() else { return shared };
        shared + local.value(key).await
    }

    /// Returns the remaining lifetime of a counter, or zero if it does not exist.
    pub async fn remaining(self, key: &str) -> Duration {
        let shared = self.0.remaining(key).await.unwrap_or_default();
        let Some(local) = self.0.fallback() else { return shared };
        shared.max(local.remaining(key).await)
    }

    /// Subtracts one from a counter if it is above zero.
    pub async fn decrement(self, key: &str) {
        match self.0.fallback() {
            Some(local) if local.value(key).await > 0 => local.decrement(key).await,
            _ => drop(self.0.decrement(key).await),
        }
    }

    /// Removes a counter. If Redis fails, its part stays.
    pub async fn clear(self, key: &str) {
        if let Some(local) = self.0.fallback() {
            local.clear(key).await;
        }
        let _ = self.0.clear(key).await;
    }

    /// Logs the beginning and the end of an outage.
    fn note(self, error: Option<&Unavailable>) {
        let Cache::Redis(redis) = self.0 else { return };
        match (redis.counts_locally.swap(error.is_some(), Ordering::Relaxed), error) {
            (false, Some(error)) => {
                tracing::warn!(%error, "rate limits are counted in the memory of this process");
            }
            (true, None) => tracing::info!("rate limits are counted in Redis again"),
            _ => {}
        }
    }
}
