//! Messages, queues, dead letters and the retry backoff.

use std::{fmt, sync::Arc, time::Duration};

use futures::future::BoxFuture;
use kernel::{Malformed, Time, Uuid, parse_duration};

/// An event on the bus; the fields are CloudEvents 1.0 attributes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The identifier of the event. Every copy of the event has the same one.
    pub id: Uuid,
    /// The type and version of the event, such as `organisation.invitation.created.v1`.
    pub routing_key: String,
    /// The service that published the event.
    pub source: String,
    /// The identifier of the entity that the event is about.
    pub subject: Uuid,
    /// The time of the event.
    pub time: Time,
    /// The data of the event, encoded as protobuf.
    pub payload: Vec<u8>,
    /// The W3C trace context of the request that caused the event.
    pub traceparent: Option<String>,
    /// The number of this attempt to handle the message, from 1.
    pub attempt: u32,
    /// The only queue that gets the message, or `None` for all queues that are bound to its routing key.
    ///
    /// It is set when an operator replays a dead letter of that queue, or a service repeats an event for it.
    pub queue: Option<String>,
    /// True if the broker has delivered the message before and got no acknowledgement.
    ///
    /// The consumer that had it crashed, lost its connection, or returned it to the queue.
    pub redelivered: bool,
    /// True if publishing fails with [`PublishError::Unroutable`] when no queue is bound to the routing key.
    ///
    /// A consumer always reads `true`: a message that a queue has accepted must not get lost.
    pub must_arrive: bool,
    /// True if the message overtakes the others that wait in its queue. RabbitMQ 3 ignores it.
    pub has_priority: bool,
}

/// The queue of a consumer, with its bindings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Queue {
    /// The name, as `service.purpose`. Consumers with the same queue name share the messages.
    pub name: &'static str,
    /// The routing keys of the events that the queue gets, without wildcards.
    pub bindings: &'static [&'static str],
    /// The number of messages that each consumer of the queue may handle at once.
    pub concurrency: u16,
}

/// The reason why a consumer did not handle a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HandlerError {
    /// A temporary failure: the message is retried after the next retry step.
    Retry(String),
    /// A temporary failure of the attempt with this number, and the shortest backoff before the next one.
    ///
    /// It is for consumers that count their attempts themselves, or that a server has asked to wait.
    /// [`Message::attempt`] is ignored.
    RetryAttempt(u32, Duration, String),
    /// The message cannot be handled yet, and this does not count as an attempt.
    ///
    /// It comes again after the longest retry step that is no longer than this duration, or after the first
    /// step if all are longer.
    Defer(Duration, String),
    /// A permanent failure: the message becomes a dead letter, which an operator can see.
    Reject(String),
}

impl HandlerError {
    /// Rejects a message whose payload is not the event that its routing key promises.
    pub fn unreadable() -> Self {
        Self::Reject("the event cannot be read".to_owned())
    }

    /// Asks for a retry, not before the delay that a server has asked for.
    pub fn retry(message: &Message, min_backoff: Option<Duration>, why: String) -> Self {
        match min_backoff {
            Some(pause) => Self::RetryAttempt(message.attempt, pause, why),
            None => Self::Retry(why),
        }
    }

    /// Returns the shortest backoff before the next attempt.
    pub fn min_backoff(&self) -> Duration {
        if let Self::RetryAttempt(_, pause, _) = self { *pause } else { Duration::ZERO }
    }

    /// Returns the number of the attempt that failed.
    pub(crate) fn attempt(&self, message: &Message) -> u32 {
        match self {
            Self::RetryAttempt(attempt, ..) => *attempt,
            Self::Retry(_) | Self::Defer(..) | Self::Reject(_) => message.attempt,
        }
    }
}

impl fmt::Display for HandlerError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Retry(why) | Self::RetryAttempt(.., why) => {
                write!(f, "failed, may be retried: {why}")
            }
            Self::Defer(_, why) => write!(f, "postponed: {why}"),
            Self::Reject(why) => write!(f, "rejected: {why}"),
        }
    }
}

/// A dead-lettered message, for an operator to inspect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeadLetter {
    /// The queue from which it was dead-lettered.
    pub queue: String,
    /// The kind of failure.
    pub reason: FailureReason,
    /// The failure in words, for an operator.
    pub error: String,
    /// The message itself. `Err` holds the raw bytes if it is not an Usher message.
    pub message: Result<Message, Vec<u8>>,
}

