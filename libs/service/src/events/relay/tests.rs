//! Tests of the outbox relay.

use std::sync::atomic::{AtomicU32, Ordering};

use api::identity::v1::{AccountMail, AccountMailDue};
use bus::{BusUrl, Handler, Queue};
use kernel::Uuid;
use sea_orm::EntityTrait as _;

use super::*;

fn relay(database: &Database, bus: Bus, clock: &Clock) -> Relay {
    Relay {
        service: "test",
        database: database.clone(),
        bus,
        clock: clock.clone(),
        steps: RetrySteps::default(),
        window: 1,
        instruments: Instruments::new(),
        leases: Mutex::default(),
    }
}

/// Claims and publishes the events that are due.
async fn publish(relay: &Relay) -> Next {
    let rows = relay.claim().await.unwrap().rows;
    relay.publish(rows, Instant::now(), &Semaphore::new(1)).await
}

async fn write(database: &Database, clock: &Clock, subject: Uuid) {
    let tx = database.begin().await.unwrap();
    crate::publish(&tx, clock, [crate::Event::required("test.created.v1", subject, &())])
        .await
        .unwrap();
    tx.commit().await.unwrap();
}

const QUEUE: Queue = Queue { name: "test", bindings: &["test.created.v1"], concurrency: 1 };

async fn tables(folder: &tempfile::TempDir) -> Database {
    let url = db::DatabaseUrl::Sqlite(folder.path().to_owned());
    let tables = db::migration::Tables::new("test", "");
    db::migration::migrate(&url, &tables, "test").await.unwrap();
    Database::connect(&url, "test", 2).await.unwrap()
}

#[tokio::test]
async fn a_code_leaves_before_earlier_resets_and_with_priority() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let clock = Clock::System;
    let kinds =
        [AccountMail::PasswordReset, AccountMail::SignInCode, AccountMail::VerificationCode];
    let events = kinds.map(|kind| {
        let data = AccountMailDue { mail: kind.into(), ..Default::default() };
        crate::Event::required(api::events::ACCOUNT_MAIL, clock.new_id(), &data)
    });
    let tx = database.begin().await.unwrap();
    crate::publish(&tx, &clock, events).await.unwrap();
    tx.commit().await.unwrap();

    let relay = relay(&database, Bus::open(&BusUrl::Memory, None, RetrySteps::default()), &clock);
    for is_code in [true, true, false] {
        assert_eq!(relay.message(&relay.claim().await.unwrap().rows[0]).has_priority, is_code);
    }
}

#[tokio::test]
async fn an_event_that_a_crashed_process_had_claimed_is_sent_at_once() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let clock = Clock::Manual(kernel::ManualClock::at(Clock::System.now()));
    write(&database, &clock, clock.new_id()).await;
    // A process that has ended had claimed the event. The clock is stopped, so the lease never expires.
    assert_eq!(outbox::claim(&database, clock.now(), LEASE, 1).await.unwrap().rows.len(), 1);

    let bus = Bus::open(&BusUrl::Memory, None, RetrySteps::default());
    let stop = CancellationToken::new();
    let stopping = stop.clone();
    let handler: Handler = Arc::new(move |_| {
        stopping.cancel();
        Box::pin(async { Ok(()) })
    });
    let _bound = bus.consume(QUEUE, handler, CancellationToken::new());
    let relay = relay(&database, bus, &clock);
    tokio::time::timeout(Duration::from_secs(10), relay.run(stop))
        .await
        .expect("the event is handled");
    assert_eq!(outbox::backlog(&database).await.unwrap().waiting, 0);
}

async fn available_at(database: &Database) -> kernel::Time {
    outbox::Entity::find().one(database.read()).await.unwrap().unwrap().available_at
}

