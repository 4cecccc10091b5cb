//! Tests of the contract that both buses keep.
//!
//! The publisher in these tests repeats every message that was not confirmed, as the relay does.

mod proxy;
mod rabbitmq;

use std::{
    io::{Read as _, Write as _},
    net::TcpStream,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, AtomicU32, Ordering},
    },
    time::Duration,
};

use bus::{
    Bus, BusUrl, DeadLetter, DeadLetterHandler, FailureReason, Handler, HandlerError, Message,
    PublishError, Queue, QueueDepth, RetrySteps,
};
use kernel::{Clock, Uuid};
use testkit::{DeadLetters, eventually, servers};
use tokio_util::sync::CancellationToken;

macro_rules! on_both_buses {
    ($($name:ident),* $(,)?) => {
        mod in_process {
            $(#[tokio::test]
            async fn $name() {
                super::$name(super::open(&super::BusUrl::Memory)).await;
            })*
        }
        mod on_rabbitmq {
            $(#[tokio::test]
            #[ignore = "needs RabbitMQ: cargo xtask test"]
            async fn $name() {
                let host = testkit::servers::rabbitmq().await;
                super::$name(super::open(&super::BusUrl::RabbitMq(host.url.clone()))).await;
            })*
        }
    };
}

on_both_buses!(
    a_message_reaches_every_bound_queue_unchanged,
    consumers_of_one_queue_share_the_work,
    a_message_without_a_bound_queue_is_not_confirmed,
    one_unroutable_message_does_not_fail_the_rest_of_its_batch,
    a_message_that_need_not_arrive_is_confirmed_without_a_queue,
    a_message_that_need_not_arrive_reaches_a_bound_queue,
    a_refused_message_comes_again_and_counts_its_attempts,
    a_postponed_message_comes_again_and_uses_no_attempt,
    a_rejected_message_becomes_a_dead_letter_and_the_next_message_arrives,
    a_message_becomes_a_dead_letter_after_its_last_retry,
    the_bus_accepts_the_attempt_number_of_a_consumer_that_counts,
    a_dead_letter_that_cannot_be_stored_comes_again,
    a_replayed_message_reaches_only_its_own_queue,
    a_queue_limits_how_many_messages_are_handled_at_once,
    a_stopping_consumer_finishes_the_message_that_it_has_begun,
);

fn open(url: &BusUrl) -> Bus {
    Bus::open(url, None, RetrySteps([50; 5].map(Duration::from_millis).to_vec()))
}

const LEFT: Queue = Queue { name: "test.left", bindings: &["test.created.v1"], concurrency: 4 };
const RIGHT: Queue =
    Queue { name: "test.right", bindings: &["test.created.v1", "test.other.v1"], concurrency: 4 };

fn message(routing_key: &str) -> Message {
    Message {
        id: Clock::System.new_id(),
        routing_key: routing_key.to_owned(),
        source: "usher/test".to_owned(),
        subject: Clock::System.new_id(),
        time: Clock::System.now(),
        payload: b"\x00payload\xff".to_vec(),
        traceparent: Some("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01".to_owned()),
        attempt: 1,
        must_arrive: true,
        queue: None,
        redelivered: false,
        has_priority: false,
    }
}

/// A consumer that runs until it is dropped.
struct RunningConsumer {
    stop: CancellationToken,
    task: tokio::task::JoinHandle<()>,
}

impl RunningConsumer {
    fn start(bus: &Bus, queue: Queue, handler: Handler) -> Self {
        let stop = CancellationToken::new();
        let task = tokio::spawn(bus.consume(queue, handler, stop.clone()));
        Self { stop, task }
    }
}

impl Drop for RunningConsumer {
    fn drop(&mut self) {
        self.stop.cancel();
    }
}

/// Handles every message and remembers it.
#[derive(Clone, Default)]
struct ReceivedMessages(Arc<Mutex<Vec<Message>>>);

impl ReceivedMessages {
    fn handler(&self) -> Handler {
        let received = self.clone();
        Arc::new(move |message| {
            let received = received.clone();
            Box::pin(async move {
                received.0.lock().unwrap().push(message);
                Ok(())
            })
        })
    }

    fn ids(&self) -> Vec<Uuid> {
        let mut ids: Vec<_> = self.0.lock().unwrap().iter().map(|message| message.id).collect();
        ids.sort_unstable();
        ids.dedup();
        ids
    }
}

