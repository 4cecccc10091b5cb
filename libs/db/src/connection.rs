//! The one type through which all statements run, on both engines and inside or outside a transaction.

use std::{sync::Arc, time::Instant};

use futures::future::BoxFuture;
use sea_orm::{
    ConnectionTrait, DatabaseConnection, DatabaseExecutor, DatabaseTransaction, DbBackend, DbErr,
    ExecResult, QueryResult, RuntimeErr, SqliteTransactionMode, Statement, TransactionOptions,
    TransactionTrait as _, Values,
    sea_query::{CommonTableExpression, InsertStatement, IntoIden, SubQueryStatement, WithClause},
};
use sea_query_sqlx::SqlxValues;
use sqlx::{AssertSqlSafe, Executor as _, PgConnection, Postgres, query::Query};
use tokio::sync::Mutex;

use crate::{
    Executed,
    pool::{Lease, Pool},
    refused::LastRefusal,
};

pub(crate) type Observer = Arc<dyn Fn(&Executed<'_>) + Send + Sync>;

/// Runs statements: each on a connection of a pool, or all in one transaction.
pub struct Connection {
    target: Target,
    observer: Option<Observer>,
    pub(crate) last_refusal: Arc<LastRefusal>,
    /// The inserts of [`Self::defer`], each with its table.
    deferred: Mutex<Vec<(&'static str, InsertStatement)>>,
}

pub(crate) enum Target {
    Postgres(Arc<Pool>),
    /// Plans each statement for its values.
    PostgresCustomPlans(Arc<Pool>),
    PostgresTransaction(Box<Mutex<Lease>>),
    Sqlite(DatabaseConnection),
    SqliteTransaction(DatabaseTransaction),
}

impl Connection {
    pub(crate) fn new(
        target: Target,
        observer: Option<Observer>,
        last_refusal: Arc<LastRefusal>,
    ) -> Self {
        Self { target, observer, last_refusal, deferred: Mutex::default() }
    }

    /// Begins a transaction. PostgreSQL does so with `sql`.
    pub(crate) fn begin(&self, sql: &'static str) -> BoxFuture<'_, Result<Self, DbErr>> {
        Box::pin(async move {
            let target = match &self.target {
                Target::Postgres(pool) => {
                    let mut lease = pool.acquire().await?;
                    lease.begin(sql).await.map_err(failed)?;
                    Target::PostgresTransaction(Box::new(Mutex::new(lease)))
                }
                Target::Sqlite(pool) => {
                    let sqlite_transaction_mode = Some(SqliteTransactionMode::Immediate);
                    let options =
                        TransactionOptions { sqlite_transaction_mode, ..Default::default() };
                    // Begin in a separate task, which finishes even if the caller goes away. sqlx does not roll back a
                    // BEGIN that its caller has dropped (transact-rs/sqlx#4393, in 0.9.0). The next user of the
                    // connection would write into a transaction that nobody commits. Here the transaction is dropped,
                    // and so rolled back.
                    let pool = pool.clone();
                    let beginning =
                        tokio::spawn(async move { pool.begin_with_options(options).await });
                    let begun =
                        beginning.await.map_err(|ended| DbErr::Custom(ended.to_string()))?;
                    Target::SqliteTransaction(
                        begun.inspect_err(|error| self.last_refusal.note(error))?,
                    )
                }
                _ => unreachable!("only a database begins transactions"),
            };
            Ok(Self::new(target, self.observer.clone(), self.last_refusal.clone()))
        })
    }

    pub(crate) fn commit(self) -> BoxFuture<'static, Result<(), DbErr>> {
        Box::pin(async move {
            self.flush().await?;
            let committed = match self.target {
                Target::PostgresTransaction(lease) => {
                    lease.into_inner().commit().await.map_err(failed)
                }
                Target::SqliteTransaction(tx) => tx.commit().await,
                _ => unreachable!("only a transaction commits"),
            };
            committed.inspect_err(|error| self.last_refusal.note(error))
        })
    }

    /// Returns true if the statements run in one transaction.
    pub fn is_transaction(&self) -> bool {
        matches!(self.target, Target::PostgresTransaction(_) | Target::SqliteTransaction(_))
    }

    /// Inserts rows before the next statement or the commit, which then reports any error.
    ///
    /// A transaction on PostgreSQL sends consecutive inserts into different tables as one statement. Its parts run in
    /// any order. So the insert must not wait for a row lock, nor read a table that has deferred inserts.
    pub fn defer(
        &self,
        table: &'static str,
        insert: InsertStatement,
    ) -> BoxFuture<'_, Result<(), DbErr>> {
        Box::pin(async move {
            if !matches!(self.target, Target::PostgresTransaction(_)) {
                return self.execute(&insert).await.map(drop);
            }
            let is_repeated = self.deferred.lock().await.iter().any(|it| it.0 == table);
            if is_repeated {
                self.flush().await?;
            }
            self.deferred.lock().await.push((table, insert));
            Ok(())
        })
    }

    /// Sends the inserts of [`Self::defer`] now.
    pub async fn flush(&self) -> Result<(), DbErr> {
        let Target::PostgresTransaction(_) = self.target else { return Ok(()) };
        let mut deferred = self.deferred.lock().await;
        let Some(statement) = combine(&deferred) else { return Ok(()) };
        self.send_combined(statement).await?;
        // Only now, so that a cancelled statement cannot lead to a commit without them.
        deferred.clear();
        Ok(())
    }

    fn send_combined(&self, statement: Statement) -> BoxFuture<'_, Result<(), DbErr>> {
        let run = |statement| self.on_postgres(|connection| connection.execute(query(statement)));
        Box::pin(async move { self.observe(statement, run).await.map(drop) })
    }

    fn sqlite(&self) -> Option<DatabaseExecutor<'_>> {
        match &self.target {
            Target::Sqlite(pool) => Some(pool.into()),
            Target::SqliteTransaction(tx) => Some(tx.into()),
            Target::Postgres(_)
            | Target::PostgresCustomPlans(_)
            | Target::PostgresTransaction(_) => None,
        }
    }

    async fn on_postgres<T>(
        &self,
        send: impl FnOnce(&mut PgConnection) -> BoxFuture<'_, sqlx::Result<T>>,
    ) -> Result<T, DbErr> {
        let answer = match &self.target {
            Target::Postgres(pool) => pool.acquire().await?.run(send).await,
            Target::PostgresCustomPlans(pool) => {
                // Behind PgBouncer, a setting is safe only within a transaction.
                let mut lease = pool.acquire().await?;
                let begin = "BEGIN; SET LOCAL plan_cache_mode = force_custom_plan";
                lease.begin(begin).await.map_err(failed)?;
                let answer = lease.run(send).await.map_err(failed)?;
                lease.commit().await.map(|()| answer)
            }
            Target::PostgresTransaction(lease) => lease.lock().await.run(send).await,
            _ => unreachable!("the caller has asked for the engine"),
        };
        answer.map_err(failed)
    }

    /// Runs a statement, counts a refused write, and tells the observer.
    async fn observe<T, F: Future<Output = Result<T, DbErr>>>(
        &self,
        statement: Statement,
        run: impl FnOnce(Statement) -> F,
    ) -> Result<T, DbErr> {
        let observed = self.observer.as_ref().map(|it| (it, statement.clone(), Instant::now()));
        let outcome = run(statement).await.inspect_err(|error| self.last_refusal.note(error));
        if let Some((observer, statement, start)) = &observed {
            observer(&Executed { elapsed: start.elapsed(), statement, failed: outcome.is_err() });
        }
        outcome
    }
}

