//! Exponential backoff after a rate limit is reached.

use std::time::Duration;

use cache::{Cache, RateLimit};
use service::rate_limits::hashed;

use crate::{Identity, error::Error, foundation::device::network::ClientNetwork};

/// First lockout after a rate limit is reached; each further one is twice as long.
const MIN_LOCKOUT: Duration = Duration::from_secs(30);
/// Longest lockout after a rate limit is reached.
const MAX_LOCKOUT: Duration = Duration::from_secs(3_600);

/// Counts a sign-in that anybody can begin, and that stores a row.
pub(crate) async fn count_anonymous(
    identity: &Identity,
    limit: RateLimit,
    from: ClientNetwork,
) -> Result<(), Error> {
    if from.is_in(&identity.unlimited_networks) {
        return Ok(());
    }
    Backoff::new(limit, &from.to_string()).require(&identity.cache).await
}

/// A counter of attempts in the cache, and the lockouts that follow too many of them.
///
/// The first lockout lasts 30 seconds. Each further one is twice as long, up to an hour.
pub(crate) struct Backoff {
    /// The key in the cache.
    pub(crate) key: String,
    pub(crate) limit: RateLimit,
    max_delay: Duration,
}

impl Backoff {
    /// Creates the counter of a subject, such as an email address.
    pub(crate) fn new(limit: RateLimit, subject: &str) -> Self {
        Self { key: limit.key(hashed(subject)), limit, max_delay: MAX_LOCKOUT }
    }

    /// Shortens the longest lockout.
    pub(crate) fn with_max_delay(mut self, lockout: Duration) -> Self {
        self.max_delay = self.max_delay.min(lockout);
        self
    }

    pub(crate) fn lockout_key(&self) -> String {
        format!("{}:pause", self.key)
    }

    fn lockouts_key(&self) -> String {
        format!("{}:pauses", self.key)
    }

    /// Counts an attempt, and refuses it if it must wait.
    pub(crate) async fn require(&self, cache: &Cache) -> Result<(), Error> {
        match self.enter(cache).await {
            (_, Duration::ZERO) => Ok(()),
            (_, retry_after) => Err(Error::TooManyAttempts { retry_after }),
        }
    }

    /// Counts an attempt, unless there is a lockout. Returns the count, and how long this attempt must wait.
    pub(crate) async fn enter(&self, cache: &Cache) -> (u64, Duration) {
        let left = cache.counters().remaining(&self.lockout_key()).await;
        if !left.is_zero() {
            return (0, left);
        }
        let count = cache.counters().count(&self.key, self.limit.window).await;
        (count, self.admit(cache, count).await)
    }

    /// Begins a lockout if `count` is too high. Returns how long this attempt must wait.
    ///
    /// Of many attempts at once, only one may go on.
    pub(crate) async fn admit(&self, cache: &Cache, count: u64) -> Duration {
        if count < self.limit.maximum {
            return Duration::ZERO;
        }
        let limits = cache.counters();
        let before = limits.value(&self.lockouts_key()).await.min(7);
        let lockout = (MIN_LOCKOUT * (1 << before)).min(self.max_delay);
        if limits.count(&self.lockout_key(), lockout).await > 1 {
            return limits.remaining(&self.lockout_key()).await;
        }
        limits.count(&self.lockouts_key(), self.limit.window).await;
        Duration::ZERO
    }

    /// Deletes all attempts and lockouts.
    pub(crate) async fn clear(&self, cache: &Cache) {
        let (limits, lockout, lockouts) =
            (cache.counters(), self.lockout_key(), self.lockouts_key());
        tokio::join!(limits.clear(&self.key), limits.clear(&lockout), limits.clear(&lockouts));
    }
}
