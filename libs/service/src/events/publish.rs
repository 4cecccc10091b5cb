//! Publishes events through the transactional outbox.

use api::identity::v1::{AccountMail, AccountMailDue};
use db::{DbErr, Transaction, outbox};
use kernel::{Clock, Uuid};
use prost::Message;

use crate::current_traceparent;

/// An event that is about to be published. It continues the trace in which it was created.
pub struct Event {
    id: Option<Uuid>,
    routing_key: &'static str,
    subject: Uuid,
    payload: Vec<u8>,
    traceparent: Option<String>,
    must_arrive: bool,
    queue: Option<String>,
}

impl Event {
    /// Creates an event that a consumer needs. It stays in the outbox until a queue has accepted it.
    pub fn required(routing_key: &'static str, subject: Uuid, data: &impl Message) -> Self {
        Self {
            id: None,
            routing_key,
            subject,
            payload: data.encode_to_vec(),
            traceparent: current_traceparent(),
            must_arrive: true,
            queue: None,
        }
    }

    /// Creates an event that may have no consumer. It also leaves the outbox if no queue is bound to its key.
    pub fn optional(routing_key: &'static str, subject: Uuid, data: &impl Message) -> Self {
        Self { must_arrive: false, ..Self::required(routing_key, subject, data) }
    }

    /// Sets the event's identifier and trace context, for a publisher that has stored them.
    pub fn stored_as(self, id: Uuid, traceparent: Option<String>) -> Self {
        Self { id: Some(id), traceparent, ..self }
    }

    /// Sends the event to one queue, so that other subscribers do not see it again.
    pub fn only_for(self, queue: &str) -> Self {
        Self { queue: Some(queue.to_owned()), ..self }
    }

    fn into_row(self, clock: &Clock) -> outbox::Event {
        outbox::Event {
            id: self.id.unwrap_or_else(|| clock.new_id()),
            routing_key: self.routing_key.to_owned(),
            subject: self.subject,
            has_priority: has_priority(self.routing_key, &self.payload),
            payload: self.payload,
            traceparent: self.traceparent,
            at: clock.now(),
            must_arrive: self.must_arrive,
            queue: self.queue,
            source: None,
        }
    }
}

/// Returns true if an event asks for a code. Codes share a queue with password resets, which strangers can flood.
pub(super) fn has_priority(routing_key: &str, payload: &[u8]) -> bool {
    routing_key == api::events::ACCOUNT_MAIL
        && AccountMailDue::decode(payload).is_ok_and(|it| {
            matches!(it.mail(), AccountMail::SignInCode | AccountMail::VerificationCode)
        })
}

/// Writes events to the outbox, in one statement. They leave after `tx` has committed.
///
/// Those of [`api::events::LOGGED`] also go into the event log.
pub async fn publish(
    tx: &Transaction,
    clock: &Clock,
    events: impl Into<Vec<Event>>,
) -> Result<(), DbErr> {
    let rows = events.into().into_iter().map(|event| event.into_row(clock)).collect();
    outbox::insert(tx, rows, api::events::LOGGED).await
}

/// Writes events that were counted before to the outbox, unless they are still there. Each keeps its identifier.
pub async fn republish_all(
    tx: &Transaction,
    clock: &Clock,
    events: Vec<Event>,
) -> Result<(), DbErr> {
    let rows = events.into_iter().map(|event| event.into_row(clock));
    outbox::insert_all_again(tx, rows.collect()).await.map(drop)
}