#[async_trait::async_trait]
impl ConnectionTrait for Connection {
    fn get_database_backend(&self) -> DbBackend {
        if self.sqlite().is_some() { DbBackend::Sqlite } else { DbBackend::Postgres }
    }

    async fn execute_raw(&self, statement: Statement) -> Result<ExecResult, DbErr> {
        self.flush().await?;
        let run = |statement| async move {
            match self.sqlite() {
                Some(sqlite) => sqlite.execute_raw(statement).await,
                None => Ok(self.on_postgres(|it| it.execute(query(statement))).await?.into()),
            }
        };
        self.observe(statement, run).await
    }

    async fn execute_unprepared(&self, sql: &str) -> Result<ExecResult, DbErr> {
        self.flush().await?;
        let executed = match self.sqlite() {
            Some(sqlite) => sqlite.execute_unprepared(sql).await,
            None => {
                let sql = AssertSqlSafe(sql.to_owned());
                self.on_postgres(|it| it.execute(sql)).await.map(Into::into)
            }
        };
        executed.inspect_err(|error| self.last_refusal.note(error))
    }

    async fn query_one_raw(&self, statement: Statement) -> Result<Option<QueryResult>, DbErr> {
        self.flush().await?;
        let run = |statement| async move {
            let Some(sqlite) = self.sqlite() else {
                let row = self.on_postgres(|it| it.fetch_optional(query(statement))).await?;
                return Ok(row.map(Into::into));
            };
            sqlite.query_one_raw(statement).await
        };
        self.observe(statement, run).await
    }

    async fn query_all_raw(&self, statement: Statement) -> Result<Vec<QueryResult>, DbErr> {
        self.flush().await?;
        let run = |statement| async move {
            let Some(sqlite) = self.sqlite() else {
                let rows = self.on_postgres(|it| it.fetch_all(query(statement))).await?;
                return Ok(rows.into_iter().map(Into::into).collect());
            };
            sqlite.query_all_raw(statement).await
        };
        self.observe(statement, run).await
    }
}

/// Returns one statement that has all these inserts, if there are any.
fn combine(inserts: &[(&str, InsertStatement)]) -> Option<Statement> {
    let ((_, last), others) = inserts.split_last()?;
    if others.is_empty() {
        return Some(DbBackend::Postgres.build(last));
    }
    let mut with = WithClause::new();
    for (table, insert) in others {
        with.cte(cte(format!("new_{table}"), insert.clone()));
    }
    Some(DbBackend::Postgres.build(&with.query(last.clone())))
}

/// Returns a statement as a part of a `WITH` clause. Only PostgreSQL can write there.
pub fn cte(name: impl IntoIden, statement: impl Into<SubQueryStatement>) -> CommonTableExpression {
    let mut part = CommonTableExpression::new();
    part.table_name(name).query(statement);
    part
}

fn query(Statement { sql, values, .. }: Statement) -> Query<'static, Postgres, SqlxValues> {
    sqlx::query_with(AssertSqlSafe(sql), SqlxValues(values.unwrap_or(Values(Vec::new()))))
}

fn failed(error: sqlx::Error) -> DbErr {
    DbErr::Query(RuntimeErr::SqlxError(error.into()))
}
