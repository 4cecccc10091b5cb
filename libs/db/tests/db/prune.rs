//! Rows that are deleted in batches, on both databases.

use std::sync::{
    Arc,
    atomic::{AtomicUsize, Ordering::SeqCst},
};

use db::inbox::{self, ActiveModel, Entity};
use kernel::{Duration, Time, Uuid};
use sea_orm::{ActiveValue::Set, ConnectionTrait as _, EntityTrait as _};
use testkit::{TestInfra, until_waiting};

testkit::on_both_databases!(the_inbox_is_pruned_in_batches_until_no_old_row_is_left);

fn handled(consumer: &str, event: u128, at: Time) -> ActiveModel {
    ActiveModel {
        consumer: Set(consumer.to_owned()),
        event_id: Set(Uuid::from_u128(event)),
        handled_at: Set(at),
    }
}

async fn the_inbox_is_pruned_in_batches_until_no_old_row_is_left(test_infra: TestInfra) {
    let database = test_infra.tables("").await;
    let now = test_infra.infra.clock.now();
    let old = (0..2_100).map(|event| handled("first", event, now - Duration::days(1)));
    // Each shares one half of its key with an old row.
    let recent = [handled("second", 7, now), handled("first", 2_100, now)];
    Entity::insert_many(old.chain(recent)).exec_without_returning(database.write()).await.unwrap();

    let statements = Arc::new(AtomicUsize::new(0));
    let counter = statements.clone();
    let database = database.observed(move |_| {
        counter.fetch_add(1, SeqCst);
    });
    inbox::prune(&database, now).await.unwrap();
    assert_eq!(statements.load(SeqCst), 3);
    let left = Entity::find().all(database.read()).await.unwrap();
    assert_eq!(Vec::from_iter(left.iter().map(|row| row.handled_at)), [now, now]);
}

#[tokio::test]
async fn sqlite_overwrites_a_deleted_row() {
    let test_infra = TestInfra::sqlite().await;
    let database = test_infra.tables("").await;
    let now = test_infra.infra.clock.now();
    let rows = [handled("Somerville", 1, now - Duration::days(1)), handled("Lovelace", 2, now)];
    Entity::insert_many(rows).exec_without_returning(database.write()).await.unwrap();
    inbox::prune(&database, now).await.unwrap();
    database.write().execute_unprepared("PRAGMA wal_checkpoint(TRUNCATE)").await.unwrap();

    let bytes = std::fs::read(test_infra.folder().join("test.db")).unwrap();
    let text = String::from_utf8_lossy(&bytes);
    assert!(text.contains("Lovelace") && !text.contains("Somerville"));
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_row_that_is_renewed_during_the_prune_stays() {
    let test_infra = TestInfra::postgres().await;
    let database = test_infra.tables("").await;
    let now = test_infra.infra.clock.now();
    let old = Entity::insert(handled("first", 1, now - Duration::days(1)));
    old.exec_without_returning(database.write()).await.unwrap();

    let tx = testkit::begin_blocking(&database).await;
    Entity::update(handled("first", 1, now)).exec(&*tx).await.unwrap();
    let commit = async {
        until_waiting(&database, 1).await;
        tx.commit().await.unwrap();
    };
    tokio::join!(inbox::prune(&database, now), commit).0.unwrap();
    assert_eq!(Entity::find().all(database.read()).await.unwrap().len(), 1);
}
