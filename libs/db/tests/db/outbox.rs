//! When and in which order events leave the outbox, on both databases.

use std::{collections::HashSet, sync::mpsc};

use db::{
    Database,
    outbox::{self, Column, Event},
};
use kernel::{Duration, Time, Uuid};
use sea_orm::{
    ConnectionTrait as _, DbBackend, QueryOrder as _, QuerySelect as _, QueryTrait as _, Statement,
};
use testkit::TestInfra;

testkit::on_both_databases!(
    only_postdated_events_are_released,
    events_of_one_subject_leave_one_at_a_time_in_the_order_of_writing,
    a_refused_or_dead_event_does_not_hold_up_later_ones,
    a_stuck_event_leaves_at_once_when_it_is_retried,
    stuck_events_are_listed_in_pages_the_oldest_first,
    a_restart_releases_claimed_events_but_not_refused_ones,
    a_restart_resumes_a_retry,
    an_event_that_is_still_in_the_outbox_is_not_written_again,
    finishing_tells_whether_another_claim_is_needed,
    a_claim_tells_whether_another_is_needed,
    relays_share_the_work,
    more_events_take_no_more_statements_to_relay,
    more_events_than_fit_into_a_statement_keep_their_order,
    a_claim_reads_only_the_events_that_it_takes,
    an_event_counts_once_its_transaction_has_committed,
);

const LEASE: Duration = Duration::seconds(60);

async fn database(test_infra: &TestInfra) -> Database {
    test_infra.tables("").await
}

fn event(&(id, subject): &(u128, u128), at: Time) -> Event {
    Event {
        id: Uuid::from_u128(id),
        routing_key: "test.told.v1".to_owned(),
        subject: Uuid::from_u128(subject),
        payload: Vec::new(),
        traceparent: None,
        at,
        must_arrive: true,
        queue: None,
        source: None,
        has_priority: false,
    }
}

async fn write(database: &Database, events: &[(u128, u128)], at: Time) {
    let tx = database.begin().await.unwrap();
    for one in events {
        outbox::insert(&tx, vec![event(one, at)], &[]).await.unwrap();
    }
    tx.commit().await.unwrap();
}

async fn claim(database: &Database, now: Time) -> Vec<u128> {
    let rows = outbox::claim(database, now, LEASE, 100).await.unwrap().rows;
    rows.iter().map(|row| row.id.as_u128()).collect()
}

async fn finish(database: &Database, id: u128, now: Time) -> bool {
    outbox::finish(database, &[Uuid::from_u128(id)], now).await.unwrap()
}

async fn more_events_take_no_more_statements_to_relay(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let now = test_infra.infra.clock.now();
    let (sender, statements) = mpsc::channel();
    let observed =
        database.clone().observed(move |it| sender.send(it.statement.sql.clone()).unwrap());
    for events in [&[(1, 1)][..], &[(2, 2), (3, 3)]] {
        write(&database, events, now).await;
        let ids: Vec<_> = claim(&observed, now).await.into_iter().map(Uuid::from_u128).collect();
        assert!(!outbox::finish(&observed, &ids, now).await.unwrap());
    }
    let statements: Vec<String> = statements.try_iter().collect();
    match database.read().get_database_backend() {
        DbBackend::Postgres => assert_eq!(statements.len(), 4),
        _ => assert_eq!(statements.len(), 6),
    }
}

async fn a_claim_tells_whether_another_is_needed(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let now = test_infra.infra.clock.now();
    write(&database, &[(1, 1), (2, 2)], now).await;
    // On SQLite, an empty claim is only a read, so it is not worth saving.
    let is_sqlite = database.read().get_database_backend() == DbBackend::Sqlite;
    for expected in [(1, true), (1, is_sqlite), (0, false)] {
        let claim = outbox::claim(&database, now, LEASE, 1).await.unwrap();
        assert_eq!((claim.rows.len(), claim.has_more), expected);
    }
}

async fn finishing_tells_whether_another_claim_is_needed(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let now = test_infra.infra.clock.now();
    write(&database, &[(1, 7), (2, 7), (3, 8)], now).await;
    assert_eq!(claim(&database, now).await, [1, 3]);
    assert!(finish(&database, 1, now).await, "event 2 has waited for it");
    assert_eq!(claim(&database, now).await, [2]);
    assert!(!finish(&database, 2, now).await, "event 3 is claimed");
}