/// Publishes a message until it is confirmed, and counts the attempts as the relay does.
async fn publish(bus: &Bus, message: &Message) {
    let attempts = AtomicU32::new(0);
    eventually("the message is confirmed", async || {
        let attempt = attempts.fetch_add(1, Ordering::SeqCst) + 1;
        let again = match bus {
            Bus::Memory(_) => Message { attempt, ..message.clone() },
            Bus::RabbitMq(_) => message.clone(),
        };
        match bus.publish(vec![again]).await.remove(0) {
            Ok(()) => Some(()),
            // The message was postponed, which does not count as an attempt.
            Err(PublishError::Defer(..)) => {
                attempts.fetch_sub(1, Ordering::SeqCst);
                None
            }
            Err(_) => None,
        }
    })
    .await;
}

async fn a_message_reaches_every_bound_queue_unchanged(bus: Bus) {
    let left = ReceivedMessages::default();
    let right = ReceivedMessages::default();
    let _left = RunningConsumer::start(&bus, LEFT, left.handler());
    let _right = RunningConsumer::start(&bus, RIGHT, right.handler());
    let other = message("test.other.v1");
    publish(&bus, &other).await;
    // When this message has reached both queues, both are declared.
    let sent = message("test.created.v1");
    eventually("both queues get the message", async || {
        publish(&bus, &sent).await;
        (left.ids() == [sent.id] && right.ids().contains(&sent.id)).then_some(())
    })
    .await;
    eventually("the other message arrives", async || right.ids().contains(&other.id).then_some(()))
        .await;
    assert_eq!(left.ids(), [sent.id], "the left queue is not bound to the other event");
    assert_eq!(left.0.lock().unwrap()[0], sent);
}

async fn consumers_of_one_queue_share_the_work(bus: Bus) {
    let one = ReceivedMessages::default();
    let two = ReceivedMessages::default();
    let _one = RunningConsumer::start(&bus, LEFT, one.handler());
    let _two = RunningConsumer::start(&bus, LEFT, two.handler());
    publish(&bus, &message("test.created.v1")).await;
    let messages: Vec<_> = (0..50).map(|_| message("test.created.v1")).collect();
    let answers = bus.publish(messages.clone()).await;
    assert!(answers.iter().all(Result::is_ok), "{answers:?}");
    eventually("all messages are handled", async || {
        let handled = one.0.lock().unwrap().len() + two.0.lock().unwrap().len();
        (handled >= 51).then_some(())
    })
    .await;
    let mut ids = [one.ids(), two.ids()].concat();
    ids.sort_unstable();
    let all = ids.len();
    ids.dedup();
    assert_eq!((all, ids.len()), (51, 51), "each message was handled once");
}

async fn a_message_without_a_bound_queue_is_not_confirmed(bus: Bus) {
    let answers = bus.publish(vec![message("test.unknown.v1")]).await;
    assert_eq!(answers, [Err(PublishError::Unroutable("test.unknown.v1".to_owned()))]);
}

async fn one_unroutable_message_does_not_fail_the_rest_of_its_batch(bus: Bus) {
    let received = ReceivedMessages::default();
    let _running = RunningConsumer::start(&bus, LEFT, received.handler());
    publish(&bus, &message("test.created.v1")).await;
    for lost in [0, 7, 29] {
        let key = |index| if index == lost { "test.unknown.v1" } else { "test.created.v1" };
        let batch: Vec<_> = (0..30).map(|index| message(key(index))).collect();
        let answers = bus.publish(batch).await;
        for (index, answer) in answers.iter().enumerate() {
            assert_eq!(answer.is_err(), index == lost, "{index}: {answer:?}");
        }
    }
}

async fn a_message_that_need_not_arrive_is_confirmed_without_a_queue(bus: Bus) {
    let optional = Message { must_arrive: false, ..message("test.unknown.v1") };
    let lost = message("test.unknown.v1");
    let answers = bus.publish(vec![optional.clone(), lost, optional]).await;
    let unroutable = Err(PublishError::Unroutable("test.unknown.v1".to_owned()));
    assert_eq!(answers, [Ok(()), unroutable, Ok(())]);
}

async fn a_message_that_need_not_arrive_reaches_a_bound_queue(bus: Bus) {
    let received = ReceivedMessages::default();
    let _running = RunningConsumer::start(&bus, LEFT, received.handler());
    // When this message has arrived, the queue is declared.
    publish(&bus, &message("test.created.v1")).await;
    let optional = Message { must_arrive: false, ..message("test.created.v1") };
    publish(&bus, &optional).await;
    let got = eventually("the optional message arrives", async || {
        received.0.lock().unwrap().iter().find(|got| got.id == optional.id).cloned()
    })
    .await;
    assert_eq!(got, Message { must_arrive: true, ..optional });
}