#[tokio::test]
async fn a_stopping_relay_renews_the_lease_of_a_busy_consumer() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let time = kernel::ManualClock::at(Clock::System.now());
    let clock = Clock::Manual(time.clone());
    write(&database, &clock, clock.new_id()).await;
    let bus = Bus::open(&BusUrl::Memory, None, RetrySteps::default());
    let stop = CancellationToken::new();
    let stopping = stop.clone();
    let handler: Handler = Arc::new(move |_| {
        stopping.cancel();
        Box::pin(std::future::pending())
    });
    let _bound = bus.consume(QUEUE, handler, CancellationToken::new());
    tokio::spawn(relay(&database, bus, &clock).run(stop.clone()));
    stop.cancelled().await;
    // The first renewal may still be that of a claim.
    for _ in 0..2 {
        time.advance(LEASE / 2);
        let is_renewed =
            async || (available_at(&database).await == clock.now() + lease()).then_some(());
        testkit::eventually("the lease is renewed", is_renewed).await;
    }
}

#[tokio::test]
async fn a_holder_survives_the_loss_of_its_lease() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let time = kernel::ManualClock::at(Clock::System.now());
    let clock = Clock::Manual(time.clone());
    write(&database, &clock, clock.new_id()).await;
    let bus = Bus::open(&BusUrl::Memory, None, RetrySteps::default());
    let holder = Arc::new(relay(&database, bus, &clock));
    let rows = holder.claim().await.unwrap().rows;
    let hold = holder.hold(&rows);
    let wait_after_claim = async |passed| {
        time.advance(passed);
        assert_eq!(holder.claim().await.unwrap().rows, []);
        available_at(&database).await - clock.now()
    };
    assert_eq!(wait_after_claim(LEASE * 2).await, lease(), "the database was away");

    // The lease is lost, so either relay may claim the event.
    outbox::release(&database, clock.now()).await.unwrap();
    assert_eq!(wait_after_claim(LEASE / 60).await, lease());
    outbox::release(&database, clock.now()).await.unwrap();
    outbox::claim(&database, clock.now(), LEASE * 30, 1).await.unwrap();
    assert_eq!(wait_after_claim(LEASE).await, LEASE * 29);

    outbox::postpone(&database, &[rows[0].id], clock.now() + LEASE * 11 / 10).await.unwrap();
    assert_eq!(wait_after_claim(LEASE).await, LEASE / 10, "no renewal overwrites an outcome");
    drop(hold);
    time.advance(LEASE);
    assert_eq!(holder.claim().await.unwrap().rows.len(), 1);
}

#[tokio::test]
async fn events_of_one_subject_are_sent_without_a_pause_between_them() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let clock = Clock::System;
    let subject = Clock::System.new_id();
    let events = 20;
    for _ in 0..events {
        write(&database, &clock, subject).await;
    }
    let bus = Bus::open(&BusUrl::Memory, None, RetrySteps::default());
    let stop = CancellationToken::new();
    let stopping = stop.clone();
    let left = AtomicU32::new(events);
    let times = Arc::new(std::sync::Mutex::new(Vec::new()));
    let handler: Handler = Arc::new({
        let times = times.clone();
        move |_| {
            times.lock().unwrap().push(Instant::now());
            if left.fetch_sub(1, Ordering::SeqCst) == 1 {
                stopping.cancel();
            }
            Box::pin(async { Ok(()) })
        }
    });
    let _bound = bus.consume(QUEUE, handler, CancellationToken::new());
    let relaying = relay(&database, bus, &clock).run(stop);
    tokio::time::timeout(Duration::from_secs(60), relaying).await.expect("all events are handled");
    // A poll waits at least half of its pause.
    let times = times.lock().unwrap();
    let mut pauses: Vec<_> = times.windows(2).map(|pair| pair[1] - pair[0]).collect();
    pauses.sort_unstable();
    assert!(pauses[pauses.len() * 3 / 4] < POLL_INTERVAL / 2, "events wait for polls: {pauses:?}");
}