async fn events_of_one_subject_leave_one_at_a_time_in_the_order_of_writing(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let clock = &test_infra.infra.clock;
    // The identifiers do not show the order: they come from processes whose clocks differ.
    write(&database, &[(5, 1), (3, 1), (4, 2), (2, 1)], clock.now()).await;
    assert_eq!(claim(&database, clock.now()).await, [4, 5]);
    assert_eq!(claim(&database, clock.now()).await, [0_u128; 0]);
    finish(&database, 5, clock.now()).await;
    assert_eq!(claim(&database, clock.now()).await, [3]);
    // The relay that claimed event 3 has crashed. Event 2 still waits for event 3 after the lease has ended.
    test_infra.clock.advance(LEASE);
    assert_eq!(claim(&database, clock.now()).await, [3, 4]);
    finish(&database, 3, clock.now()).await;
    assert_eq!(claim(&database, clock.now()).await, [2]);
}

async fn a_refused_or_dead_event_does_not_hold_up_later_ones(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let clock = &test_infra.infra.clock;
    write(&database, &[(1, 7), (2, 7), (3, 7)], clock.now()).await;
    assert_eq!(claim(&database, clock.now()).await, [1]);
    let later = clock.now() + Duration::seconds(5);
    outbox::refuse(&database, Uuid::from_u128(1), later, "nobody listens").await.unwrap();
    assert_eq!(claim(&database, clock.now()).await, [2]);
    outbox::dead_letter(&database, Uuid::from_u128(2), "it cannot be published").await.unwrap();
    assert_eq!(claim(&database, clock.now()).await, [3]);
    let backlog = outbox::backlog(&database).await.unwrap();
    assert_eq!((backlog.waiting, backlog.refused, backlog.dead), (2, 1, 1));
    test_infra.clock.advance(Duration::seconds(5));
    let rows = outbox::claim(&database, clock.now(), LEASE, 100).await.unwrap().rows;
    assert_eq!(rows[0].last_error, "nobody listens");
    assert_eq!((rows.len(), rows[0].attempts), (1, 1));
}

async fn a_stuck_event_leaves_at_once_when_it_is_retried(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let clock = &test_infra.infra.clock;
    write(&database, &[(1, 1), (2, 2), (3, 3)], clock.now()).await;
    assert_eq!(claim(&database, clock.now()).await, [1, 2, 3]);
    let tomorrow = clock.now() + Duration::days(1);
    outbox::refuse(&database, Uuid::from_u128(1), tomorrow, "nobody listens").await.unwrap();
    for id in [2, 3] {
        outbox::dead_letter(&database, Uuid::from_u128(id), "it cannot be published")
            .await
            .unwrap();
    }
    test_infra.clock.advance(LEASE);
    assert_eq!(claim(&database, clock.now()).await, [0_u128; 0]);
    // A retry wakes a relay, just as the writing of the events did.
    let woken = async || {
        let patience = std::time::Duration::from_secs(5);
        tokio::time::timeout(patience, database.committed().notified()).await.expect("a wake-up");
    };
    woken().await;
    let retry = async |id: Option<u128>| {
        let id = id.map(Uuid::from_u128);
        let retried = outbox::retry(&database, id, clock.now()).await.unwrap();
        woken().await;
        retried
    };
    assert_eq!(retry(Some(3)).await, 1);
    assert_eq!(claim(&database, clock.now()).await, [3], "the others stay");
    assert_eq!(retry(None).await, 2);
    assert_eq!(claim(&database, clock.now()).await, [1, 2], "a relay has the third in hand");
    assert_eq!(outbox::backlog(&database).await.unwrap().dead, 0);
    assert_eq!(retry(None).await, 0, "a relay has the refused event in hand, too");
}

async fn stuck_events_are_listed_in_pages_the_oldest_first(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let now = test_infra.infra.clock.now();
    write(&database, &[(3, 3), (2, 2), (4, 4)], now).await;
    write(&database, &[(1, 1)], now + Duration::milliseconds(1)).await;
    for id in [1, 2, 3] {
        outbox::refuse(&database, Uuid::from_u128(id), now, "no").await.unwrap();
    }
    let mut token = String::new();
    for id in [2, 3, 1] {
        let keys = &[db::CREATED_AT];
        let page = db::PageRequest::parse_ordered(&mut Default::default(), 1, &token, "", keys);
        let page = outbox::stuck(&database, &page.unwrap()).await.unwrap();
        assert_eq!(Vec::from_iter(page.rows.iter().map(|row| row.id.as_u128())), [id]);
        token = page.next_page_token;
    }
    assert_eq!(token, "");
}

