//! The send rate that the mailers keep to, as the other services see it.

use std::time::Duration;

use bus::Bus;
use cache::{Cache, Unavailable};
use kernel::Uuid;

const INTERVAL: &str = "usher:mail:interval";
const LONG_WAIT: &str = "usher:mail:long-wait";
const DEFERRED: &str = "usher:mail:deferred";
/// Mailers report every second.
const LIFETIME: Duration = Duration::from_secs(10);

/// The mailers' report. It is empty while the cache is down.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MailPace {
    /// The time between two emails. `None` without a send rate.
    pub interval: Option<Duration>,
    /// True if an email has waited for its turn for over ten seconds. The broker does not count such a message, so an
    /// empty queue does not prove a loss.
    pub has_long_wait: bool,
}

impl MailPace {
    /// Returns the current report.
    pub async fn read(cache: &Cache) -> Self {
        Self::try_read(cache).await.unwrap_or_default()
    }

    /// Returns the current report, or `None` while the cache is down.
    pub async fn try_read(cache: &Cache) -> Option<Self> {
        let [interval, long_wait] =
            cache.values(&[INTERVAL, LONG_WAIT]).await.ok()?.try_into().ok()?;
        let interval = (interval > 0).then(|| Duration::from_micros(interval));
        Some(Self { interval, has_long_wait: long_wait > 0 })
    }

    /// Reports that the mail server has deferred only the email of this event, so that the next one can follow.
    pub async fn note_deferral(cache: &Cache, event: Uuid) {
        // Without the cache, the next email only follows later.
        let _ = cache.mark(&format!("{DEFERRED}:{event}"), LIFETIME).await;
    }

    /// Returns those of the events whose deferral was just reported.
    pub async fn deferred_among(cache: &Cache, events: &[Uuid]) -> Vec<Uuid> {
        let keys: Vec<_> = events.iter().map(|event| format!("{DEFERRED}:{event}")).collect();
        let keys: Vec<_> = keys.iter().map(String::as_str).collect();
        let marks = cache.values(&keys).await.unwrap_or_default();
        events.iter().zip(marks).filter(|(_, mark)| *mark > 0).map(|(event, _)| *event).collect()
    }

    /// Adds one mailer's part to the report.
    pub async fn publish(self, cache: &Cache) -> Result<(), Unavailable> {
        if let Some(interval) = self.interval {
            cache.set(INTERVAL, interval.as_micros() as u64, LIFETIME).await?;
        }
        if self.has_long_wait {
            cache.mark(LONG_WAIT, LIFETIME).await?;
        }
        Ok(())
    }
}

/// Returns how many invitation emails can wait for their turn in one mailer. Any more wait in the queue, where nothing
/// overtakes them.
pub fn max_waiting_mails(bus: &Bus) -> u16 {
    match bus {
        // Each of them keeps one of the relay's 128 batches busy.
        Bus::Memory(_) => 64,
        Bus::RabbitMq(_) => 256,
    }
}
