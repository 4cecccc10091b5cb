//! Runs, plans and checks the schema migrations of a service.

use std::time::Duration;

use sea_orm::{ConnectionTrait, DbErr, Statement};

use super::{
    BackupLocation, Migration, MigrationError, Plan, Tables,
    backup::Backup,
    encoding_warning, format_0, login,
    stored::{self, Stored},
};
use crate::{Database, DatabaseUrl, Engine, reported};

/// Time for which a migration waits for a lock before it retries. Meanwhile, all later statements wait behind it.
const LOCK_TIMEOUT: Duration = Duration::from_secs(2);
/// Internal: attempts of a migration that does not get its locks.
const MAX_ATTEMPTS: u32 = 100;
/// Time for which a migration waits for another one of the same service.
const OTHER_MIGRATION_TIMEOUT: Duration = Duration::from_secs(3_600);
/// The delay before the next attempt.
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// Creates the tables of a service, or migrates them to the newest format. `version` is Usher's version.
///
/// All steps run in one transaction, under a lock of the database. So many processes may call this at once.
/// SQLite databases are copied first.
///
/// On PostgreSQL, a statement waits for a lock for two seconds at most. Then the migration lets the others go on, and
/// retries.
pub async fn migrate(
    url: &DatabaseUrl,
    tables: &Tables,
    version: &str,
) -> Result<Migration, MigrationError> {
    let migrated = migrate_with_retries(url, tables, version).await;
    migrated.map_err(|error| error.naming(url.file(tables.service)))
}

/// Returns what [`migrate`] would do. Changes nothing.
pub async fn plan(url: &DatabaseUrl, tables: &Tables) -> Result<Plan, MigrationError> {
    let service = tables.service;
    let from = match open_existing(url, service).await? {
        None => None,
        Some(database) => {
            let stored = Stored::read(database.read(), database.engine(), tables).await;
            database.close().await;
            stored.map_err(|error| error.naming(url.file(service)))?.format()
        }
    };
    Ok(Plan { service, from, to: tables.newest().max(from.unwrap_or(1)) })
}

/// Returns true if a service has this table, in any format, and the table has rows. Changes nothing.
pub async fn has_rows(
    url: &DatabaseUrl,
    service: &str,
    table: &str,
) -> Result<bool, MigrationError> {
    let Some(database) = open_existing(url, service).await? else { return Ok(false) };
    let found = stored::has_rows(database.read(), database.engine(), service, table).await;
    database.close().await;
    found.map_err(|error| MigrationError::from(error).naming(url.file(service)))
}

/// Connects to the database of a service. Returns `None` if its file does not exist.
async fn open_existing(
    url: &DatabaseUrl,
    service: &str,
) -> Result<Option<Database>, MigrationError> {
    if let Some(path) = url.file(service) {
        match path.try_exists() {
            Ok(true) => {}
            Ok(false) => return Ok(None),
            Err(error) => return Err(MigrationError::File { path, cause: error.to_string() }),
        }
    }
    let connected = Database::connect_to_migrate(url, service).await;
    connected.map(Some).map_err(|error| MigrationError::from(error).naming(url.file(service)))
}

/// Retries when another process holds a lock for too long.
async fn migrate_with_retries(
    url: &DatabaseUrl,
    tables: &Tables,
    version: &str,
) -> Result<Migration, MigrationError> {
    let database = connect_with_retries(url, tables.service).await?;
    let mut attempt = 1;
    let outcome = loop {
        match migrate_once(&database, url, tables, version).await {
            Err(MigrationError::Database(error))
                if is_lock_timeout(&error) && attempt < MAX_ATTEMPTS =>
            {
                attempt += 1;
                tokio::time::sleep(RETRY_DELAY).await;
            }
            // Perhaps a simultaneous migration has succeeded, and deleted all copies but its own.
            Err(MigrationError::Copy { .. }) if attempt == 1 => attempt += 1,
            outcome => break outcome,
        }
    };
    database.close().await;
    outcome
}

