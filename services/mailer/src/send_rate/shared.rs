//! Shares the pace between mailers through Redis. While Redis fails, each mailer continues its own copy.

use std::time::Duration;

use anyhow::bail;
use cache::{Cache, Redis};
use mail::MailRate;
use prost::Message as _;
use tokio::time::Instant;

use super::{IDLE_RESET, Pace};

const KEY: &str = "usher:mail:pace";
/// The time until Redis is tried again. A server that hangs takes a second each time.
const RETRY_INTERVAL: Duration = Duration::from_secs(10);
/// The tries of one change. Each failed one means that another mailer has succeeded.
const TRIES: usize = 50;
/// Emails take different times from their turn to the mail server, so the full rate would be exceeded now and then.
const MARGIN_PERCENT: u64 = 4;

/// One mailer's access to the pace.
pub(crate) struct SharedPace {
    cache: Cache,
    /// The state after the last change.
    pub(crate) last: Pace,
    /// The time of Redis at the last change, and this process's time then.
    server_time: Duration,
    read_at: Instant,
    /// The last failure of Redis, until it works again.
    failed_at: Option<Instant>,
}

impl SharedPace {
    pub(crate) fn new(cache: Cache, rate: Option<MailRate>) -> Self {
        let interval = rate.map_or(0, |rate| rate.interval.as_micros() as u64);
        let configured = interval + interval * MARGIN_PERCENT / 100;
        Self {
            cache,
            last: Pace { configured, ..Pace::default() },
            server_time: Duration::ZERO,
            read_at: Instant::now(),
            failed_at: None,
        }
    }

    /// Applies a change, which gets the current time and may run several times.
    ///
    /// Without a rate there is nothing to share, so Redis is asked only if `is_throttled`.
    pub(crate) async fn change<T>(
        &mut self,
        is_throttled: bool,
        change: impl Fn(&mut Pace, u64) -> T,
    ) -> T {
        if (is_throttled || self.last.interval() > 0)
            && self.failed_at.is_none_or(|at| at.elapsed() >= RETRY_INTERVAL)
            && let Cache::Redis(redis) = self.cache.clone()
        {
            match self.change_in_redis(&redis, &change).await {
                Ok(answer) => return answer,
                Err(error) => {
                    if self.failed_at.replace(Instant::now()).is_none() {
                        tracing::warn!(%error, "this mailer counts its send rate alone");
                    }
                }
            }
        }
        let now = (self.server_time + self.read_at.elapsed()).as_micros() as u64;
        self.last.refresh(self.last.configured, now);
        change(&mut self.last, now)
    }

    async fn change_in_redis<T>(
        &mut self,
        redis: &Redis,
        change: &impl Fn(&mut Pace, u64) -> T,
    ) -> anyhow::Result<T> {
        for _ in 0..TRIES {
            let (bytes, time) = redis.read_with_time(KEY).await?;
            let now = time.as_micros() as u64;
            let stored = Pace::decode(bytes.as_slice()).unwrap_or_default();
            let is_outdated = self.failed_at.is_some() && stored.next_turn < self.last.next_turn;
            let mut pace = if is_outdated { self.last } else { stored };
            pace.refresh(self.last.configured, now);
            if pace.interval() == 0 {
                // Without a rate, each mailer has counted its accepted emails alone.
                pace.streak = self.last.streak;
            }
            let answer = change(&mut pace, now);
            let lifetime = Duration::from_micros(pace.spacing() + IDLE_RESET);
            if pace == stored
                || redis.compare_and_set(KEY, &bytes, &pace.encode_to_vec(), lifetime).await?
            {
                self.last = pace;
                self.server_time = time;
                self.read_at = Instant::now();
                if self.failed_at.take().is_some() {
                    tracing::info!("the mailers share their send rate again");
                }
                return Ok(answer);
            }
        }
        bail!("other mailers keep changing the send rate")
    }
}

/// Returns true if a throttle reply has slowed any mailer down.
pub(crate) async fn is_throttled(cache: &Cache) -> bool {
    let Cache::Redis(redis) = cache else { return false };
    let (bytes, _) = redis.read_with_time(KEY).await.unwrap_or_default();
    Pace::decode(bytes.as_slice()).is_ok_and(|pace| pace.learned > 0)
}