/// The reason why a message was dead-lettered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureReason {
    /// The consumer rejected the message, because it can never succeed.
    Rejected,
    /// The last retry failed.
    Exhausted,
    /// The message was delivered too often without an acknowledgement: it probably crashes its consumer.
    DeliveryLimit,
    /// The message is not an Usher message: its headers are missing or malformed.
    Unreadable,
}

impl FailureReason {
    /// All reasons.
    pub const ALL: [Self; 4] =
        [Self::Rejected, Self::Exhausted, Self::DeliveryLimit, Self::Unreadable];

    /// Returns the name of the reason in headers, tables and metrics.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Rejected => "rejected",
            Self::Exhausted => "exhausted",
            Self::DeliveryLimit => "delivery_limit",
            Self::Unreadable => "unreadable",
        }
    }
}

/// Stores a dead letter where an operator can find it.
///
/// `Ok` means that it is stored permanently. The same dead letter may come twice.
pub type DeadLetterHandler =
    Arc<dyn Fn(DeadLetter) -> BoxFuture<'static, Result<(), String>> + Send + Sync>;

/// The reason why a message was not confirmed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PublishError {
    /// No queue is bound to the routing key of a message that must arrive.
    #[error("no queue is bound to {0}")]
    Unroutable(String),
    /// The message can never be published.
    #[error("the message can never be published: {0}")]
    Unpublishable(&'static str),
    /// The broker did not confirm the message, or the in-process bus could not store a dead letter.
    #[error("the bus is unavailable: {0}")]
    Unavailable(String),
    /// A consumer of the in-process bus failed and asks for a retry, not before this delay.
    #[error("failed, may be retried: {1}")]
    Refused(Duration, String),
    /// A consumer of the in-process bus postponed the message by this duration, without using an attempt.
    #[error("postponed: {1}")]
    Defer(Duration, String),
}

/// The retry backoff: the delay before each further attempt to handle a message.
///
/// If the attempt after the last step fails too, the message is dead-lettered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RetrySteps(pub Vec<Duration>);

impl Default for RetrySteps {
    /// 5 s, 1 min, 5 min, 30 min, 2 h, 5 h, 10 h: a mail server may be down for most of a day.
    fn default() -> Self {
        Self([5, 60, 300, 1_800, 7_200, 18_000, 36_000].map(Duration::from_secs).to_vec())
    }
}

impl RetrySteps {
    /// Parses a setting such as `5s,1m,5m,30m,2h`: 1 to 20 steps, each from 1 s to one day.
    pub fn parse(text: &str) -> Result<Self, Malformed> {
        const EXPECTED: Malformed =
            Malformed("1 to 20 durations from 1s to 1d, separated by commas, such as 5s,1m,2h");
        let span = |text: &str| {
            let span = parse_duration(text.trim())?.to_std().ok()?;
            (1..=86_400).contains(&span.as_secs()).then_some(span)
        };
        let steps: Option<Vec<_>> = text.split(',').map(span).collect();
        match steps {
            Some(steps) if steps.len() <= 20 => Ok(Self(steps)),
            _ => Err(EXPECTED),
        }
    }

    /// Returns the longest step that is no longer than `pause`, or the first step if all are longer.
    pub fn longest_within(&self, pause: Duration) -> Duration {
        let fitting = self.0.iter().filter(|step| **step <= pause).max();
        fitting.or(self.0.first()).copied().unwrap_or_default()
    }

    /// Returns the shortest step that is no shorter than `pause`, or the longest step if all are shorter.
    pub(crate) fn at_least(&self, pause: Duration) -> Duration {
        let fitting = self.0.iter().filter(|step| **step >= pause).min();
        fitting.or(self.0.iter().max()).copied().unwrap_or_default()
    }

    /// Returns the step in whose delay queue a message waits after this attempt, or `None` if it was the last attempt.
    pub fn backoff(&self, attempt: u32, min_backoff: Duration) -> Option<Duration> {
        self.after(attempt).map(|step| step.max(self.at_least(min_backoff)))
    }

    /// Returns the backoff after the attempt with this number (from 1); the last step if there are no more.
    pub fn after_or_last(&self, attempt: u32) -> Duration {
        self.after(attempt).or(self.0.last().copied()).unwrap_or_default()
    }

    /// Returns the backoff after the attempt with this number (from 1), or `None` if it was the last attempt.
    pub fn after(&self, attempt: u32) -> Option<Duration> {
        let index = usize::try_from(attempt.saturating_sub(1)).ok()?;
        self.0.get(index).copied()
    }
}
