//! Use cases about dead letters, one in each file, and the API form that they share.

pub(crate) mod discard;
pub(crate) mod get;
pub(crate) mod keep;
pub(crate) mod list;
pub(crate) mod replay;
#[cfg(test)]
pub(crate) mod tests;

use api::notification::v1::{DeadLetter, DeadLetterReason, DeadLetterState};
use bus::FailureReason;

use crate::entity::dead_letter::{Model, State};

/// The prefix of the mailer's queues, whose messages become emails.
const MAILER: &str = "mailer.";
/// The event of an email that is to be resent.
const QUEUED: &str = api::events::DELIVERY_QUEUED;

/// Converts the reason in a row for the API.
fn reason(word: &str) -> DeadLetterReason {
    match FailureReason::ALL.into_iter().find(|reason| reason.as_str() == word) {
        Some(FailureReason::Rejected) => DeadLetterReason::Rejected,
        Some(FailureReason::Exhausted) => DeadLetterReason::Exhausted,
        Some(FailureReason::DeliveryLimit) => DeadLetterReason::DeliveryLimit,
        Some(FailureReason::Unreadable) => DeadLetterReason::Unreadable,
        None => DeadLetterReason::Unspecified,
    }
}

impl From<Model> for DeadLetter {
    fn from(row: Model) -> Self {
        let reason = reason(&row.reason);
        let state = match row.state {
            State::Waiting => DeadLetterState::Waiting,
            State::Replayed => DeadLetterState::Replayed,
            State::Discarded => DeadLetterState::Discarded,
        };
        let id = |id: Option<kernel::Uuid>| id.map(|id| id.to_string()).unwrap_or_default();
        Self {
            id: row.id.to_string(),
            event_id: id(row.event_id),
            queue: row.queue,
            reason: reason.into(),
            error: row.error,
            r#type: row.routing_key,
            source: row.source,
            subject: id(row.subject),
            time: row.time.map(api::timestamp),
            attempts: row.attempts,
            state: state.into(),
            created_at: Some(api::timestamp(row.created_at)),
            updated_at: Some(api::timestamp(row.updated_at)),
            decided_by: id(row.decided_by),
            payload: row.payload,
        }
    }
}