/// Connects again while the file is busy. SQLite does not wait if two processes prepare a new file at once.
async fn connect_with_retries(url: &DatabaseUrl, service: &str) -> Result<Database, DbErr> {
    const BUSY: &str = "5";
    for _ in 1..MAX_ATTEMPTS {
        match Database::connect_to_migrate(url, service).await {
            Err(error) if has_code(&error, BUSY) => tokio::time::sleep(RETRY_DELAY).await,
            connected => return connected,
        }
    }
    Database::connect_to_migrate(url, service).await
}

/// Checks that this version can work on the tables, and logs a wrong encoding. Changes nothing.
pub async fn check(database: &Database, tables: &Tables) -> Result<(), MigrationError> {
    let stored = Stored::read(database.read(), database.engine(), tables).await?;
    if stored.format().is_none_or(|format| format < tables.newest()) {
        return Err(MigrationError::Outdated(tables.service));
    }
    if let Some(warning) = encoding_warning(database).await? {
        tracing::warn!("{warning}");
    }
    Ok(())
}

async fn migrate_once(
    database: &Database,
    url: &DatabaseUrl,
    tables: &Tables,
    version: &str,
) -> Result<Migration, MigrationError> {
    let service = tables.service;
    let before = Stored::read(database.read(), database.engine(), tables).await?.format();
    if let Some(format) = before.filter(|format| *format >= tables.newest()) {
        return Ok(Migration { service, from: before, to: format, kept: None });
    }
    if before == Some(0) {
        format_0::lock_out_others(database, tables).await?;
    }
    let backup = match (url, before) {
        (DatabaseUrl::Sqlite(folder), Some(from)) => {
            Some(Backup::make(database, folder, service, from).await?)
        }
        _ => None,
    };
    if let (Some(backup), Some(0)) = (&backup, before) {
        backup.attach(database, &tables.schema_of_format_0()).await?;
    }
    let changed = change(database, tables, version).await;
    // Another process may have migrated in the meantime.
    let is_changed = matches!(changed, Ok(Some(from)) if from < tables.newest());
    let kept = match (backup, url) {
        (Some(backup), DatabaseUrl::Sqlite(folder)) if is_changed => {
            Some(BackupLocation::File(backup.keep_only(folder, service)))
        }
        (Some(backup), _) => {
            backup.remove();
            None
        }
        (None, _) if before == Some(0) && is_changed => {
            Some(BackupLocation::Schema(tables.schema_of_format_0()))
        }
        (None, _) => None,
    };
    Ok(Migration { service, from: changed?, to: tables.newest(), kept })
}

/// Migrates in one transaction. Returns the format before.
async fn change(
    database: &Database,
    tables: &Tables,
    version: &str,
) -> Result<Option<i32>, MigrationError> {
    let engine = database.engine();
    let tx = database.begin().await?;
    if engine == Engine::Postgres {
        prepare_schema(&tx, tables.service).await?;
    }
    let from = apply_steps(&tx, engine, tables, version).await?;
    if engine == Engine::Sqlite {
        check_references(&tx).await?;
    }
    fault::point("before-migration-commit");
    tx.commit().await?;
    Ok(from)
}

/// Locks a PostgreSQL schema, and creates it if it is missing.
pub(super) async fn prepare_schema(
    tx: &crate::Transaction,
    schema: &str,
) -> Result<(), MigrationError> {
    lock_schema(tx, schema, OTHER_MIGRATION_TIMEOUT).await?;
    let prepare = format!(
        "SET LOCAL statement_timeout = 0;
         CREATE SCHEMA IF NOT EXISTS \"{schema}\";
         SET LOCAL lock_timeout = '{}s'",
        LOCK_TIMEOUT.as_secs()
    );
    tx.execute_unprepared(&prepare).await.map_err(login::explain)?;
    Ok(())
}