async fn a_restart_releases_claimed_events_but_not_refused_ones(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let now = test_infra.infra.clock.now();
    write(&database, &[(1, 1), (2, 2), (3, 3)], now).await;
    assert_eq!(claim(&database, now).await, [1, 2, 3]);
    let step = now + Duration::hours(10);
    outbox::refuse(&database, Uuid::from_u128(2), step, "not yet").await.unwrap();
    // A restart must never count as an attempt, however often it happens.
    for _ in 0..2 {
        outbox::release(&database, now).await.unwrap();
        assert_eq!(claim(&database, now).await, [1, 3]);
    }
    assert_eq!(claim(&database, step).await, [1, 2, 3]);
}

async fn a_restart_resumes_a_retry(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let now = test_infra.infra.clock.now();
    let tomorrow = now + Duration::days(1);
    write(&database, &[(1, 1), (2, 2), (3, 3), (4, 4)], now).await;
    for (id, at) in [(1, now), (2, tomorrow), (3, now), (4, now)] {
        outbox::refuse(&database, Uuid::from_u128(id), at, "not yet").await.unwrap();
    }
    outbox::retry(&database, Some(Uuid::from_u128(2)), now).await.unwrap();
    assert_eq!(claim(&database, now).await, [1, 2, 3, 4]);
    // These two attempts end before the restart.
    outbox::refuse(&database, Uuid::from_u128(3), tomorrow, "not yet").await.unwrap();
    outbox::postpone(&database, &[Uuid::from_u128(4)], tomorrow).await.unwrap();
    for _ in 0..2 {
        outbox::release(&database, now).await.unwrap();
        assert_eq!(claim(&database, now).await, [1, 2]);
    }
}

async fn an_event_that_is_still_in_the_outbox_is_not_written_again(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let now = test_infra.infra.clock.now();
    write(&database, &[(1, 1)], now).await;
    let again = async || {
        let tx = database.begin().await.unwrap();
        let queue = Some("test.other".to_owned());
        let event = Event { queue, ..event(&(1, 1), now) };
        let is_written = outbox::insert_again(&tx, event).await.unwrap();
        tx.commit().await.unwrap();
        is_written
    };
    assert!(!again().await);
    finish(&database, 1, test_infra.infra.clock.now()).await;
    assert!(again().await);
    assert_eq!(claim(&database, now).await, [1]);
}

async fn relays_share_the_work(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let now = test_infra.infra.clock.now();
    let events: Vec<_> = (1..=400).map(|id| (id, id % 40)).collect();
    write(&database, &events, now).await;
    // Neither relay continues before both have claimed.
    let both = tokio::sync::Barrier::new(2);
    let relay = async || {
        let mut sent = Vec::new();
        loop {
            let rows = outbox::claim(&database, now, LEASE, 7).await.unwrap().rows;
            if sent.is_empty() {
                assert!(!rows.is_empty(), "both find work");
                both.wait().await;
            }
            if rows.is_empty() && outbox::backlog(&database).await.unwrap().waiting == 0 {
                return sent;
            }
            let ids: Vec<_> = rows.iter().map(|row| row.id).collect();
            sent.extend(ids.iter().map(Uuid::as_u128));
            outbox::finish(&database, &ids, now).await.unwrap();
        }
    };
    let (left, right) = tokio::join!(relay(), relay());
    let sent = [left.clone(), right.clone()].concat();
    assert_eq!(sent.len(), 400, "each is claimed once");
    assert_eq!(sent.iter().collect::<HashSet<_>>().len(), 400);
}