async fn a_refused_message_comes_again_and_counts_its_attempts(bus: Bus) {
    let attempts = Arc::new(Mutex::new(Vec::new()));
    let seen = attempts.clone();
    let handler: Handler = Arc::new(move |message| {
        seen.lock().unwrap().push(message.attempt);
        let refused = message.attempt < 3;
        Box::pin(async move {
            if refused { Err(HandlerError::Retry("not yet".to_owned())) } else { Ok(()) }
        })
    });
    let _running = RunningConsumer::start(&bus, LEFT, handler);
    publish(&bus, &message("test.created.v1")).await;
    eventually("the third attempt", async || attempts.lock().unwrap().contains(&3).then_some(()))
        .await;
    assert_eq!(*attempts.lock().unwrap(), [1, 2, 3]);
}

async fn a_postponed_message_comes_again_and_uses_no_attempt(bus: Bus) {
    let attempts = Arc::new(Mutex::new(Vec::new()));
    let seen = attempts.clone();
    // The message is postponed more often than there are attempts.
    let handler: Handler = Arc::new(move |message| {
        let mut seen = seen.lock().unwrap();
        seen.push(message.attempt);
        let later = HandlerError::Defer(Duration::from_millis(70), "not yet".to_owned());
        let answer = if seen.len() < 10 { Err(later) } else { Ok(()) };
        Box::pin(async { answer })
    });
    let _running = RunningConsumer::start(&bus, LEFT, handler);
    publish(&bus, &message("test.created.v1")).await;
    eventually("the tenth delivery", async || (attempts.lock().unwrap().len() == 10).then_some(()))
        .await;
    assert_eq!(*attempts.lock().unwrap(), [1; 10]);
}

async fn a_rejected_message_becomes_a_dead_letter_and_the_next_message_arrives(bus: Bus) {
    let dead_letters = DeadLetters::keep(&bus);
    let seen = Arc::new(AtomicU32::new(0));
    let poison = message("test.created.v1");
    let count = seen.clone();
    let id = poison.id;
    let received = ReceivedMessages::default();
    let keep = received.handler();
    let handler: Handler = Arc::new(move |message| {
        if message.id != id {
            return keep(message);
        }
        count.fetch_add(1, Ordering::SeqCst);
        Box::pin(async { Err(HandlerError::Reject("never".to_owned())) })
    });
    let _running = RunningConsumer::start(&bus, LEFT, handler);
    publish(&bus, &poison).await;
    let next = message("test.created.v1");
    publish(&bus, &next).await;
    eventually("the next message", async || received.ids().contains(&next.id).then_some(())).await;
    let dead = eventually("a dead letter", async || dead_letters.all().pop()).await;
    let expected = DeadLetter {
        queue: LEFT.name.to_owned(),
        reason: FailureReason::Rejected,
        error: "never".to_owned(),
        message: Ok(poison),
    };
    assert_eq!(dead, expected);
    assert_eq!(seen.load(Ordering::SeqCst), 1);
}

async fn a_message_becomes_a_dead_letter_after_its_last_retry(bus: Bus) {
    let dead_letters = DeadLetters::keep(&bus);
    let handler: Handler = Arc::new(move |message| {
        let why = format!("attempt {}", message.attempt);
        Box::pin(async { Err(HandlerError::Retry(why)) })
    });
    let _running = RunningConsumer::start(&bus, LEFT, handler);
    let sent = message("test.created.v1");
    publish(&bus, &sent).await;
    let dead = eventually("a dead letter", async || dead_letters.all().pop()).await;
    assert_eq!((dead.reason, dead.error.as_str()), (FailureReason::Exhausted, "attempt 6"));
    let message = dead.message.expect("an Usher message");
    assert_eq!((message.id, message.attempt), (sent.id, 6), "one attempt and five retries");
}

async fn the_bus_accepts_the_attempt_number_of_a_consumer_that_counts(bus: Bus) {
    let dead_letters = DeadLetters::keep(&bus);
    let handler: Handler = Arc::new(|message| {
        assert_eq!(message.attempt, 1);
        Box::pin(async {
            Err(HandlerError::RetryAttempt(6, Duration::ZERO, "failed again".to_owned()))
        })
    });
    let _running = RunningConsumer::start(&bus, LEFT, handler);
    publish(&bus, &message("test.created.v1")).await;
    let dead = eventually("a dead letter", async || dead_letters.all().pop()).await;
    assert_eq!((dead.reason, dead.error.as_str()), (FailureReason::Exhausted, "failed again"));
    assert_eq!(dead.message.expect("an Usher message").attempt, 6);
}

