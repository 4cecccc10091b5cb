//! Publishes to RabbitMQ with publisher confirms, and maps messages to CloudEvents headers.

use std::{collections::HashSet, time::Duration};

use futures::FutureExt as _;
use kernel::{Time, Uuid};
use lapin::{
    BasicProperties, Channel, Confirmation, PublisherConfirm,
    options::BasicPublishOptions,
    types::{AMQPValue, FieldTable, ShortString},
};
use tokio::{
    sync::Mutex,
    time::{Instant, timeout, timeout_at},
};

use super::{
    ANSWER_TIMEOUT, Link, RabbitMq,
    permissions::Operation,
    topology::{self, DEAD_LETTERS, EXCHANGE},
};
use crate::{FailureReason, Message, PublishError, QueueDepth};

/// The longest routing key or queue name that AMQP allows, in bytes.
const SHORT_STRING_BYTES: usize = 255;
/// Internal: characters of the error text of a dead letter in RabbitMQ.
const MAX_ERROR_CHARS: usize = 500;

/// Publishes messages over a connection of its own.
///
/// One batch at a time uses the connection, because lapin attaches a returned message to whichever
/// confirmation comes next.
pub(super) struct Publisher {
    name: &'static str,
    /// The time limit for the confirmation of a batch.
    timeout: Duration,
    link: Mutex<Option<Link>>,
}

impl Publisher {
    pub(super) fn new(name: &'static str, timeout: Duration) -> Self {
        Self { name, timeout, link: Mutex::default() }
    }
}

impl RabbitMq {
    pub(crate) async fn is_available(&self) -> bool {
        // A publish in progress holds the lock. Its own result will show whether the broker answers.
        let Ok(mut link) = self.events.link.try_lock() else { return true };
        self.open(&self.events, &mut link).await.is_ok()
    }

    pub(crate) async fn depth(&self, queue: &str) -> Option<QueueDepth> {
        let channel = self.side_channel().await?;
        let asking = topology::depth(&channel, queue, &self.steps);
        timeout(ANSWER_TIMEOUT, asking).await.ok()?.ok()
    }

    /// Opens a channel for queries. The broker closes it if one fails. It also closes when it is dropped.
    pub(crate) async fn side_channel(&self) -> Option<Channel> {
        let mut link = timeout(ANSWER_TIMEOUT, self.queries.link.lock()).await.ok()?;
        let link = self.open(&self.queries, &mut link).await.ok()?;
        timeout(ANSWER_TIMEOUT, link.connection.create_channel()).await.ok()?.ok()
    }

    pub(crate) async fn publish(&self, batch: Vec<Message>) -> Vec<Result<(), PublishError>> {
        let batch: Vec<_> = batch.into_iter().map(Outgoing::event).collect();
        self.send(&self.events, &batch).await
    }