/// The plan is good even if the planner believes that the table is empty.
async fn a_claim_reads_only_the_events_that_it_takes(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    database.write().execute_unprepared("ANALYZE outbox").await.unwrap();
    let now = test_infra.infra.clock.now();
    let tx = database.begin().await.unwrap();
    if tx.get_database_backend() == DbBackend::Postgres {
        // Each function keeps the plan of its first call.
        let claim = "SELECT claim_events('infinity', 'infinity', 5);
            SELECT has_unclaimed_events('-infinity', 0), has_unclaimed_events('infinity', 0)";
        tx.execute_unprepared(claim).await.unwrap();
        outbox::insert(&tx, (0..500).map(|id| event(&(id, id), now)).collect(), &[]).await.unwrap();
        tx.execute_unprepared(claim).await.unwrap();
        let read = "SELECT sum(pg_stat_get_xact_tuples_returned(name::regclass))::bigint \
            FROM unnest('{outbox,outbox_pkey,outbox_due,outbox_ahead,outbox_oldest}'::text[]) AS name";
        let read = tx.query_one_raw(Statement::from_string(DbBackend::Postgres, read)).await;
        let read: i64 = read.unwrap().unwrap().try_get_by_index(0).unwrap();
        assert!((5..=20).contains(&read), "{read} rows");
        return;
    }
    let query = outbox::due(now).order_by_asc(Column::AvailableAt);
    let query = query.order_by_asc(Column::Id).limit(500);
    let mut explain = query.build(tx.get_database_backend());
    explain.sql = format!("EXPLAIN QUERY PLAN {}", explain.sql);
    let lines = tx.query_all_raw(explain).await.unwrap();
    let plan: Vec<String> = lines.iter().map(|line| line.try_get_by_index(3).unwrap()).collect();
    let plan = plan.join("\n");
    assert!(["outbox_due", "outbox_ahead"].iter().all(|index| plan.contains(index)), "{plan}");
    assert!(!plan.contains("TEMP B-TREE"), "{plan}");
    // The index is searched by subject, not read from end to end for each event.
    assert!(plan.contains("(subject=?"), "{plan}");
}

async fn more_events_than_fit_into_a_statement_keep_their_order(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let now = test_infra.infra.clock.now();
    let tx = database.begin().await.unwrap();
    let events = (0..4_000).rev().map(|id| event(&(id, id / 1_500), now)).collect();
    outbox::insert(&tx, events, &["test.told.v1"]).await.unwrap();
    tx.commit().await.unwrap();
    assert_eq!(claim(&database, now).await, [1_499, 2_999, 3_999]);
}

async fn an_event_counts_once_its_transaction_has_committed(test_infra: TestInfra) {
    let database = database(&test_infra).await;
    let now = test_infra.infra.clock.now();
    let tx = database.begin().await.unwrap();
    outbox::insert(&tx, vec![event(&(1, 1), now)], &[]).await.unwrap();
    drop(tx);
    assert!(database.published().is_empty());
    write(&database, &[(2, 1), (3, 1)], now).await;
    assert_eq!(database.published(), [("test.told.v1".to_owned(), 2)].into());
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn the_relay_leaves_later_commits_durable() {
    let test_infra = TestInfra::postgres().await;
    let database = database(&test_infra).await;
    let now = test_infra.infra.clock.now();
    // One statement after the other uses the same connection.
    let connection = database.write();
    connection.execute_unprepared("SET synchronous_commit = on").await.unwrap();
    let tx = database.begin().await.unwrap();
    outbox::insert(&tx, vec![event(&(1, 1), now)], &[]).await.unwrap();
    tx.commit().await.unwrap();
    let claimed = outbox::claim(&database, now, LEASE, 10).await.unwrap().rows;
    outbox::finish(&database, &[claimed[0].id], now).await.unwrap();
    let show = Statement::from_string(DbBackend::Postgres, "SHOW synchronous_commit");
    let setting = connection.query_one_raw(show).await.unwrap().unwrap();
    assert_eq!(setting.try_get_by_index::<String>(0).unwrap(), "on");
}

async fn only_postdated_events_are_released(test_infra: TestInfra) {
    let database = test_infra.tables("").await;
    let now = test_infra.infra.clock.now();
    write(&database, &[(1, 1)], now).await;
    write(&database, &[(2, 2)], now + Duration::hours(25)).await;
    assert_eq!(claim(&database, now).await, [1]);
    outbox::release_postdated(&database, now, LEASE).await.unwrap();
    assert_eq!(claim(&database, now).await, [2], "the first is still leased");
}
