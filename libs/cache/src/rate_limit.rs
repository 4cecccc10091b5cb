//! Fixed-window rate limits.

use std::{fmt::Display, time::Duration};

use crate::{Cache, Unavailable};

/// The maximum number of calls for one subject in a window. The window begins with the first call.
///
/// Each service lists its limits in `rate_limits.rs`.
#[derive(Clone, Copy, Debug)]
pub struct RateLimit {
    /// The prefix of its keys in the cache.
    pub name: &'static str,
    pub maximum: u64,
    pub window: Duration,
    pub outage: Outage,
}

/// The behaviour of a rate limit while Redis is unavailable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outage {
    /// Each process counts in its own memory.
    CountLocally,
    /// All calls are refused.
    Refuse,
}

/// The reason why a rate limit refuses a call.
#[derive(Debug)]
pub enum RateLimited {
    /// The maximum is exceeded, and the window ends after this time.
    Exceeded(Duration),
    /// Redis is unavailable, and the limit has [`Outage::Refuse`].
    Unavailable(Unavailable),
}

impl RateLimit {
    pub const MINUTE: Duration = Duration::from_secs(60);
    pub const HOUR: Duration = Duration::from_secs(3_600);
    pub const DAY: Duration = Duration::from_secs(86_400);

    pub const fn new(name: &'static str, maximum: u64, window: Duration, outage: Outage) -> Self {
        Self { name, maximum, window, outage }
    }

    /// Returns the key of a subject's counter. The subject must not be personal data.
    pub fn key(&self, subject: impl Display) -> String {
        format!("usher:{}:{subject}", self.name)
    }

    /// Counts a call of a subject, and refuses it above the maximum. Refused calls count, too.
    pub async fn check(&self, cache: &Cache, subject: impl Display) -> Result<(), RateLimited> {
        let key = self.key(subject);
        let count = match self.outage {
            Outage::CountLocally => cache.counters().count(&key, self.window).await,
            Outage::Refuse => {
                cache.count(&key, self.window).await.map_err(RateLimited::Unavailable)?
            }
        };
        if count <= self.maximum {
            return Ok(());
        }
        Err(RateLimited::Exceeded(retry_after(cache, &key).await))
    }

    /// Counts a call against several limits in one round trip. Each comes with its subject.
    ///
    /// Returns the index of the first limit that is exceeded, and the time until its window ends. All limits must
    /// have [`Outage::CountLocally`].
    pub async fn first_exceeded<const N: usize>(
        cache: &Cache,
        limits: [(Self, String); N],
    ) -> Option<(usize, Duration)> {
        let limits = limits.map(|(limit, subject)| (limit, limit.key(subject)));
        let counters = limits.each_ref().map(|(limit, key)| (key.as_str(), limit.window));
        let counts = cache.counters().count_each(counters).await;
        let index = (0..N).find(|index| counts[*index] > limits[*index].0.maximum)?;
        Some((index, retry_after(cache, &limits[index].1).await))
    }
}

async fn retry_after(cache: &Cache, key: &str) -> Duration {
    cache.counters().remaining(key).await.max(Duration::from_secs(1))
}
