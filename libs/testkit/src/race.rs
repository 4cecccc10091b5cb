use std::future::Future;

use db::Database;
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
        let tx = database.begin().await.expect("a transaction");
        let lock = format!("SELECT 1 FROM {row} FOR UPDATE");
        tx.execute_unprepared(&lock).await.expect("a lock on the row");
        let unlock = async {
            until_waiting(database, 2).await;
            tx.commit().await.expect("the lock is released");
        };
        tokio::join!(calls, unlock).0
    }
}

/// Waits until at least `count` transactions wait for a lock in this PostgreSQL database.
pub async fn until_waiting(database: &Database, count: i64) {
    let waiting = "SELECT COUNT(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock' \
                   AND datname = current_database()";
    eventually(&format!("{count} transactions wait for a lock"), async || {
        let connection = database.read();
        let asked = Statement::from_string(connection.get_database_backend(), waiting);
        let row = connection.query_one_raw(asked).await.ok()??;
        (row.try_get_by_index::<i64>(0).ok()? >= count).then_some(())
    })
    .await;
}
