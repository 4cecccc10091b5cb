//! Tests of RabbitMQ alone: lost connections, missing answers, a blocked broker, and its queues.

mod limits;
mod permissions;
mod refused;

use testkit::certificates::{FIRST, SECOND};
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::TcpStream,
    time::{Duration, Instant},
};

use super::*;
use crate::proxy::{BLOCKED, Proxy, UNBLOCKED};

const STOP: &[u8] = b"the proxy stops here";

async fn broker() -> servers::VirtualHost {
    servers::rabbitmq().await
}

fn bus(url: &str) -> Bus {
    open(&BusUrl::RabbitMq(url.to_owned()))
}

async fn channel(url: &str) -> lapin::Channel {
    let connection = lapin::Connection::connect(url, Default::default()).await.unwrap();
    connection.create_channel().await.unwrap()
}

/// The messages that a handler got: their identifiers, attempt numbers, and whether they were redelivered.
#[derive(Clone, Default)]
struct Deliveries(Arc<Mutex<Vec<(Uuid, u32, bool)>>>);

impl Deliveries {
    fn note(&self, message: &Message) {
        self.0.lock().unwrap().push((message.id, message.attempt, message.redelivered));
    }

    fn of(&self, message: &Message) -> Vec<(u32, bool)> {
        let seen = self.0.lock().unwrap();
        let of_it = seen.iter().filter(|(id, ..)| *id == message.id);
        of_it.map(|(_, attempt, redelivered)| (*attempt, *redelivered)).collect()
    }

