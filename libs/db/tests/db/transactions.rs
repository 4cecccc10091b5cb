//! Transactions that are abandoned, and inserts that share a statement, on both databases.

use sea_orm::{
    ConnectionTrait as _, Statement,
    sea_query::{OnConflict, Query},
};
use testkit::{TestInfra, race};
use tokio::task::yield_now;

testkit::on_both_databases!(
    a_caller_that_goes_away_leaves_no_open_transaction,
    a_read_sees_everything_that_was_committed_before,
    deferred_inserts_precede_reads_savepoints_and_the_commit,
    only_inserted_rows_get_their_words,
);

/// The caller is a client that stops waiting, or a call that has run out of time.
async fn a_caller_that_goes_away_leaves_no_open_transaction(test_infra: TestInfra) {
    let database = test_infra.tables("CREATE TABLE notes (id integer)").await;
    let mut dropped = 0;
    for id in 0..100 {
        // Each transaction gets a little further before its time is up.
        let time_is_up = async {
            for _ in 0..id {
                yield_now().await;
            }
        };
        tokio::select! {
            begun = database.begin() => drop(begun.unwrap()),
            () = time_is_up => dropped += 1,
        }
        let write = format!("INSERT INTO notes VALUES ({id})");
        database.write().execute_unprepared(&write).await.unwrap();
    }
    assert!(dropped > 0, "all transactions had begun");

    let neighbour = test_infra.infra.database("test").await.unwrap();
    let backend = neighbour.read().get_database_backend();
    let count = Statement::from_string(backend, "SELECT COUNT(*) FROM notes");
    let count = neighbour.read().query_one_raw(count).await.unwrap().unwrap();
    assert_eq!(count.try_get_by_index::<i64>(0), Ok(100));
}

/// A caller can go away while its rows arrive. The connection must not keep the state of that time for the next read.
async fn a_read_sees_everything_that_was_committed_before(test_infra: TestInfra) {
    let database = test_infra.tables("CREATE TABLE notes (id integer)").await;
    let backend = database.read().get_database_backend();
    let rows: Vec<_> = (0..500).map(|id| format!("({id})")).collect();
    let fill = format!("INSERT INTO notes VALUES {}", rows.join(", "));
    database.write().execute_unprepared(&fill).await.unwrap();
    for round in 1..=100 {
        race(8, |number| {
            let database = database.clone();
            async move {
                let all = Statement::from_string(backend, "SELECT id FROM notes");
                let time_is_up = async {
                    for _ in 0..(round + number) % 40 {
                        yield_now().await;
                    }
                };
                tokio::select! {
                    all = database.read().query_all_raw(all) => drop(all.unwrap()),
                    () = time_is_up => {}
                }
            }
        })
        .await;
        let tx = database.begin().await.unwrap();
        tx.execute_unprepared("DELETE FROM notes WHERE id = (SELECT MIN(id) FROM notes)")
            .await
            .unwrap();
        tx.commit().await.unwrap();
        let counts = race(16, |_| {
            let database = database.clone();
            async move {
                let count = Statement::from_string(backend, "SELECT COUNT(*) FROM notes");
                let count = database.read().query_one_raw(count).await.unwrap().unwrap();
                count.try_get_by_index::<i64>(0).unwrap()
            }
        });
        assert_eq!(counts.await, [500 - i64::try_from(round).unwrap(); 16], "round {round}");
    }
}

async fn deferred_inserts_precede_reads_savepoints_and_the_commit(test_infra: TestInfra) {
    let database =
        test_infra.tables("CREATE TABLE a (id integer UNIQUE); CREATE TABLE b (id integer)").await;
    let row = |table: &'static str, id: i32| {
        Query::insert().into_table(table).columns(["id"]).values_panic([id.into()]).take()
    };
    let tx = database.begin().await.unwrap();
    tx.defer("a", row("a", 1)).await.unwrap();
    tx.defer("b", row("b", 2)).await.unwrap();
    assert_eq!(ids(&tx).await, [1, 2]);
    tx.defer("a", row("a", 3)).await.unwrap();
    tx.savepoint().await.unwrap();
    tx.defer("b", row("b", 4)).await.unwrap();
    tx.roll_back_to_savepoint().await.unwrap();
    for id in 5..8 {
        tx.defer("b", row("b", id)).await.unwrap();
    }
    tx.commit().await.unwrap();

    let duplicate = async {
        let tx = database.begin().await?;
        tx.defer("b", row("b", 8)).await?;
        tx.defer("a", row("a", 1)).await?;
        tx.commit().await
    };
    assert!(db::is_unique_violation(&duplicate.await.unwrap_err()));
    assert_eq!(ids(database.read()).await, [1, 2, 3, 5, 6, 7]);
}

async fn ids(connection: &db::Connection) -> Vec<i32> {
    let all = "SELECT id FROM a UNION ALL SELECT id FROM b ORDER BY id";
    let rows = connection
        .query_all_raw(Statement::from_string(connection.get_database_backend(), all))
        .await;
    rows.unwrap().iter().map(|row| row.try_get_by_index(0).unwrap()).collect()
}

async fn only_inserted_rows_get_their_words(test_infra: TestInfra) {
    let database =
        test_infra.tables("CREATE TABLE words (word bytea, event_id uuid, is_stale boolean)").await;
    let words = db::Words { table: "words", owner: "event_id" };
    let id = kernel::Uuid::max();
    let now = test_infra.infra.clock.now();
    for (name, count) in [("Ada", 1), ("Grace", 0)] {
        let insert = Query::insert()
            .into_table("event_log")
            .columns(["id", "routing_key", "subject", "payload", "created_at"])
            .values_panic([id.into(), "key".into(), id.into(), vec![1_u8].into(), now.into()])
            .on_conflict(OnConflict::column("id").do_nothing().to_owned())
            .to_owned();
        let names = [(id, name.to_owned())].into();
        let rows =
            words.insert_with_owners::<db::event_log::Entity>(&database, insert, names).await;
        assert_eq!(rows.unwrap().len(), count);
    }
    let all = Query::select().column("word").from("words").take();
    let rows = database.read().query_all(&all).await.unwrap();
    let found: Vec<Vec<u8>> = rows.iter().map(|row| row.try_get_by_index(0).unwrap()).collect();
    assert_eq!(found, [b"ada".to_vec()]);
}
