//! Copies embedded databases into PostgreSQL. It finds the tables in the catalogues, so a new one needs no code here.

mod table;

use sea_orm::{ConnectionTrait as _, DbErr, QueryResult, Statement};

use self::table::Table;
use super::{
    MigrationError, Tables, run,
    stored::{self, Stored},
};
use crate::{Connection, Database, Engine, Transaction};

const NOT_EMPTY: &str = "the database in database_url is not empty: Usher has already used it. Create a new \
                         database, and copy before you start the services on it";

/// Creates the tables of these services in PostgreSQL, copies their rows from SQLite, and compares both sides.
/// Returns the number of rows of each service. `version` is Usher's version.
///
/// All services share the caller's transaction, so nobody ever sees a part of the copy. Tables with data are
/// only compared, which succeeds if an earlier copy was committed and has not been used. `seeded` names the tables
/// that a migration fills: their rows do not count as data.
pub async fn copy(
    sources: &[(Tables, Database)],
    tx: &Transaction,
    version: &str,
    seeded: &[&str],
) -> Result<Vec<usize>, MigrationError> {
    let mut counts = Vec::new();
    for (tables, source) in sources {
        let service = tables.service;
        let newest = Some(tables.newest());
        if Stored::read(source.read(), Engine::Sqlite, tables).await?.format() != newest {
            let why =
                "another version of Usher has written these data: copy them with that version";
            return Err(MigrationError::Refused(why.to_owned()));
        }
        let enter = format!("SET LOCAL search_path = {service}");
        tx.execute_unprepared(&enter).await?;
        run::prepare_schema(tx, service).await?;
        let limits = "SET LOCAL statement_timeout = '1h'; SET LOCAL idle_in_transaction_session_timeout = '10min'";
        tx.execute_unprepared(limits).await?;
        let format = Stored::read(tx, Engine::Postgres, tables).await?.format();
        if format.is_none() {
            run::apply_steps(tx, Engine::Postgres, tables, version).await?;
        } else if format != newest {
            return Err(MigrationError::Refused(NOT_EMPTY.to_owned()));
        }
        let list = list_tables(source.read(), tx, service).await?;
        let is_empty = format.is_none() || lock_if_empty(tx, &list, seeded).await?;
        if is_empty {
            fill(tx, &list).await?;
        }
        let mut count = 0;
        for table in &list {
            count += table.compare().await?.ok_or_else(|| match is_empty {
                true => table.refusal("the copy differs from the original"),
                false => MigrationError::Refused(NOT_EMPTY.to_owned()),
            })?;
        }
        counts.push(count);
        fault::point("after-service-copy");
    }
    Ok(counts)
}

/// Returns true if only seeded tables have rows. Then all are locked, so that the copy overwrites nothing.
async fn lock_if_empty(
    target: &Connection,
    tables: &[Table<'_>],
    seeded: &[&str],
) -> Result<bool, DbErr> {
    let paths = Vec::from_iter(tables.iter().map(|it| it.path.as_str()));
    let others = tables.iter().filter(|it| !seeded.contains(&it.name.as_str()));
    let checks = Vec::from_iter(others.map(|it| format!("EXISTS (SELECT FROM {})", it.path)));
    let any_row = format!("SELECT 1 WHERE {}", checks.join(" OR "));
    // A database that is in use must not be locked by mistake.
    if !select(target, &any_row).await?.is_empty() {
        return Ok(false);
    }
    target.execute_unprepared(&format!("LOCK TABLE {}", paths.join(", "))).await?;
    Ok(select(target, &any_row).await?.is_empty())
}

async fn list_tables<'a>(
    source: &'a Connection,
    target: &'a Connection,
    service: &str,
) -> Result<Vec<Table<'a>>, MigrationError> {
    let mut names = stored::names(source, Engine::Sqlite, service).await?;
    names.extend(stored::names(target, Engine::Postgres, service).await?);
    // `migrations` and `formats` hold the SQL of their own engine.
    names.retain(|it| !it.starts_with("sqlite_") && it != "migrations" && it != "formats");
    let mut tables = Vec::new();
    for name in names {
        tables.push(Table::describe(source, target, service, name).await?);
    }
    Ok(tables)
}

async fn fill(target: &Connection, tables: &[Table<'_>]) -> Result<(), MigrationError> {
    // No order of rows satisfies all foreign keys, and only a superuser may switch them off. They return in their
    // first order, which is the order of their cascades.
    let keys = "SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname),
            format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid))
        FROM pg_constraint WHERE contype = 'f' AND connamespace = current_schema()::text::regnamespace ORDER BY oid";
    let keys = select(target, keys).await?;
    for key in &keys {
        target.execute_unprepared(&key.try_get_by_index::<String>(0)?).await?;
    }
    for table in tables {
        table.copy().await.map_err(|error| table.refusal(&error.to_string()))?;
    }
    for key in &keys {
        target.execute_unprepared(&key.try_get_by_index::<String>(1)?).await?;
    }
    Ok(())
}

async fn select(connection: &Connection, sql: &str) -> Result<Vec<QueryResult>, DbErr> {
    connection.query_all_raw(Statement::from_string(connection.get_database_backend(), sql)).await
}