async fn a_dead_letter_that_cannot_be_stored_comes_again(bus: Bus) {
    let asked = Arc::new(AtomicU32::new(0));
    let count = asked.clone();
    let keeper: DeadLetterHandler = Arc::new(move |_| {
        let first = count.fetch_add(1, Ordering::SeqCst) == 0;
        Box::pin(async move { if first { Err("the database is down".to_owned()) } else { Ok(()) } })
    });
    tokio::spawn(bus.consume_dead_letters(keeper, CancellationToken::new()));
    let handler: Handler =
        Arc::new(|_| Box::pin(async { Err(HandlerError::Reject("never".to_owned())) }));
    let _running = RunningConsumer::start(&bus, LEFT, handler);
    publish(&bus, &message("test.created.v1")).await;
    eventually("the dead letter comes twice", async || {
        (asked.load(Ordering::SeqCst) == 2).then_some(())
    })
    .await;
}

async fn a_replayed_message_reaches_only_its_own_queue(bus: Bus) {
    let left = ReceivedMessages::default();
    let right = ReceivedMessages::default();
    let _left = RunningConsumer::start(&bus, LEFT, left.handler());
    let _right = RunningConsumer::start(&bus, RIGHT, right.handler());
    let both = message("test.created.v1");
    eventually("both queues are bound", async || {
        publish(&bus, &both).await;
        (left.ids() == [both.id] && right.ids() == [both.id]).then_some(())
    })
    .await;
    let replayed = Message { queue: Some(RIGHT.name.to_owned()), ..message("test.created.v1") };
    publish(&bus, &replayed).await;
    eventually("the replayed message arrives", async || {
        right.ids().contains(&replayed.id).then_some(())
    })
    .await;
    let got = right.0.lock().unwrap().last().cloned();
    assert_eq!(got.as_ref(), Some(&replayed), "the consumer sees that the message is replayed");
    // The left queue gets the message that was published next, but not the replayed one.
    let marker = message("test.created.v1");
    publish(&bus, &marker).await;
    eventually("the marker", async || left.ids().contains(&marker.id).then_some(())).await;
    assert!(!left.ids().contains(&replayed.id));

    let nowhere = Message { queue: Some("test.nowhere".to_owned()), ..message("test.created.v1") };
    let answers = bus.publish(vec![nowhere]).await;
    assert!(matches!(answers[..], [Err(PublishError::Unroutable(_))]), "{answers:?}");
}

async fn a_queue_limits_how_many_messages_are_handled_at_once(bus: Bus) {
    let now = Arc::new(AtomicU32::new(0));
    let max_running = Arc::new(AtomicU32::new(0));
    let received = ReceivedMessages::default();
    let at_once = now.clone();
    let peak = max_running.clone();
    let keep = received.handler();
    let handler: Handler = Arc::new(move |message| {
        let at_once = at_once.clone();
        let peak = peak.clone();
        let received = keep(message);
        Box::pin(async move {
            peak.fetch_max(at_once.fetch_add(1, Ordering::SeqCst) + 1, Ordering::SeqCst);
            for _ in 0..20 {
                tokio::task::yield_now().await;
            }
            at_once.fetch_sub(1, Ordering::SeqCst);
            received.await
        })
    });
    let _running = RunningConsumer::start(&bus, LEFT, handler);
    publish(&bus, &message("test.created.v1")).await;
    let batch: Vec<_> = (0..60).map(|_| message("test.created.v1")).collect();
    bus.publish(batch).await;
    eventually("all messages are handled", async || (received.ids().len() == 61).then_some(()))
        .await;
    let max_running = max_running.load(Ordering::SeqCst);
    assert!((2..=4).contains(&max_running), "{max_running} at once");
}

