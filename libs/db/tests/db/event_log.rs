//! A cursor skips no event of a log, or reports a gap.

use db::{
    Database, Transaction,
    event_log::{self, Cursor, LogPage},
    outbox::{self, Event},
};
use kernel::{Duration, Time, Uuid};
use sea_orm::{ConnectionTrait as _, EntityTrait as _};
use testkit::{TestInfra, until_waiting};

testkit::on_both_databases!(
    committed_events_of_logged_types_are_read_in_pages,
    only_a_cursor_before_pruned_events_has_a_gap,
    a_cursor_notices_a_restore_and_a_failover,
);

fn day(number: u16) -> Time {
    Time::UNIX_EPOCH + Duration::days(number.into())
}

/// Writes an event for each of these days, which is also its identifier. That of day 0 is not logged.
async fn write(database: &Database, days: impl IntoIterator<Item = u16>) -> Transaction {
    let event = |number: u16| Event {
        id: Uuid::from_u128(number.into()),
        routing_key: if number == 0 { "other" } else { "logged" }.to_owned(),
        subject: Uuid::nil(),
        payload: Vec::new(),
        traceparent: None,
        at: day(number),
        must_arrive: true,
        queue: None,
        source: None,
        has_priority: false,
    };
    let tx = database.begin().await.unwrap();
    outbox::insert(&tx, days.into_iter().map(event).collect(), &["logged"]).await.unwrap();
    tx
}

async fn commit(database: &Database, days: impl IntoIterator<Item = u16>) {
    write(database, days).await.commit().await.unwrap();
}

async fn read(database: &Database, after: Cursor) -> LogPage {
    event_log::read(database, after).await.unwrap()
}

fn ids(page: &LogPage) -> Vec<u128> {
    page.events.iter().map(|it| it.id.as_u128()).collect()
}

async fn committed_events_of_logged_types_are_read_in_pages(test_infra: TestInfra) {
    let database = test_infra.tables("").await;
    drop(write(&database, [999]).await);
    commit(&database, 0..=502).await;
    assert_eq!(outbox::backlog(&database).await.unwrap().waiting, 503);
    let first = read(&database, Cursor::default()).await;
    assert_eq!((ids(&first), first.has_more, first.has_gap), ((1..=500).collect(), true, false));
    let second = read(&database, first.cursor).await;
    assert_eq!((ids(&second), second.has_more, second.has_gap), (vec![501, 502], false, false));
    let idle = read(&database, second.cursor).await;
    assert_eq!((ids(&idle), idle.cursor), (vec![], second.cursor));
}

async fn only_a_cursor_before_pruned_events_has_a_gap(test_infra: TestInfra) {
    let database = test_infra.tables("").await;
    commit(&database, [1]).await;
    let cursor = read(&database, Cursor::default()).await.cursor;
    event_log::prune(&database, day(2)).await.unwrap();
    assert_eq!(event_log::Entity::find().all(database.read()).await.unwrap(), []);
    assert!(!read(&database, cursor).await.has_gap);

    commit(&database, [2, 3]).await;
    event_log::prune(&database, day(3)).await.unwrap();
    for behind in [cursor, Cursor::default()] {
        let gap = read(&database, behind).await;
        assert!(gap.has_gap);
        assert_eq!(ids(&read(&database, gap.cursor).await), [3]);
    }
}

async fn a_cursor_notices_a_restore_and_a_failover(test_infra: TestInfra) {
    let database = test_infra.tables("").await;
    commit(&database, [1, 2]).await;
    let cursor = read(&database, Cursor::default()).await.cursor;
    let failover = read(&database, Cursor { epoch: 1, ..cursor }).await;
    assert_eq!((failover.has_gap, failover.cursor), (true, cursor));

    let restore =
        "DELETE FROM event_log WHERE number = 2; UPDATE event_log_bounds SET last_number = 1";
    database.write().execute_unprepared(restore).await.unwrap();
    assert!(read(&database, cursor).await.has_gap);
    commit(&database, [3, 4]).await;
    let reused = read(&database, cursor).await;
    assert!(reused.has_gap);
    assert_eq!(ids(&read(&database, reused.cursor).await), [1, 3, 4]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn simultaneous_readers_skip_no_slow_transaction() {
    let test_infra = TestInfra::postgres().await;
    let database = test_infra.tables("").await;
    let slow = write(&database, [1]).await;
    commit(&database, [2]).await;
    let first = read(&database, Cursor::default()).await;
    assert_eq!(ids(&first), [2]);
    slow.commit().await.unwrap();

    let lock = testkit::begin_blocking(&database).await;
    lock.execute_unprepared("SELECT FROM event_log_bounds FOR UPDATE").await.unwrap();
    let (one, other, ()) =
        tokio::join!(read(&database, first.cursor), read(&database, first.cursor), async {
            until_waiting(&database, 2).await;
            lock.commit().await.unwrap();
        });
    assert_eq!((ids(&one), one.cursor), (vec![1], other.cursor));
    commit(&database, [3]).await;
    assert_eq!(read(&database, one.cursor).await.cursor.number, 3);
}
