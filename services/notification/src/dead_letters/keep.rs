use api::{
    notification::v1::{DeadLetterKept, DeliveryChanged, DeliveryState},
    organisation::v1::InvitationCreated,
};
use bus::{DeadLetter, Message};
use db::{DbErr, Transaction};
use kernel::{Duration, Time, parse_id};
use prost::Message as _;
use service::Event;

use super::{MAILER, QUEUED};
use crate::{
    Notification,
    deliveries::publish,
    domain::delivery::{Reason, sanitise_reply},
    entity::{
        attempt,
        dead_letter::{self, Model, State},
        delivery::{self, Model as Delivery},
    },
};

/// Retention of a dead letter after it was replayed or discarded.
const DEAD_LETTER_RETENTION: Duration = Duration::days(30);

/// The prefix of the events that become emails about invitations.
const INVITATION: &str = "organisation.invitation.";

/// Stores a message that a consumer of any service dead-lettered, until an operator decides about it.
///
/// An event that a queue dead-lettered is stored once, even if it is reported several times. If it is
/// dead-lettered again after a replay, it waits again.
///
/// If the message was to become an email, its delivery fails with reason `set_aside`, unless a worker has claimed
/// it. If it was about an invitation and has no delivery yet, the failure is published all the same.
///
/// Events: `notification.dead_letter.kept.v1` and `notification.delivery.failed.v1`.
pub(crate) async fn keep(notification: &Notification, dead: DeadLetter) -> Result<(), String> {
    let DeadLetter { queue, reason, error, message } = dead;
    let now = notification.clock.now();
    let row = Model {
        id: notification.clock.new_id(),
        event_id: None,
        queue,
        reason: reason.as_str().to_owned(),
        error: sanitise_reply(&error),
        routing_key: String::new(),
        source: String::new(),
        subject: None,
        time: None,
        payload: Vec::new(),
        traceparent: None,
        attempts: 0,
        state: State::Waiting,
        decided_by: None,
        created_at: now,
        updated_at: now,
    };
    let row = match &message {
        Ok(message) => with_message(row, message.clone()),
        Err(payload) => Model { payload: payload.clone(), ..row },
    };
    let queue = row.queue.clone();
    let event_id = row.event_id;
    let kept = store(notification, row, message.ok(), now).await;
    let ended = kept.map_err(|error| error.to_string())?;
    tracing::error!(
        queue,
        ?event_id,
        reason = reason.as_str(),
        "a dead letter waits for a decision"
    );
    ended.iter().for_each(|row| notification.instruments.delivery(row));
    Ok(())
}

/// Deletes the dead letters that were decided more than 30 days ago.
pub(crate) async fn prune(notification: &Notification) -> Result<(), DbErr> {
    let until = notification.clock.now() - DEAD_LETTER_RETENTION;
    dead_letter::prune(&notification.database, until).await
}

fn with_message(row: Model, message: Message) -> Model {
    Model {
        event_id: Some(message.id),
        routing_key: message.routing_key,
        source: message.source,
        subject: Some(message.subject),
        time: Some(message.time),
        payload: message.payload,
        traceparent: message.traceparent,
        attempts: i32::try_from(message.attempt).unwrap_or(i32::MAX),
        ..row
    }
}

/// Stores the dead letter and fails the deliveries that wait for it. Returns those deliveries.
async fn store(
    notification: &Notification,
    row: Model,
    message: Option<Message>,
    now: Time,
) -> Result<Vec<Delivery>, DbErr> {
    let tx = notification.database.begin().await?;
    let kept = DeadLetterKept {
        event_id: row.event_id.map(|id| id.to_string()).unwrap_or_default(),
        queue: row.queue.clone(),
        reason: super::reason(&row.reason).into(),
        r#type: row.routing_key.clone(),
    };
    let subject = row.event_id.unwrap_or(row.id);
    let is_for_mailer = row.queue.starts_with(MAILER);
    if !dead_letter::keep(&tx, row).await? {
        return Ok(Vec::new());
    }
    let key = api::events::DEAD_LETTER_KEPT;
    service::publish(&tx, &notification.clock, [Event::optional(key, subject, &kept)]).await?;
    let ended = match message.filter(|_| is_for_mailer) {
        Some(message) => fail_deliveries(notification, &tx, &message, now).await?,
        None => Vec::new(),
    };
    tx.commit().await?;
    Ok(ended)
}

/// Fails the deliveries that wait for a message. If a worker has claimed a delivery, that worker records its
/// outcome. If it has crashed, a replay sends the email, or else the recovery of lost deliveries does.
async fn fail_deliveries(
    notification: &Notification,
    tx: &Transaction,
    message: &Message,
    now: Time,
) -> Result<Vec<Delivery>, DbErr> {
    let rows = if message.routing_key == QUEUED {
        Vec::from_iter(delivery::lock(tx, message.subject).await?)
    } else {
        delivery::lock_by_events(tx, vec![message.id]).await?
    };
    if rows.is_empty() && message.routing_key.starts_with(INVITATION) {
        publish_invitation_failure(notification, tx, message, now).await?;
    }
    let mut ended = Vec::new();
    for mut row in rows {
        if row.state.is_final() || row.claim_time_left(now).is_some() {
            continue;
        }
        if row.state == delivery::State::Sending {
            attempt::mark_lost(tx, &row, now).await?;
        }
        row.change_state(delivery::State::Failed, Reason::SetAside, now);
        delivery::save(tx, row.clone()).await?;
        publish(tx, notification, &row).await?;
        ended.push(row);
    }
    Ok(ended)
}

/// Publishes that the email of an invitation has failed before it had a delivery.
///
/// The subject of the message names the invitation. If the payload cannot be read, the issue is not known.
async fn publish_invitation_failure(
    notification: &Notification,
    tx: &Transaction,
    message: &Message,
    now: Time,
) -> Result<(), DbErr> {
    // All events about invitations have the same fields.
    let read = InvitationCreated::decode(message.payload.as_slice()).ok();
    let read = read.filter(|it| parse_id(&it.invitation_id) == Ok(message.subject));
    let InvitationCreated { organisation_id, issue, .. } = read.unwrap_or_default();
    let event = DeliveryChanged {
        delivery_id: String::new(),
        event_id: message.id.to_string(),
        organisation_id,
        invitation_id: message.subject.to_string(),
        state: DeliveryState::Failed.into(),
        reason: Reason::SetAside.as_str().to_owned(),
        issue: issue.max(0),
        changed_at: Some(api::timestamp(now)),
        version: 0,
        ..Default::default()
    };
    let key = api::events::DELIVERY_FAILED;
    service::publish(tx, &notification.clock, [Event::required(key, message.subject, &event)]).await
}
