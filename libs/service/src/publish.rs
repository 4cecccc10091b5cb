use db::{DbErr, Transaction, outbox};
use kernel::{Clock, Uuid};
use prost::Message;

use crate::current_traceparent;

/// An event that is about to be published. It continues the trace in which it was created.
pub struct Event {
    routing_key: &'static str,
    subject: Uuid,
    payload: Vec<u8>,
    traceparent: Option<String>,
    must_arrive: bool,
}

impl Event {
    /// Creates an event that a consumer needs. It stays in the outbox until a queue has accepted it.
    pub fn required(routing_key: &'static str, subject: Uuid, data: &impl Message) -> Self {
        Self {
            routing_key,
            subject,
            payload: data.encode_to_vec(),
            traceparent: current_traceparent(),
            must_arrive: true,
        }
    }

    /// Creates an event that may have no consumer. It also leaves the outbox if no queue is bound to its key.
    pub fn optional(routing_key: &'static str, subject: Uuid, data: &impl Message) -> Self {
        Self { must_arrive: false, ..Self::required(routing_key, subject, data) }
    }
}

/// Writes events to the outbox, in one statement. They leave after `tx` has committed.
pub async fn publish(
    tx: &Transaction,
    clock: &Clock,
    events: impl Into<Vec<Event>>,
) -> Result<(), DbErr> {
    let to_row = |event: Event| outbox::Event {
        id: clock.new_id(),
        routing_key: event.routing_key.to_owned(),
        subject: event.subject,
        payload: event.payload,
        traceparent: event.traceparent,
        at: clock.now(),
        must_arrive: event.must_arrive,
        queue: None,
        source: None,
    };
    outbox::insert(tx, events.into().into_iter().map(to_row).collect()).await
}
