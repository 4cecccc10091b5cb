//! Requests that are repeated, on both databases.

use std::sync::Arc;

use db::{
    Database,
    idempotency::{self, Key, RequestStatus},
};
use kernel::{Duration, Time, Uuid};
use sea_orm::{ActiveValue::Set, EntityTrait as _, PaginatorTrait as _};
use testkit::{TestInfra, race};

testkit::on_both_databases!(
    simultaneous_repetitions_get_the_answer_of_the_first,
    a_repetition_takes_the_place_of_a_request_that_was_rolled_back,
    an_identifier_of_another_request_is_a_conflict,
    every_caller_and_identifier_has_its_own_answer,
    an_identifier_can_be_used_again_after_a_day,
    a_request_that_was_committed_without_its_answer_is_an_error,
    all_old_requests_are_pruned,
);

async fn tables(test_infra: &TestInfra) -> Database {
    test_infra.tables("").await
}

fn key() -> Key {
    Key {
        caller: Uuid::from_u128(1),
        request_id: Uuid::from_u128(2),
        method: "Create",
        fingerprint: [3; 32],
    }
}

/// Sends a whole request. Stores its answer if it is the first one.
async fn execute(database: &Database, key: Key, now: Time, answer: &[u8]) -> RequestStatus {
    let tx = database.begin().await.unwrap();
    let begun = idempotency::begin(&tx, &key, now).await.unwrap();
    if begun == RequestStatus::First {
        idempotency::answer(&tx, &key, answer.to_vec()).await.unwrap();
    }
    tx.commit().await.unwrap();
    begun
}

async fn simultaneous_repetitions_get_the_answer_of_the_first(test_infra: TestInfra) {
    let database = Arc::new(tables(&test_infra).await);
    let now = test_infra.infra.clock.now();
    let answers = race(20, |index| {
        let database = database.clone();
        async move {
            let answer = [u8::try_from(index).unwrap(); 4];
            (execute(&database, key(), now, &answer).await, answer)
        }
    })
    .await;
    let first: Vec<_> =
        answers.iter().filter(|(begun, _)| *begun == RequestStatus::First).collect();
    let [(_, answer)] = first[..] else { panic!("{answers:?}") };
    let repeated = RequestStatus::Repeated(answer.to_vec());
    assert_eq!(answers.iter().filter(|(begun, _)| *begun == repeated).count(), 19, "{answers:?}");
}

async fn a_repetition_takes_the_place_of_a_request_that_was_rolled_back(test_infra: TestInfra) {
    let database = tables(&test_infra).await;
    let now = test_infra.infra.clock.now();
    let tx = database.begin().await.unwrap();
    assert_eq!(idempotency::begin(&tx, &key(), now).await.unwrap(), RequestStatus::First);
    let repetition = {
        let database = database.clone();
        tokio::spawn(async move { execute(&database, key(), now, b"second").await })
    };
    tokio::task::yield_now().await;
    idempotency::answer(&tx, &key(), b"first".to_vec()).await.unwrap();
    assert!(!repetition.is_finished());
    drop(tx);
    assert_eq!(repetition.await.unwrap(), RequestStatus::First);
    let third = execute(&database, key(), now, b"third").await;
    assert_eq!(third, RequestStatus::Repeated(b"second".to_vec()));
}

async fn an_identifier_of_another_request_is_a_conflict(test_infra: TestInfra) {
    let database = tables(&test_infra).await;
    let now = test_infra.infra.clock.now();
    execute(&database, key(), now, b"answer").await;
    for other in [Key { method: "Delete", ..key() }, Key { fingerprint: [4; 32], ..key() }] {
        assert_eq!(execute(&database, other, now, b"other").await, RequestStatus::Conflict);
    }
    let again = execute(&database, key(), now, b"again").await;
    assert_eq!(again, RequestStatus::Repeated(b"answer".to_vec()));
}

async fn every_caller_and_identifier_has_its_own_answer(test_infra: TestInfra) {
    let database = tables(&test_infra).await;
    let now = test_infra.infra.clock.now();
    let keys = [
        key(),
        Key { caller: Uuid::from_u128(9), ..key() },
        Key { request_id: Uuid::from_u128(9), ..key() },
    ];
    for (key, answer) in keys.iter().zip([b"one", b"two", b"six"]) {
        assert_eq!(execute(&database, *key, now, answer).await, RequestStatus::First);
    }
    for (key, answer) in keys.iter().zip([b"one", b"two", b"six"]) {
        let again = execute(&database, *key, now, b"again").await;
        assert_eq!(again, RequestStatus::Repeated(answer.to_vec()));
    }
}

async fn an_identifier_can_be_used_again_after_a_day(test_infra: TestInfra) {
    let database = tables(&test_infra).await;
    let now = test_infra.infra.clock.now();
    execute(&database, key(), now, b"answer").await;
    let other = Key { method: "Delete", fingerprint: [4; 32], ..key() };
    let within = now + Duration::hours(24) - Duration::microseconds(1);
    assert_eq!(execute(&database, other, within, b"other").await, RequestStatus::Conflict);
    let later = now + Duration::hours(24);
    assert_eq!(execute(&database, other, later, b"").await, RequestStatus::First);
    assert_eq!(
        execute(&database, other, later, b"again").await,
        RequestStatus::Repeated(Vec::new())
    );
    assert_eq!(execute(&database, key(), later, b"again").await, RequestStatus::Conflict);
}

async fn a_request_that_was_committed_without_its_answer_is_an_error(test_infra: TestInfra) {
    let database = tables(&test_infra).await;
    let now = test_infra.infra.clock.now();
    let tx = database.begin().await.unwrap();
    idempotency::begin(&tx, &key(), now).await.unwrap();
    tx.commit().await.unwrap();
    let tx = database.begin().await.unwrap();
    assert!(idempotency::begin(&tx, &key(), now).await.is_err());
}

async fn all_old_requests_are_pruned(test_infra: TestInfra) {
    let database = tables(&test_infra).await;
    let now = test_infra.infra.clock.now();
    let old = |n: u128| idempotency::ActiveModel {
        caller: Set(Uuid::from_u128(7)),
        request_id: Set(Uuid::from_u128(n)),
        method: Set("Create".to_owned()),
        fingerprint: Set(vec![0; 32]),
        answer: Set(Some(Vec::new())),
        created_at: Set(now - Duration::hours(25)),
    };
    // More rows than two statements remove.
    idempotency::Entity::insert_many((0..2_100).map(old)).exec(database.write()).await.unwrap();
    execute(&database, key(), now, b"answer").await;
    idempotency::prune(&database, now - idempotency::KEY_RETENTION).await.unwrap();
    assert_eq!(idempotency::Entity::find().count(database.read()).await.unwrap(), 1);
    let again = execute(&database, key(), now, b"again").await;
    assert_eq!(again, RequestStatus::Repeated(b"answer".to_vec()));
}