#[tokio::test]
async fn an_event_that_waited_too_long_is_put_back_if_its_lease_still_holds() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let clock = Clock::Manual(kernel::ManualClock::at(Clock::System.now()));
    write(&database, &clock, clock.new_id()).await;
    // No broker answers there, so a published event comes again in a second.
    let url = BusUrl::parse("amqp://127.0.0.1:1").unwrap();
    let relay = relay(&database, Bus::open(&url, None, RetrySteps::default()), &clock);
    for (waited, is_published, is_put_back) in
        [(19, true, false), (21, false, true), (61, false, false)]
    {
        let rows = relay.claim().await.unwrap().rows;
        assert_eq!(rows.len(), 1);
        let claimed = Instant::now().checked_sub(Duration::from_secs(waited)).unwrap();
        let next = relay.publish(rows, claimed, &Semaphore::new(1)).await;
        assert_eq!(next == Next::WaitForBus, is_published);
        let rows = relay.claim().await.unwrap().rows;
        assert_eq!(rows.len(), usize::from(is_put_back), "the event is due now");
        outbox::release(&database, clock.now()).await.unwrap();
    }
}

#[tokio::test]
async fn an_event_that_must_arrive_stays_in_the_outbox_without_a_queue() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let clock = Clock::Manual(kernel::ManualClock::at(Clock::System.now()));
    let tx = database.begin().await.unwrap();
    crate::publish(&tx, &clock, [crate::Event::required("test.created.v1", clock.new_id(), &())])
        .await
        .unwrap();
    crate::publish(&tx, &clock, [crate::Event::optional("test.created.v1", clock.new_id(), &())])
        .await
        .unwrap();
    tx.commit().await.unwrap();
    assert_eq!(outbox::backlog(&database).await.unwrap().waiting, 2);
    let bus = Bus::open(&BusUrl::Memory, None, RetrySteps::default());
    let relay = relay(&database, bus, &clock);
    for _ in 0..2 {
        assert_ne!(publish(&relay).await, Next::WaitForBus);
    }
    let backlog = outbox::backlog(&database).await.unwrap();
    assert_eq!((backlog.waiting, backlog.refused), (1, 1));
    assert!(relay.claim().await.unwrap().rows.is_empty(), "the event waits for its next try");
}

#[tokio::test]
async fn an_unroutable_event_uses_none_of_its_attempts_at_the_broker() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let clock = Clock::Manual(kernel::ManualClock::at(Clock::System.now()));
    write(&database, &clock, clock.new_id()).await;
    for (url, attempt) in [("memory:", 2), ("amqp://127.0.0.1:1", 1)] {
        let bus = Bus::open(&BusUrl::parse(url).unwrap(), None, RetrySteps::default());
        let relay = relay(&database, bus, &clock);
        let mut row =
            outbox::claim(&relay.database, relay.clock.now(), LEASE, 1).await.unwrap().rows;
        let row = row.pop().expect("an event");
        assert_eq!(relay.message(&outbox::Model { attempts: 1, ..row.clone() }).attempt, attempt);
        outbox::postpone(&relay.database, &[row.id], relay.clock.now()).await.unwrap();
    }
}

#[tokio::test]
async fn an_event_is_claimed_once() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let id = Clock::System.new_id();
    let now = Clock::System.now();
    for (consumer, claimed) in [("one", true), ("one", false), ("two", true)] {
        let tx = database.begin().await.unwrap();
        assert_eq!(db::inbox::claim(&tx, consumer, id, now).await.unwrap(), claimed);
        tx.commit().await.unwrap();
    }
}

#[tokio::test]
async fn the_relay_claims_again_only_if_an_event_has_waited() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let clock = Clock::System;
    let subject = clock.new_id();
    write(&database, &clock, subject).await;
    write(&database, &clock, subject).await;
    let bus = Bus::open(&BusUrl::Memory, None, RetrySteps::default());
    let handler: Handler = Arc::new(|_| Box::pin(async { Ok(()) }));
    let _bound = bus.consume(QUEUE, handler, CancellationToken::new());
    let relay = relay(&database, bus, &clock);
    assert_eq!(publish(&relay).await, Next::Claim);
    assert_eq!(publish(&relay).await, Next::WaitForEvents);
}