    async fn wait_for(&self, message: &Message, expected: &[(u32, bool)]) {
        eventually(&format!("the handler sees the message as {expected:?}"), async || {
            (self.of(message) == expected).then_some(())
        })
        .await;
    }
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn a_slow_message_does_not_block_other_messages_after_a_reconnect() {
    let host = broker().await;
    let url = host.url.clone();
    let proxy = Proxy::start(&url).await;
    let publisher = bus(&url);
    let slow = message("test.created.v1");
    let refused = message("test.created.v1");
    let seen = Deliveries::default();
    let finish = CancellationToken::new();
    let has_ended = Arc::new(AtomicBool::new(false));
    let handler: Handler = {
        let seen = seen.clone();
        let finish = finish.clone();
        let has_ended = has_ended.clone();
        let slow = slow.id;
        let refused = refused.id;
        Arc::new(move |message| {
            seen.note(&message);
            let finish = finish.clone();
            let has_ended = has_ended.clone();
            Box::pin(async move {
                if message.id == slow && !message.redelivered {
                    finish.cancelled().await;
                    has_ended.store(true, Ordering::SeqCst);
                    return Err(HandlerError::Retry("too late".to_owned()));
                }
                match message.id == refused && message.attempt == 1 {
                    true => Err(HandlerError::Retry("not yet".to_owned())),
                    false => Ok(()),
                }
            })
        })
    };
    let _running = RunningConsumer::start(&bus(&proxy.url), LEFT, handler);
    publish(&publisher, &slow).await;
    seen.wait_for(&slow, &[(1, false)]).await;

    proxy.cut();
    let other = message("test.created.v1");
    publish(&publisher, &other).await;
    // The broker may also have delivered this message on the connection that was cut.
    eventually("the handler sees the other message", async || seen.of(&other).pop()).await;
    seen.wait_for(&slow, &[(1, false), (1, true)]).await;

    // The connection of the slow message is lost, and the broker has delivered the message again. A retry
    // would duplicate it. When the next refused message has come again, a duplicate would have arrived before
    // it.
    finish.cancel();
    eventually("the slow handler has ended", async || {
        has_ended.load(Ordering::SeqCst).then_some(())
    })
    .await;
    publish(&publisher, &refused).await;
    seen.wait_for(&refused, &[(1, false), (2, false)]).await;
    assert_eq!(seen.of(&slow), [(1, false), (1, true)]);
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn the_limit_of_a_queue_holds_across_all_connections() {
    let host = broker().await;
    let url = host.url.clone();
    let proxy = Proxy::start(&url).await;
    let publisher = bus(&url);
    let slow = message("test.created.v1");
    let seen = Deliveries::default();
    let received = ReceivedMessages::default();
    let now = Arc::new(AtomicU32::new(0));
    let max_running = Arc::new(AtomicU32::new(0));
    let handler: Handler = {
        let slow = slow.id;
        let seen = seen.clone();
        let keep = received.handler();
        let max_running = max_running.clone();
        Arc::new(move |message| {
            seen.note(&message);
            let is_slow = message.id == slow && !message.redelivered;
            let now = now.clone();
            let max_running = max_running.clone();
            let received = keep(message);
            Box::pin(async move {
                max_running.fetch_max(now.fetch_add(1, Ordering::SeqCst) + 1, Ordering::SeqCst);
                if is_slow {
                    std::future::pending().await
                }
                for _ in 0..20 {
                    tokio::task::yield_now().await;
                }
                now.fetch_sub(1, Ordering::SeqCst);
                received.await
            })
        })
    };
    let _running = RunningConsumer::start(&bus(&proxy.url), LEFT, handler);
    publish(&publisher, &slow).await;
    seen.wait_for(&slow, &[(1, false)]).await;
    proxy.cut();
    let batch: Vec<_> = (0..60).map(|_| message("test.created.v1")).collect();
    let answers = publisher.publish(batch).await;
    assert!(answers.iter().all(Result::is_ok), "{answers:?}");
    eventually("all messages are handled", async || (received.ids().len() == 61).then_some(()))
        .await;
    let max_running = max_running.load(Ordering::SeqCst);
    assert!((2..=4).contains(&max_running), "{max_running} at once");
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn a_handler_that_panics_ends_its_consumer() {
    let host = broker().await;
    let bus = bus(&host.url);
    let mut running = RunningConsumer::start(
        &bus,
        LEFT,
        Arc::new(|_| Box::pin(async { panic!("as a test expects") })),
    );
    publish(&bus, &message("test.created.v1")).await;
    eventually("the consumer has ended", async || running.task.is_finished().then_some(())).await;
    assert!((&mut running.task).await.unwrap_err().is_panic());
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn confirmed_messages_count_even_if_the_rest_of_their_batch_is_late() {
    let host = broker().await;
    let url = host.url.clone();
    let proxy = Proxy::start(&url).await;
    let bus = bus(&proxy.url);
    let _running =
        RunningConsumer::start(&self::bus(&url), LEFT, ReceivedMessages::default().handler());
    publish(&bus, &message("test.created.v1")).await;
    for (round, unknown) in [(1, None), (2, Some(5))] {
        let batch: Vec<_> = (0..30)
            .map(|index| match index {
                20 => Message { payload: STOP.to_vec(), ..message("test.created.v1") },
                _ if Some(index) == unknown => message("test.unknown.v1"),
                _ => message("test.created.v1"),
            })
            .collect();
        proxy.stop_at(STOP);
        let answers = bus.publish(batch.clone()).await;
        let mut late = 0;
        for (index, answer) in answers.iter().enumerate() {
            let is_late = matches!(answer, Err(PublishError::Unavailable(_)));
            late += usize::from(index < 20 && is_late);
            let is_as_expected = match index {
                _ if Some(index) == unknown => matches!(answer, Err(PublishError::Unroutable(_))),
                0..20 => answer.is_ok() || is_late,
                _ => is_late,
            };
            assert!(is_as_expected, "{index}: {answer:?}");
        }
        // lapin attaches a returned message to any confirmation that is pending. The result of that other
        // message is then unknown.
        assert!(late <= usize::from(unknown.is_some()), "{answers:?}");
        // The late confirmations of the first batch do not confirm messages of this one.
        let answers = bus.publish(batch[20..].to_vec()).await;
        assert!(answers.iter().all(Result::is_ok), "{answers:?}");
        assert_eq!(proxy.connections(), 1 + round);
    }
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn a_blocked_broker_is_unavailable_and_gets_no_more_connections() {
    let host = broker().await;
    let url = host.url.clone();
    let proxy = Proxy::start(&url).await;
    let bus = bus(&proxy.url);
    let _running =
        RunningConsumer::start(&self::bus(&url), LEFT, ReceivedMessages::default().handler());
    publish(&bus, &message("test.created.v1")).await;
    proxy.stop_at(STOP);
    let stopped = Message { payload: STOP.to_vec(), ..message("test.created.v1") };
    let publishing = {
        let bus = bus.clone();
        let stopped = stopped.clone();
        tokio::spawn(async move { bus.publish(vec![stopped]).await })
    };
    eventually("the proxy has stopped", async || proxy.has_stopped().then_some(())).await;
    proxy.send(BLOCKED);
    let answers = publishing.await.unwrap();
    assert!(matches!(answers[..], [Err(PublishError::Unavailable(_))]), "{answers:?}");

    assert!(!bus.is_available().await);
    let begun = Instant::now();
    for _ in 0..3 {
        let answers = bus.publish(vec![stopped.clone()]).await;
        assert!(matches!(answers[..], [Err(PublishError::Unavailable(_))]), "{answers:?}");
    }
    assert!(begun.elapsed() < Duration::from_secs(10), "a blocked broker fails at once");
    assert_eq!(proxy.connections(), 1);

    proxy.send(UNBLOCKED);
    eventually("the broker accepts messages again", async || {
        bus.is_available().await.then_some(())
    })
    .await;
    assert_eq!(bus.publish(vec![stopped]).await, [Ok(())]);
    assert_eq!(
        proxy.connections(),
        2,
        "the first connection may still get the confirmation of the cancelled publish"
    );
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn a_retry_that_the_broker_does_not_accept_delays_no_other_message() {
    let host = broker().await;
    let url = host.url.clone();
    let proxy = Proxy::start(&url).await;
    let publisher = bus(&url);
    let poison = Message { payload: STOP.to_vec(), ..message("test.created.v1") };
    let seen = Deliveries::default();
    let handler: Handler = {
        let seen = seen.clone();
        let poison = poison.id;
        Arc::new(move |message| {
            seen.note(&message);
            let refuses = message.id == poison && message.attempt == 1;
            Box::pin(async move {
                if refuses { Err(HandlerError::Retry("not yet".to_owned())) } else { Ok(()) }
            })
        })
    };
    let _running = RunningConsumer::start(&bus(&proxy.url), LEFT, handler);
    proxy.stop_at(STOP);
    publish(&publisher, &poison).await;
    eventually("the proxy has stopped at the retry", async || proxy.has_stopped().then_some(()))
        .await;
    // These are more messages than the broker delivers without an acknowledgement.
    let others: Vec<_> = (0..20).map(|_| message("test.created.v1")).collect();
    assert_eq!(publisher.publish(others.clone()).await, [const { Ok(()) }; 20]);
    for other in &others {
        seen.wait_for(other, &[(1, false)]).await;
    }
    assert_eq!(seen.of(&poison), [(1, false)]);
    seen.wait_for(&poison, &[(1, false), (2, false)]).await;
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn a_refused_message_is_held_while_its_delay_queue_is_missing() {
    let host = broker().await;
    let url = host.url.clone();
    let bus = bus(&url);
    let sent = message("test.created.v1");
    let seen = Deliveries::default();
    let handler: Handler = {
        let seen = seen.clone();
        let sent = sent.id;
        Arc::new(move |message| {
            seen.note(&message);
            let refuses = message.id == sent && message.attempt == 1;
            Box::pin(async move {
                if refuses { Err(HandlerError::Retry("not yet".to_owned())) } else { Ok(()) }
            })
        })
    };
    let _running = RunningConsumer::start(&bus, LEFT, handler.clone());
    publish(&bus, &message("test.created.v1")).await;
    let retries = "test.left.retry.50ms".into();
    channel(&url).await.queue_delete(retries, Default::default()).await.unwrap();
    publish(&bus, &sent).await;
    seen.wait_for(&sent, &[(1, false)]).await;
    // Another consumer declares the delay queue again.
    let _another = RunningConsumer::start(&bus, LEFT, handler);
    seen.wait_for(&sent, &[(1, false), (2, false)]).await;
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn a_dead_letter_is_held_while_it_cannot_be_stored() {
    let host = broker().await;
    let bus = bus(&host.url);
    let seen = Deliveries::default();
    let keeper: DeadLetterHandler = {
        let seen = seen.clone();
        Arc::new(move |dead| {
            seen.note(&dead.message.unwrap());
            let is_down = seen.0.lock().unwrap().len() < 4;
            Box::pin(async move {
                if is_down { Err("the database is down".to_owned()) } else { Ok(()) }
            })
        })
    };
    tokio::spawn(bus.consume_dead_letters(keeper, CancellationToken::new()));
    let handler: Handler =
        Arc::new(|_| Box::pin(async { Err(HandlerError::Reject("never".to_owned())) }));
    let _running = RunningConsumer::start(&bus, LEFT, handler);
    let sent = message("test.created.v1");
    publish(&bus, &sent).await;
    seen.wait_for(&sent, &[(1, false); 4]).await;
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn a_dead_letter_outlives_the_delivery_limit_of_its_queue() {
    let host = broker().await;
    let (_, vhost) = host.url.rsplit_once('/').unwrap();
    // RabbitMQ 4 has a limit of 20 for queues without one. This limit makes the test shorter.
    let policy = r#"{"pattern": "", "definition": {"delivery-limit": 2}}"#;
    management("PUT", &format!("/api/policies/{vhost}/limit"), policy).await;
    let bus = bus(&host.url);
    let received = ReceivedMessages::default();
    let running = RunningConsumer::start(&bus, LEFT, received.handler());
    publish(&bus, &message("test.created.v1")).await;
    eventually("the queue is declared", async || (!received.ids().is_empty()).then_some(())).await;
    running.stop.cancel();
    eventually("the consumer has stopped", async || running.task.is_finished().then_some(())).await;

    let sent = message("test.created.v1");
    publish(&bus, &sent).await;
    for _ in 0..3 {
        let channel = channel(&host.url).await;
        // It returns to its queue shortly after its channel has closed.
        eventually("the message returns", async || {
            channel.basic_get(LEFT.name.into(), Default::default()).await.unwrap()
        })
        .await;
        channel.close(200, "gone".into()).await.unwrap();
    }
    // The service that stores dead letters starts and stops while its database is down.
    for _ in 0..5 {
        let stop = CancellationToken::new();
        let seen = CancellationToken::new();
        let keeper: DeadLetterHandler = {
            let seen = seen.clone();
            Arc::new(move |_| {
                seen.cancel();
                Box::pin(async { Err("the database is down".to_owned()) })
            })
        };
        let keeping = tokio::spawn(bus.consume_dead_letters(keeper, stop.clone()));
        eventually("the dead letter comes", async || seen.is_cancelled().then_some(())).await;
        stop.cancel();
        keeping.await.unwrap();
    }
    let dead_letters = DeadLetters::keep(&bus);
    let dead = eventually("the dead letter", async || dead_letters.all().pop()).await;
    assert_eq!((dead.reason, dead.queue.as_str()), (FailureReason::DeliveryLimit, LEFT.name));
    assert_eq!(dead.message, Ok(sent));
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn only_a_broker_with_a_trusted_ca_gets_messages_over_tls() {
    let host = broker().await;
    let url = BusUrl::RabbitMq(host.url_with_tls.clone());
    let open = |authority| Bus::open(&url, authority, RetrySteps::default());
    let bus = open(Some(FIRST.authority));
    let received = ReceivedMessages::default();
    let _running = RunningConsumer::start(&bus, LEFT, received.handler());
    let first = message("test.created.v1");
    publish(&bus, &first).await;
    for authority in [None, Some(SECOND.authority)] {
        let answers = open(authority).publish(vec![message("test.created.v1")]).await;
        let [Err(PublishError::Unavailable(why))] = &answers[..] else { panic!("{answers:?}") };
        assert!(why.contains("UnknownIssuer"), "{why}");
    }
    let last = message("test.created.v1");
    publish(&bus, &last).await;
    eventually("the last message", async || received.ids().contains(&last.id).then_some(())).await;
    assert_eq!(received.ids(), [first.id, last.id]);
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn every_exchange_and_queue_with_other_arguments_is_reported() {
    for name in ["usher.dead-letters", "test.left.retry.50ms", "usher.events"] {
        let host = broker().await;
        let url = host.url.clone();
        let channel = channel(&url).await;
        let (queue, exchange) = Default::default();
        let queue = lapin::options::QueueDeclareOptions { durable: true, ..queue };
        if name == "usher.events" {
            let kind = lapin::ExchangeKind::Fanout;
            let declared =
                channel.exchange_declare(name.into(), kind, exchange, Default::default());
            declared.await.unwrap();
        } else {
            channel.queue_declare(name.into(), queue, Default::default()).await.unwrap();
        }
        let bus = bus(&url);
        let _running = RunningConsumer::start(&bus, LEFT, ReceivedMessages::default().handler());
        let obstacle =
            eventually("the conflict is reported", async || bus.declaration_conflict()).await;
        assert!(obstacle.starts_with(&format!("{name}: another version")), "{obstacle}");
        assert!(!obstacle.contains("test.left:"), "{obstacle}");
        if name == "usher.events" {
            channel.exchange_delete(name.into(), Default::default()).await.unwrap();
        } else {
            channel.queue_delete(name.into(), Default::default()).await.unwrap();
        }
        eventually("the conflict is no longer reported", async || {
            bus.declaration_conflict().is_none().then_some(())
        })
        .await;
    }
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn every_queue_has_the_arguments_that_prevent_message_loss() {
    let host = broker().await;
    let url = host.url.clone();
    let bus = bus(&url);
    let _running = RunningConsumer::start(&bus, LEFT, ReceivedMessages::default().handler());
    publish(&bus, &message("test.created.v1")).await;
    let (_, vhost) = url.rsplit_once('/').unwrap();
    let everywhere = [
        r#""x-queue-type":"quorum""#,
        r#""x-overflow":"reject-publish""#,
        r#""x-max-length":1000000"#,
    ];
    let dead_lettering = r#""x-dead-letter-strategy":"at-least-once""#;
    let of_each = [
        (
            "test.left",
            vec![
                dead_lettering,
                r#""x-dead-letter-exchange":"""#,
                r#""x-dead-letter-routing-key":"usher.dead-letters""#,
                r#""x-delivery-limit":20"#,
            ],
        ),
        (
            "test.left.retry.50ms",
            vec![
                dead_lettering,
                r#""x-dead-letter-exchange":"""#,
                r#""x-dead-letter-routing-key":"test.left""#,
                r#""x-message-ttl":50"#,
            ],
        ),
        ("usher.dead-letters", vec![]),
    ];
    for (queue, arguments) in of_each {
        let path = format!("/api/queues/{vhost}/{queue}?columns=arguments");
        let described = management("GET", &path, "").await;
        for argument in everywhere.iter().chain(&arguments) {
            assert!(described.contains(argument), "{queue} has no {argument}: {described}");
        }
    }
}

/// Returns an answer of the management API of the broker.
async fn management(method: &str, path: &str, body: &str) -> String {
    let url =
        std::env::var("USHER_TEST_RABBITMQ_MANAGEMENT_URL").expect("the URL of the management API");
    let (_, host) = url.rsplit_once('@').expect("credentials in it");
    let mut stream = TcpStream::connect(host).await.unwrap();
    // The account is guest:guest on all private servers.
    let length = body.len();
    let ask = format!(
        "{method} {path} HTTP/1.0\r\nhost: {host}\r\nauthorization: Basic Z3Vlc3Q6Z3Vlc3Q=\r\n\
         content-length: {length}\r\n\r\n{body}"
    );
    stream.write_all(ask.as_bytes()).await.unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).await.unwrap();
    answer
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn the_depth_of_a_queue_includes_its_refused_messages() {
    let host = broker().await;
    let long = RetrySteps(vec![Duration::from_secs(600)]);
    let bus = Bus::open(&BusUrl::RabbitMq(host.url.clone()), None, long);
    assert_eq!(bus.depth(LEFT.name).await, None, "there is no such queue yet");
    let handler: Handler =
        Arc::new(|_| Box::pin(async { Err(HandlerError::Retry("not yet".to_owned())) }));
    let _running = RunningConsumer::start(&bus, LEFT, handler);
    publish(&bus, &message("test.created.v1")).await;
    let expected = QueueDepth { messages: 1, ready: 0, deferred: 1, consumers: 1 };
    eventually("the message waits", async || {
        (bus.depth(LEFT.name).await == Some(expected)).then_some(())
    })
    .await;
}

#[tokio::test]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn a_message_waits_as_long_as_its_consumer_asks() {
    let host = broker().await;
    let open = |minutes: &[u64]| {
        let steps = RetrySteps(minutes.iter().map(|it| Duration::from_secs(60 * it)).collect());
        Bus::open(&BusUrl::RabbitMq(host.url.clone()), None, steps)
    };
    let bus = open(&[10, 20, 30]);
    let handler: Handler = Arc::new(|message| {
        let pause = Some(Duration::from_secs(60 * 15));
        Box::pin(async move { Err(HandlerError::retry(&message, pause, "busy".to_owned())) })
    });
    let _running = RunningConsumer::start(&bus, LEFT, handler);
    publish(&bus, &message("test.created.v1")).await;
    // Each of these sees only its own delay queues.
    let right = open(&[20]);
    let wrong = open(&[10, 30]);
    eventually("the message waits for 20 minutes", async || {
        let counts =
            [right.depth(LEFT.name).await?.messages, wrong.depth(LEFT.name).await?.messages];
        (counts == [1, 0]).then_some(())
    })
    .await;
}