#[tokio::test]
async fn a_message_with_priority_overtakes_a_backlog_in_process() {
    assert!(priority_overtakes(open(&BusUrl::Memory)).await);
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn a_message_with_priority_overtakes_a_backlog_from_rabbitmq_4() {
    let host = servers::rabbitmq().await;
    // The client library does not show the version, which the server names in its greeting.
    let server = host.url.parse::<lapin::uri::AMQPUri>().unwrap().authority;
    let mut socket = TcpStream::connect((server.host, server.port)).unwrap();
    socket.write_all(b"AMQP\0\0\x09\x01").unwrap();
    let mut greeting = [0; 2_048];
    let length = socket.read(&mut greeting).unwrap();
    let version = greeting[..length].windows(14).find(|it| it.starts_with(b"versionS")).unwrap();
    let overtakes = priority_overtakes(open(&BusUrl::RabbitMq(host.url.clone()))).await;
    assert_eq!(overtakes, !version.ends_with(b"3."));
}

async fn priority_overtakes(bus: Bus) -> bool {
    let start = CancellationToken::new();
    let received = ReceivedMessages::default();
    let started = start.clone();
    let keep = received.handler();
    let handler: Handler = Arc::new(move |message| {
        let started = started.clone();
        let received = keep(message);
        Box::pin(async move {
            started.cancelled().await;
            tokio::task::yield_now().await;
            received.await
        })
    });
    let _running = RunningConsumer::start(&bus, LEFT, handler);
    // In one process, a publish waits for the consumer.
    if matches!(bus, Bus::Memory(_)) {
        start.cancel();
    }
    publish(&bus, &message("test.created.v1")).await;
    let mut batch: Vec<_> = (0..28).map(|_| message("test.created.v1")).collect();
    batch.push(Message { has_priority: true, ..message("test.created.v1") });
    bus.publish(batch).await;
    start.cancel();
    eventually("all messages are handled", async || (received.ids().len() == 30).then_some(()))
        .await;
    received.0.lock().unwrap()[..15].iter().any(|it| it.has_priority)
}

async fn a_stopping_consumer_finishes_the_message_that_it_has_begun(bus: Bus) {
    let begun = Arc::new(AtomicBool::new(false));
    let finish = CancellationToken::new();
    let received = ReceivedMessages::default();
    let started = begun.clone();
    let finished = finish.clone();
    let keep = received.handler();
    let handler: Handler = Arc::new(move |message| {
        let started = started.clone();
        let finished = finished.clone();
        let received = keep(message);
        Box::pin(async move {
            started.store(true, Ordering::SeqCst);
            finished.cancelled().await;
            received.await
        })
    });
    let running = RunningConsumer::start(&bus, LEFT, handler);
    let publishing = {
        let bus = bus.clone();
        let message = message("test.created.v1");
        tokio::spawn(async move { publish(&bus, &message).await })
    };
    eventually("the handler has begun", async || begun.load(Ordering::SeqCst).then_some(())).await;
    running.stop.cancel();
    tokio::task::yield_now().await;
    assert!(!running.task.is_finished(), "the consumer waits for its handler");
    finish.cancel();
    eventually("the consumer has stopped", async || running.task.is_finished().then_some(())).await;
    assert_eq!(received.ids().len(), 1);
    publishing.await.unwrap();
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn on_rabbitmq_a_queue_with_other_arguments_is_reported() {
    let host = servers::rabbitmq().await;
    let url = host.url.clone();
    let connection = lapin::Connection::connect(&url, Default::default()).await.unwrap();
    let channel = connection.create_channel().await.unwrap();
    let options = lapin::options::QueueDeclareOptions { durable: true, ..Default::default() };
    channel.queue_declare(LEFT.name.into(), options, Default::default()).await.unwrap();

    let bus = open(&BusUrl::RabbitMq(url));
    let received = ReceivedMessages::default();
    let _running = RunningConsumer::start(&bus, LEFT, received.handler());
    let obstacle =
        eventually("the conflict is reported", async || bus.declaration_conflict()).await;
    assert!(obstacle.contains(LEFT.name), "{obstacle}");
    channel.queue_delete(LEFT.name.into(), Default::default()).await.unwrap();
    eventually("the consumer gets messages", async || {
        publish(&bus, &message("test.created.v1")).await;
        (!received.ids().is_empty()).then_some(())
    })
    .await;
    assert_eq!(bus.declaration_conflict(), None);
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn on_rabbitmq_a_foreign_message_becomes_a_dead_letter_unchanged() {
    let host = servers::rabbitmq().await;
    let url = host.url.clone();
    let bus = open(&BusUrl::RabbitMq(url.clone()));
    let received = ReceivedMessages::default();
    let dead_letters = DeadLetters::keep(&bus);
    let _running = RunningConsumer::start(&bus, LEFT, received.handler());
    publish(&bus, &message("test.created.v1")).await;
    let connection = lapin::Connection::connect(&url, Default::default()).await.unwrap();
    let channel = connection.create_channel().await.unwrap();
    let queue = LEFT.name.into();
    let options = Default::default();
    let noise = channel.basic_publish("".into(), queue, options, b"noise", Default::default());
    noise.await.unwrap().await.unwrap();
    let dead = eventually("a dead letter", async || dead_letters.all().pop()).await;
    assert_eq!((dead.reason, dead.message), (FailureReason::Unreadable, Err(b"noise".to_vec())));
    assert_eq!(dead.queue, LEFT.name);
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn on_rabbitmq_a_message_that_crashes_its_consumer_becomes_a_dead_letter() {
    let host = servers::rabbitmq().await;
    let url = host.url.clone();
    let bus = open(&BusUrl::RabbitMq(url.clone()));
    let received = ReceivedMessages::default();
    let dead_letters = DeadLetters::keep(&bus);
    let running = RunningConsumer::start(&bus, LEFT, received.handler());
    publish(&bus, &message("test.created.v1")).await;
    eventually("the queue is declared", async || (!received.ids().is_empty()).then_some(())).await;
    running.stop.cancel();
    eventually("the consumer has stopped", async || running.task.is_finished().then_some(())).await;

    // A consumer takes the message and disappears, again and again.
    let sent = message("test.created.v1");
    publish(&bus, &sent).await;
    let connection = lapin::Connection::connect(&url, Default::default()).await.unwrap();
    let dead = eventually("a dead letter", async || {
        let channel = connection.create_channel().await.unwrap();
        let taken = channel.basic_get(LEFT.name.into(), Default::default()).await.unwrap();
        drop(taken);
        channel.close(200, "gone".into()).await.unwrap();
        dead_letters.all().pop()
    })
    .await;
    assert_eq!((dead.reason, dead.queue.as_str()), (FailureReason::DeliveryLimit, LEFT.name));
    assert_eq!(dead.message.map(|message| message.id), Ok(sent.id));
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn on_rabbitmq_a_refused_login_differs_from_an_absent_broker() {
    let host = servers::rabbitmq().await;
    let log_in = async |url: &str| open(&BusUrl::RabbitMq(url.to_owned())).log_in().await;
    log_in(&host.url).await.unwrap();
    let wrong = host.url.replacen("guest:guest@", "guest:wrong@", 1);
    for refused in [wrong, format!("{}-missing", host.url)] {
        let error = log_in(&refused).await.unwrap_err();
        assert!(error.is_refused(), "{error:?}");
    }
    let absent = log_in("amqp://127.0.0.1:1").await.unwrap_err();
    assert!(!absent.is_refused(), "{absent:?}");
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn on_rabbitmq_any_node_of_the_url_is_used() {
    let host = servers::rabbitmq().await;
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let url = host.url.replacen('@', &format!("@127.0.0.1:1,{},", silent.local_addr().unwrap()), 1);
    let bus = open(&BusUrl::parse(&url).unwrap());
    let received = ReceivedMessages::default();
    let _running = RunningConsumer::start(&bus, LEFT, received.handler());
    let sent = message("test.created.v1");
    publish(&bus, &sent).await;
    eventually("the message arrives", async || received.ids().contains(&sent.id).then_some(()))
        .await;

    let wrong = host.url.replacen("guest:guest@", "guest:wrong@", 1);
    let (node, virtual_host) = wrong.rsplit_once('/').unwrap();
    let wrong = BusUrl::parse(&format!("{node},127.0.0.1:1/{virtual_host}")).unwrap();
    assert!(open(&wrong).log_in().await.unwrap_err().is_refused());
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn on_rabbitmq_a_node_that_confirms_nothing_is_left_for_the_next() {
    let host = servers::rabbitmq().await;
    let (first, _) = testkit::proxy::Proxy::before(&host.url).await;
    let url = host.url.replacen('@', &format!("@{},", first.address()), 1);
    let bus = open(&BusUrl::parse(&url).unwrap());
    let send = async || {
        let optional = Message { must_arrive: false, ..message("test.created.v1") };
        bus.publish(vec![optional]).await.remove(0)
    };
    send().await.unwrap();
    first.silence_open_connections();
    send().await.unwrap_err();
    eventually("the next connection confirms", async || send().await.ok()).await;
    // The first node still accepts connections, but none of them is in use.
    first.set(testkit::proxy::Mode::Cut);
    eventually("another message is confirmed", async || send().await.ok()).await;
    assert_eq!(first.held(), 0);
}