    /// Publishes a batch without waiting for each confirmation before the next message.
    ///
    /// If some confirmations are late, the confirmed messages still count. Otherwise a slow broker would get
    /// the whole batch again and again.
    pub(super) async fn send(
        &self,
        publisher: &Publisher,
        batch: &[Outgoing],
    ) -> Vec<Result<(), PublishError>> {
        let Ok(mut link) = timeout(ANSWER_TIMEOUT, publisher.link.lock()).await else {
            return vec![Err(late()); batch.len()];
        };
        let link = match self.open(publisher, &mut link).await {
            Ok(link) => link,
            Err(error) => return vec![Err(error); batch.len()],
        };
        // The next batch sees this flag if this future is cancelled.
        link.is_spent = true;
        // The broker may stop reading or stop confirming. The deadline covers both.
        let deadline = Instant::now() + publisher.timeout;
        let mut confirms = Vec::with_capacity(batch.len());
        for outgoing in batch {
            let Ok(sent) = timeout_at(deadline, outgoing.send(&link.channel)).await else { break };
            confirms.push(sent);
        }
        fault::point("after-publish");
        let mut confirmations = Vec::with_capacity(batch.len());
        let mut missing = None;
        for confirm in &mut confirms {
            confirmations.push(match confirm {
                Ok(_) if fault::is_off("confirm") => Ok(Confirmation::Ack(None)),
                Ok(confirm) => match timeout_at(deadline, confirm).await {
                    Ok(confirmed) => confirmed.map_err(|error| {
                        missing = missing.or(Operation::Publish.missing_permission(&error));
                        unavailable(&error)
                    }),
                    Err(_) => Err(late()),
                },
                Err(error) => Err(error.clone()),
            });
        }
        self.note_refusal(publisher.name, missing);
        confirmations.resize_with(batch.len(), || Err(late()));
        link.is_spent = confirmations.contains(&Err(late()));
        // lapin may have attached a returned message of this batch to a confirmation that came late.
        let late_confirmations =
            confirms.into_iter().filter_map(|confirm| confirm.ok()?.now_or_never());
        let late_confirmations: Vec<_> = late_confirmations.flatten().collect();
        results(batch, &confirmations, &late_confirmations, link.is_spent)
    }

    /// Returns the open connection if it can take another batch, or opens a new one.
    async fn open<'a>(
        &self,
        publisher: &Publisher,
        link: &'a mut Option<Link>,
    ) -> Result<&'a mut Link, PublishError> {
        if link.as_ref().is_some_and(|link| link.is_alive() && link.is_blocked()) {
            // The connection is kept even if it is spent. While the broker blocks it, lapin cannot close it
            // either, and every attempt would leave a connection and a thread behind.
            return Err(PublishError::Unavailable(
                "the broker accepts no messages now: it is short of memory or disk".to_owned(),
            ));
        }
        if let Some(old) = link.take_if(|link| link.is_spent || !link.is_alive()) {
            self.avoid_node_of(&old);
        }
        match link {
            Some(link) => Ok(link),
            None => {
                let opened =
                    self.connect(publisher.name).await.map_err(|error| unavailable(&error))?;
                let declaring = topology::declare_exchange(&opened.channel);
                let declared = timeout(ANSWER_TIMEOUT, declaring).await;
                let declared =
                    declared.inspect_err(|_| self.avoid_node_of(&opened)).map_err(|_| late())?;
                self.note_obstacle(publisher.name, &declared);
                self.note_refusal(
                    EXCHANGE,
                    declared.as_ref().err().and_then(|it| it.missing_permission),
                );
                declared.map_err(|failed| unavailable(&failed.error))?;
                Ok(link.insert(opened))
            }
        }
    }
}

/// Returns the result of each message of a batch.
///
/// The broker reports an unroutable message as returned *and* acknowledged. lapin attaches the returned
/// message to whichever confirmation comes next. So this function looks at all confirmations of the batch
/// together.
fn results(
    batch: &[Outgoing],
    confirmations: &[Result<Confirmation, PublishError>],
    late_confirmations: &[Confirmation],
    is_late: bool,
) -> Vec<Result<(), PublishError>> {
    let carried =
        confirmations.iter().flatten().chain(late_confirmations).filter_map(|it| match it {
            Confirmation::Ack(message) | Confirmation::Nack(message) => message.as_ref(),
            Confirmation::NotRequested => None,
        });
    // Two consumers may have refused the same event, so the ID alone is not enough.
    let returned =
        carried.map(|it| (it.delivery.routing_key.as_str(), it.delivery.properties.message_id()));
    let returned: HashSet<_> = returned.collect();
    let was_returned =
        |it: &Outgoing| returned.contains(&(it.key.as_str(), it.properties.message_id()));
    let unavailable = |why: &str| Err(PublishError::Unavailable(why.to_owned()));
    let judged =
        batch.iter().zip(confirmations).map(|(outgoing, confirmation)| match confirmation {
            Ok(Confirmation::Ack(_)) if was_returned(outgoing) => {
                Err(PublishError::Unroutable(outgoing.key.clone()))
            }
            // lapin attached another returned message to this confirmation. This message may have been
            // returned too: its returned copy may still come.
            Ok(Confirmation::Ack(Some(_))) if is_late => Err(late()),
            Ok(Confirmation::Ack(_)) => Ok(()),
            Ok(Confirmation::Nack(_)) => unavailable("the broker refused the message"),
            Ok(Confirmation::NotRequested) => unavailable("the channel does not confirm"),
            Err(error) => Err(error.clone()),
        });
    judged.collect()
}

