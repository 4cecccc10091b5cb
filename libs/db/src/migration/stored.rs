//! The schema version (format) that a database has recorded.

use std::collections::HashSet;

use sea_orm::{ConnectionTrait, DbErr, Statement};

use super::{MigrationError, Tables, encoding, login, older};
use crate::Engine;

/// The format of the tables in a database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Stored(Option<i32>);

/// A step that was applied. The table `formats` has a row for each.
struct AppliedStep {
    format: i32,
    sql: String,
    version: String,
    oldest_reader: i32,
}

impl Stored {
    /// Reads the format of a service's tables. Refuses those that this version cannot work on, and those that it
    /// would share with a release before the last.
    pub(super) async fn read(
        connection: &crate::Connection,
        engine: Engine,
        tables: &Tables,
    ) -> Result<Self, MigrationError> {
        if engine == Engine::Postgres {
            login::check(connection, tables.service).await?;
            older::refuse_unsupported(connection).await?;
        }
        let names = names(connection, engine, tables.service).await?;
        let unreleased = |version: &str| {
            let version = version.to_owned();
            Err(MigrationError::Unreleased { service: tables.service, version })
        };
        if names.is_empty() {
            if engine == Engine::Postgres {
                encoding::require_utf8_if_new(connection).await?;
            }
            return Ok(Self(None));
        }
        if let Some(format_0) = tables.format_0.filter(|_| names.contains("seaql_migrations")) {
            return match count_migrations(connection).await? == format_0.migrations {
                true => Ok(Self(Some(0))),
                false => unreleased("a version of Usher before the first release"),
            };
        }
        if !names.contains("migrations")
            || first(connection).await?.is_none_or(|sql| sql != tables.first(engine))
        {
            return unreleased("a version of Usher between two releases");
        }
        let steps = match names.contains("formats") {
            true => steps(connection).await?,
            false => Vec::new(),
        };
        let newest = tables.newest();
        let mut format = 1;
        for step in steps {
            if step.oldest_reader > newest {
                let (service, version) = (tables.service, step.version);
                return Err(MigrationError::Newer { service, version });
            }
            if step.format <= newest && step.sql != tables.step(step.format, engine).0 {
                return unreleased(&format!("Usher {}", step.version));
            }
            format = step.format;
        }
        Ok(Self(Some(format)))
    }

    /// Returns the number of the format; `None` if there are no tables.
    pub(super) fn format(self) -> Option<i32> {
        self.0
    }
}

/// Returns the names of the service's tables.
pub(super) async fn names(
    connection: &crate::Connection,
    engine: Engine,
    service: &str,
) -> Result<HashSet<String>, DbErr> {
    let select = match engine {
        Engine::Postgres => {
            format!("SELECT tablename::text FROM pg_tables WHERE schemaname = '{service}'")
        }
        Engine::Sqlite => "SELECT name FROM sqlite_master WHERE type = 'table'".to_owned(),
    };
    let select = Statement::from_string(connection.get_database_backend(), select);
    let rows = connection.query_all_raw(select).await?;
    rows.iter().map(|row| row.try_get_by_index(0)).collect()
}

/// Returns true if the service has this table, and the table has rows.
pub(super) async fn has_rows(
    connection: &crate::Connection,
    engine: Engine,
    service: &str,
    table: &str,
) -> Result<bool, DbErr> {
    if !names(connection, engine, service).await?.contains(table) {
        return Ok(false);
    }
    let select = format!("SELECT 1 FROM {table} LIMIT 1");
    let select = Statement::from_string(connection.get_database_backend(), select);
    Ok(connection.query_one_raw(select).await?.is_some())
}

/// Returns the number of migrations that made the tables of format 0.
async fn count_migrations(connection: &crate::Connection) -> Result<i64, DbErr> {
    let select = "SELECT count(*) FROM seaql_migrations";
    let select = Statement::from_string(connection.get_database_backend(), select);
    let row = connection.query_one_raw(select).await?;
    row.map_or(Ok(0), |row| row.try_get_by_index(0))
}

/// Returns the SQL that created format 1.
async fn first(connection: &crate::Connection) -> Result<Option<String>, DbErr> {
    let select = "SELECT sql FROM migrations";
    let select = Statement::from_string(connection.get_database_backend(), select);
    let row = connection.query_one_raw(select).await?;
    row.map(|row| row.try_get_by_index(0)).transpose()
}

/// Returns the applied steps, oldest first.
async fn steps(connection: &crate::Connection) -> Result<Vec<AppliedStep>, DbErr> {
    let select = "SELECT format, sql, version, oldest_reader FROM formats ORDER BY format";
    let select = Statement::from_string(connection.get_database_backend(), select);
    let rows = connection.query_all_raw(select).await?;
    let step = |row: &sea_orm::QueryResult| {
        Ok(AppliedStep {
            format: row.try_get_by_index(0)?,
            sql: row.try_get_by_index(1)?,
            version: row.try_get_by_index(2)?,
            oldest_reader: row.try_get_by_index(3)?,
        })
    };
    rows.iter().map(step).collect()
}

/// Records a step that was applied.
pub(super) async fn insert_step(
    tx: &crate::Transaction,
    format: i32,
    sql: &str,
    version: &str,
    oldest_reader: i32,
) -> Result<(), DbErr> {
    let create = "CREATE TABLE IF NOT EXISTS formats (
        format integer NOT NULL PRIMARY KEY,
        sql text NOT NULL,
        version text NOT NULL,
        oldest_reader integer NOT NULL
    )";
    tx.execute_unprepared(create).await?;
    let insert = "INSERT INTO formats VALUES ($1, $2, $3, $4)";
    let values = [format.into(), sql.into(), version.into(), oldest_reader.into()];
    let insert = Statement::from_sql_and_values(tx.get_database_backend(), insert, values);
    tx.execute_raw(insert).await?;
    Ok(())
}
