use api::notification::v1::{ReplayDeadLetterRequest, ReplayDeadLetterResponse};
use db::outbox::{self, Event};
use kernel::{Fields, parse_id};
use service::Caller;

use crate::{
    Notification,
    entity::dead_letter::{self, Model, State},
    error::Error,
    rights,
};

/// Replays a dead letter, only to the queue that dead-lettered it.
///
/// The dead letter must still wait for a decision, and it must be a message of Usher. Two queues may have
/// dead-lettered the same event. They get it one after the other, because the outbox can hold an event only once.
///
/// Needs `operations.manage` at the platform, or the scope of that name. Event: the message itself, under its
/// own identifier. So a consumer that has handled it in the meantime recognises it.
pub(crate) async fn replay_dead_letter(
    notification: &Notification,
    caller: &Caller,
    request: ReplayDeadLetterRequest,
) -> Result<ReplayDeadLetterResponse, Error> {
    let ReplayDeadLetterRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    rights::require_operator(notification, caller).await?;
    let tx = notification.database.begin().await?;
    let row = dead_letter::find(&tx, id).await?.ok_or(Error::DeadLetterNotFound)?;
    let event = event(row).ok_or(Error::DeadLetterUnreadable)?;
    let now = notification.clock.now();
    if !dead_letter::decide(&tx, id, State::Replayed, caller.subject, now).await? {
        return Err(Error::DeadLetterDecided);
    }
    if !outbox::insert_again(&tx, Event { at: now, ..event }).await? {
        return Err(Error::DeadLetterOnItsWay);
    }
    let row = dead_letter::find(&tx, id).await?.ok_or(Error::DeadLetterNotFound)?;
    tx.commit().await?;
    Ok(ReplayDeadLetterResponse { dead_letter: Some(row.into()) })
}

fn event(row: Model) -> Option<Event> {
    Some(Event {
        id: row.event_id?,
        routing_key: row.routing_key,
        subject: row.subject?,
        payload: row.payload,
        traceparent: row.traceparent,
        at: row.time?,
        must_arrive: true,
        queue: Some(row.queue),
        source: row.source.strip_prefix("usher/").map(str::to_owned),
        has_priority: false,
    })
}