#[tokio::test]
async fn events_gather_while_a_broker_has_a_batch_but_not_for_ever() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let url = BusUrl::parse("amqp://127.0.0.1:1").unwrap();
    let relay = relay(&database, Bus::open(&url, None, RetrySteps::default()), &Clock::System);
    let mut batches = JoinSet::new();
    batches.spawn(std::future::pending());
    database.committed().notify_one();
    tokio::time::pause();
    let stop = CancellationToken::new();
    let mut waiting = std::pin::pin!(relay.wait_for_events(&mut batches, false, &stop));
    assert!(timeout(POLL_INTERVAL / 2, &mut waiting).await.is_err());
    assert_eq!(timeout(POLL_INTERVAL, waiting).await, Ok(Next::Claim));
}

#[tokio::test]
async fn a_claim_follows_a_batch_only_if_the_last_claim_overlapped_it() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let [in_process, broker] = ["memory:", "amqp://127.0.0.1:1"].map(|url| {
        let bus = Bus::open(&BusUrl::parse(url).unwrap(), None, RetrySteps::default());
        relay(&database, bus, &Clock::System)
    });
    let mut batches = JoinSet::new();
    tokio::time::pause();
    let stop = CancellationToken::new();
    for (relay, has_overlap) in
        [(&in_process, true), (&in_process, false), (&broker, true), (&broker, false)]
    {
        batches.spawn(async { Next::WaitForEvents });
        let waiting = relay.wait_for_events(&mut batches, has_overlap, &stop);
        let next = timeout(POLL_INTERVAL / 4, waiting).await.ok();
        assert_eq!(next, has_overlap.then_some(Next::Claim));
    }
}

#[tokio::test]
async fn a_planned_retry_is_no_lag() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let clock = Clock::System;
    let bus = Bus::open(&BusUrl::Memory, None, RetrySteps::default());
    write(&database, &clock, clock.new_id()).await;
    let rows = outbox::claim(&database, clock.now(), LEASE, 1).await.unwrap().rows;
    outbox::refuse(&database, rows[0].id, clock.now() + LEASE, "delayed").await.unwrap();
    assert_eq!(backlog(&database, &bus).await.unwrap().oldest, None);
    write(&database, &clock, clock.new_id()).await;
    assert!(backlog(&database, &bus).await.unwrap().oldest.is_some());
}

#[tokio::test]
async fn a_holder_whose_lease_has_ended_claims_the_next_event() {
    let folder = tempfile::tempdir().unwrap();
    let database = tables(&folder).await;
    let time = kernel::ManualClock::at(Clock::System.now());
    let clock = Clock::Manual(time.clone());
    write(&database, &clock, clock.new_id()).await;
    let bus = Bus::open(&BusUrl::Memory, None, RetrySteps::default());
    let holder = Arc::new(relay(&database, bus, &clock));
    let _hold = holder.hold(&holder.claim().await.unwrap().rows);
    time.advance(LEASE * 2);
    let next = clock.new_id();
    write(&database, &clock, next).await;
    let claimed = holder.claim().await.unwrap().rows;
    assert_eq!(Vec::from_iter(claimed.iter().map(|row| row.subject)), [next]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_starting_relay_leaves_the_leases_of_other_processes_alone() {
    let server = testkit::servers::postgres().await;
    let url = db::DatabaseUrl::parse(&server.url()).unwrap();
    db::migration::migrate(&url, &db::migration::Tables::new("test", ""), "test").await.unwrap();
    let database = Database::connect(&url, "test", 2).await.unwrap();
    let clock = Clock::System;
    write(&database, &clock, clock.new_id()).await;
    let [holder, starting] = [(); 2].map(|()| {
        relay(&database, Bus::open(&BusUrl::Memory, None, RetrySteps::default()), &clock)
    });
    assert_eq!(holder.claim().await.unwrap().rows.len(), 1);
    starting.release_old_leases().await;
    assert_eq!(starting.claim().await.unwrap().rows, []);
}