fn unavailable(error: &lapin::Error) -> PublishError {
    PublishError::Unavailable(error.to_string())
}

fn late() -> PublishError {
    PublishError::Unavailable("the broker did not answer in time".to_owned())
}

/// A message that is ready to be sent to the broker.
#[derive(Clone)]
pub(super) struct Outgoing {
    exchange: &'static str,
    key: String,
    mandatory: bool,
    properties: BasicProperties,
    payload: Vec<u8>,
}

impl Outgoing {
    /// Addresses an event to all queues that are bound to its routing key, or to its only queue.
    fn event(message: Message) -> Self {
        let properties = properties(&message);
        let mandatory = message.must_arrive && !fault::is_off("mandatory");
        let (exchange, key) = match message.queue {
            Some(queue) => ("", queue),
            None => (EXCHANGE, message.routing_key),
        };
        Self { exchange, key, mandatory, properties, payload: message.payload }
    }

    /// Addresses a message to a delay queue.
    pub(super) fn delayed(queue: String, message: Message) -> Self {
        Self { exchange: "", key: queue, ..Self::event(message) }
    }

    /// Addresses a message to the queue of dead letters.
    pub(super) fn dead(properties: BasicProperties, payload: Vec<u8>, failure: &Failure) -> Self {
        let properties = with_failure(properties, failure);
        Self { exchange: "", key: DEAD_LETTERS.to_owned(), mandatory: true, properties, payload }
    }

    async fn send(&self, channel: &Channel) -> Result<PublisherConfirm, PublishError> {
        let Self { exchange, key, mandatory, properties, payload } = self;
        if key.len() > SHORT_STRING_BYTES {
            return Err(PublishError::Unpublishable("its routing key is too long"));
        }
        let (exchange, key) = ((*exchange).into(), key.as_str().into());
        let options = BasicPublishOptions { mandatory: *mandatory, ..Default::default() };
        let sent = channel.basic_publish(exchange, key, options, payload, properties.clone());
        sent.await.map_err(|error| unavailable(&error))
    }
}

/// The reason why a message was dead-lettered, and the queue where it happened.
pub(super) struct Failure {
    pub(super) queue: String,
    pub(super) reason: FailureReason,
    pub(super) error: String,
}

/// Adds the failure to the headers of a message.
fn with_failure(properties: BasicProperties, failure: &Failure) -> BasicProperties {
    let mut headers = properties.headers().clone().unwrap_or_default();
    set(&mut headers, "usher-queue", &failure.queue);
    set(&mut headers, "usher-reason", failure.reason.as_str());
    // All headers must fit into one frame.
    set(
        &mut headers,
        "usher-error",
        &failure.error.chars().take(MAX_ERROR_CHARS).collect::<String>(),
    );
    properties.with_headers(headers)
}

