use std::future::Future;

use db::{Database, Transaction};
use sea_orm::{ConnectionTrait as _, Statement};

use crate::{TestInfra, eventually, size};

/// Runs `count` calls at the same time and returns their results, in the order of their indexes.
pub async fn race<T, F>(count: usize, mut call: impl FnMut(usize) -> F) -> Vec<T>
where
    T: Send + 'static,
    F: Future<Output = T> + Send + 'static,
{
    let tasks: Vec<_> = (0..count).map(|index| tokio::spawn(call(index))).collect();
    let mut answers = Vec::with_capacity(count);
    for task in tasks {
        answers.push(task.await.expect("a call without a panic"));
    }
    answers
}

impl TestInfra {
    /// Returns how many times a test repeats a race: 20, 10 on SQLite, which has only one writer, and 3 in the
    /// main suite.
    ///
    /// The variable `USHER_TEST_ROUNDS` overrides these numbers.
    pub fn rounds(&self) -> usize {
        let asked = std::env::var("USHER_TEST_ROUNDS").ok();
        let asked = asked.map(|text| text.parse().expect("USHER_TEST_ROUNDS is a number"));
        asked.unwrap_or(size(3, if self.is_on_postgres() { 20 } else { 10 }))
    }

    /// Runs two calls that compete for the same row.
    ///
    /// In the first round on PostgreSQL, the row is locked until both calls wait for a lock. So both have
    /// finished all reads that need no lock. Other rounds just run the calls.
    pub async fn meet<T>(
        &self,
        round: usize,
        database: &Database,
        row: &str,
        calls: impl Future<Output = T>,
    ) -> T {
        if round > 0 || !self.is_on_postgres() {
            return calls.await;
        }
        let tx = begin_blocking(database).await;
        let lock = format!("SELECT 1 FROM {row} FOR UPDATE");
        tx.execute_unprepared(&lock).await.expect("a lock on the row");
        let unlock = async {
            until_waiting(database, 2).await;
            tx.commit().await.expect("the lock is released");
        };
        tokio::join!(calls, unlock).0
    }
}

/// Begins a transaction in PostgreSQL for whose locks a test lets others wait. See [`until_waiting`].
pub async fn begin_blocking(database: &Database) -> Transaction {
    let tx = database.begin().await.expect("a transaction");
    let marker = "SELECT pg_advisory_xact_lock_shared(0, 0)";
    tx.execute_unprepared(marker).await.expect("an advisory lock as a marker");
    tx
}

/// Waits until at least `count` transactions wait for one from [`begin_blocking`], directly or through each other.
///
/// Other waits do not count: a service's timers also wait for each other.
pub async fn until_waiting(database: &Database, count: i64) {
    let waiting = "WITH RECURSIVE queue (pid, is_waiting) AS (
            SELECT pid, false FROM pg_locks WHERE locktype = 'advisory' AND classid = 0 AND objid = 0
            UNION SELECT other.pid, true FROM pg_stat_activity other, queue
            WHERE datname = current_database() AND wait_event_type = 'Lock'
                AND queue.pid = ANY (pg_blocking_pids(other.pid))
        ) SELECT COUNT(*) FROM queue WHERE is_waiting";
    eventually(&format!("{count} transactions wait for a lock"), async || {
        let connection = database.read();
        let asked = Statement::from_string(connection.get_database_backend(), waiting);
        let row = connection.query_one_raw(asked).await.ok()??;
        (row.try_get_by_index::<i64>(0).ok()? >= count).then_some(())
    })
    .await;
}
