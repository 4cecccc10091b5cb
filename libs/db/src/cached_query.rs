//! Queries of hot paths, which are built and planned once.

use std::{collections::BTreeSet, sync::OnceLock};

use kernel::Time;
use sea_orm::{
    ConnectionTrait as _, DbBackend, DbErr, QueryResult, Statement,
    sea_query::{
        Expr, IntoValueTuple, PostgresQueryBuilder, Query, QueryBuilder as _, SelectStatement,
        TableRef, Value,
    },
};

use crate::{Connection, key_table, lateral_join::key_arrays};

/// A query that depends only on a [`key_table`] and the current time.
///
/// On PostgreSQL, its other values become literals. A custom plan then knows no more than the generic one, so the server
/// keeps that. On SQLite, the text depends on the number of keys, and is built each time.
pub struct CachedQuery {
    build: fn(&Connection, TableRef, Time) -> SelectStatement,
    sql: OnceLock<String>,
}

impl CachedQuery {
    /// Creates a query. `build` may get a placeholder as the time, so it must not calculate with it.
    pub const fn new(build: fn(&Connection, TableRef, Time) -> SelectStatement) -> Self {
        Self { build, sql: OnceLock::new() }
    }

    /// Returns the rows for these keys.
    pub async fn all<K: IntoValueTuple + Ord>(
        &self,
        connection: &Connection,
        keys: BTreeSet<K>,
        now: Time,
    ) -> Result<Vec<QueryResult>, DbErr> {
        let statement = match connection.get_database_backend() {
            DbBackend::Postgres => key_arrays(keys).map(|keys| self.bind(connection, keys, now)),
            backend => key_table(connection, keys)
                .map(|keys| backend.build(&(self.build)(connection, keys, now))),
        };
        let Some(statement) = statement else { return Ok(Vec::new()) };
        connection.query_all_raw(statement).await
    }

    fn bind(&self, connection: &Connection, mut values: Vec<Value>, now: Time) -> Statement {
        // The subqueries hide the values from the planner.
        let sql = self.sql.get_or_init(|| {
            let mut keys = Query::select();
            for number in 1..=values.len() {
                let column = Expr::cust(format!("unnest((SELECT ${number}))"));
                keys.expr_as(column, format!("column{number}"));
            }
            let keys = TableRef::SubQuery(Box::new(keys), "keys".into());
            let sql = (self.build)(connection, keys, Time::MAX_UTC).to_string(PostgresQueryBuilder);
            let placeholder = PostgresQueryBuilder.value_to_string(&Value::from(Time::MAX_UTC));
            sql.replace(&placeholder, &format!("(SELECT ${})", values.len() + 1))
        });
        values.push(now.into());
        Statement::from_sql_and_values(DbBackend::Postgres, sql.clone(), values)
    }
}