/// Reads the failure from the headers of a dead letter.
///
/// A consumer that dead-letters a message writes the headers `usher-…`. If they are missing, the broker did it. Then
/// the first entry of `x-death`, which is the newest, names the queue.
pub(super) fn failure(properties: &BasicProperties) -> Failure {
    let none = FieldTable::default();
    let headers = properties.headers().as_ref().unwrap_or(&none);
    if let Some(queue) = get(headers, "usher-queue") {
        let reason = get(headers, "usher-reason");
        let reason =
            FailureReason::ALL.into_iter().find(|known| reason.as_deref() == Some(known.as_str()));
        let reason = reason.unwrap_or(FailureReason::Unreadable);
        return Failure { queue, reason, error: get(headers, "usher-error").unwrap_or_default() };
    }
    let deaths = match headers.inner().get("x-death") {
        Some(AMQPValue::FieldArray(deaths)) => deaths.as_slice(),
        _ => &[],
    };
    let queue = match deaths.first() {
        Some(AMQPValue::FieldTable(death)) => get(death, "queue"),
        _ => None,
    };
    Failure {
        queue: queue.unwrap_or_default(),
        reason: FailureReason::DeliveryLimit,
        error: "it was delivered too often without an acknowledgement".to_owned(),
    }
}

fn set(headers: &mut FieldTable, name: &str, value: &str) {
    headers.insert(name.into(), AMQPValue::LongString(value.into()));
}

fn get(headers: &FieldTable, name: &str) -> Option<String> {
    match headers.inner().get(&ShortString::from(name))? {
        AMQPValue::LongString(text) => Some(String::from_utf8_lossy(text.as_bytes()).into_owned()),
        _ => None,
    }
}

/// The priority that quorum queues give a message without one. Any higher one overtakes it.
const NORMAL_PRIORITY: u8 = 4;

pub(super) fn properties(message: &Message) -> BasicProperties {
    let mut headers = FieldTable::default();
    let mut set = |name: &str, value: &str| set(&mut headers, name, value);
    set("cloudEvents:specversion", "1.0");
    set("cloudEvents:id", &message.id.to_string());
    set("cloudEvents:type", &message.routing_key);
    set("cloudEvents:source", &message.source);
    set("cloudEvents:subject", &message.subject.to_string());
    set("cloudEvents:time", &message.time.to_rfc3339());
    set("usher-attempt", &message.attempt.to_string());
    if let Some(traceparent) = &message.traceparent {
        set("traceparent", traceparent);
    }
    if let Some(queue) = &message.queue {
        set("usher-replayed-to", queue);
    }
    BasicProperties::default()
        .with_content_type("application/protobuf".into())
        .with_delivery_mode(2)
        .with_priority(NORMAL_PRIORITY + u8::from(message.has_priority))
        .with_message_id(message.id.to_string().into())
        .with_headers(headers)
}

fn id_of(properties: &BasicProperties) -> Option<Uuid> {
    properties.message_id().as_ref().and_then(|id| Uuid::parse_str(id.as_str()).ok())
}

/// Reads a message from the headers that [`properties`] writes.
///
/// `Err` returns the payload if the message is not an Usher message.
pub(super) fn read(
    properties: &BasicProperties,
    payload: Vec<u8>,
    redelivered: bool,
) -> Result<Message, Vec<u8>> {
    match without_payload(properties, redelivered) {
        Some(message) => Ok(Message { payload, ..message }),
        None => Err(payload),
    }
}

fn without_payload(properties: &BasicProperties, redelivered: bool) -> Option<Message> {
    let headers = properties.headers().as_ref()?;
    let get = |name: &str| get(headers, name);
    Some(Message {
        id: id_of(properties)?,
        routing_key: get("cloudEvents:type")?,
        source: get("cloudEvents:source")?,
        subject: Uuid::parse_str(&get("cloudEvents:subject")?).ok()?,
        time: get("cloudEvents:time")?.parse::<Time>().ok()?,
        payload: Vec::new(),
        traceparent: get("traceparent"),
        attempt: get("usher-attempt")?.parse().ok()?,
        queue: get("usher-replayed-to"),
        redelivered,
        // A delay queue and the queue of dead letters must not lose the message.
        must_arrive: true,
        has_priority: *properties.priority() > Some(NORMAL_PRIORITY),
    })
}