/// Applies all missing steps. Returns the format before.
pub(super) async fn apply_steps(
    tx: &crate::Transaction,
    engine: Engine,
    tables: &Tables,
    version: &str,
) -> Result<Option<i32>, MigrationError> {
    let from = Stored::read(tx, engine, tables).await?.format();
    match from {
        None => create_first(tx, engine, tables).await?,
        Some(0) => {
            format_0::move_old_tables(tx, engine, tables).await?;
            create_first(tx, engine, tables).await?;
            format_0::fill(tx, engine, tables).await?;
        }
        Some(_) => {}
    }
    for format in from.unwrap_or(1).max(1) + 1..=tables.newest() {
        let (sql, oldest_reader) = tables.step(format, engine);
        run(tx, &sql).await?;
        stored::insert_step(tx, format, &sql, version, oldest_reader).await?;
    }
    for (format, convert) in tables.conversions {
        if from.is_some_and(|from| from < *format) {
            convert(tx).await?;
        }
    }
    Ok(from)
}

/// Waits for other migrations of this schema. It polls, because a load balancer closes a silent connection.
async fn lock_schema(
    tx: &crate::Transaction,
    schema: &str,
    timeout: Duration,
) -> Result<(), MigrationError> {
    let lock = format!(
        "SELECT 1 WHERE pg_try_advisory_xact_lock(hashtextextended('usher-migrate-{schema}', 0))"
    );
    let lock = Statement::from_string(tx.get_database_backend(), lock);
    let begun = tokio::time::Instant::now();
    while tx.query_one_raw(lock.clone()).await?.is_none() {
        if begun.elapsed() > timeout {
            return Err(MigrationError::Refused(format!(
                "another process is still migrating the {schema} service: let it finish or stop it, and try again"
            )));
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    Ok(())
}

async fn create_first(
    tx: &crate::Transaction,
    engine: Engine,
    tables: &Tables,
) -> Result<(), DbErr> {
    let sql = tables.first(engine);
    run(tx, &sql).await?;
    tx.execute_unprepared("CREATE TABLE IF NOT EXISTS migrations (sql text NOT NULL)").await?;
    let insert = "INSERT INTO migrations VALUES ($1)";
    let insert = Statement::from_sql_and_values(tx.get_database_backend(), insert, [sql.into()]);
    tx.execute_raw(insert).await?;
    Ok(())
}

/// Executes all statements of a text.
async fn run(tx: &crate::Transaction, sql: &str) -> Result<(), DbErr> {
    if !sql.trim().is_empty() {
        tx.execute_unprepared(sql).await?;
    }
    Ok(())
}

/// Checks the references of all rows. SQLite does not check them while tables are replaced.
async fn check_references(tx: &crate::Transaction) -> Result<(), MigrationError> {
    let check = Statement::from_string(tx.get_database_backend(), "PRAGMA foreign_key_check");
    match tx.query_one_raw(check).await? {
        None => Ok(()),
        Some(row) => Err(MigrationError::BrokenReference {
            table: row.try_get_by_index(0)?,
            parent: row.try_get_by_index(2)?,
        }),
    }
}

/// Returns true if PostgreSQL gave up waiting for a lock, after the time limit or to end a deadlock.
fn is_lock_timeout(error: &DbErr) -> bool {
    has_code(error, "55P03") || has_code(error, "40P01")
}

fn has_code(error: &DbErr, code: &str) -> bool {
    reported(error).is_some_and(|error| error.code().as_deref() == Some(code))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL: cargo xtask test"]
    async fn a_migration_waits_for_another_only_until_its_time_limit() {
        let server = testkit::servers::postgres().await;
        let url = DatabaseUrl::parse(&server.url()).unwrap();
        let database = Database::connect(&url, "test", 4).await.unwrap();
        let limit = Duration::from_millis(50);
        let first = database.begin().await.unwrap();
        lock_schema(&first, "test", limit).await.unwrap();

        let second = database.begin().await.unwrap();
        let waiting = lock_schema(&second, "test", limit);
        let late = tokio::time::timeout(Duration::from_secs(10), waiting).await.unwrap();
        assert!(
            matches!(late, Err(MigrationError::Refused(why)) if why.contains("still migrating the test"))
        );

        first.commit().await.unwrap();
        lock_schema(&second, "test", limit).await.unwrap();
    }
}
