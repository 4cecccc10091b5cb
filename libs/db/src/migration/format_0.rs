//! The conversion of format 0, from before the first release. Its tables were made in another way, so they are not
//! altered: they are moved away, and their rows are copied into new tables.
//!
//! `CHANGELOG.md` says how to put the old tables back.

use sea_orm::{ConnectionTrait, DbErr, Statement};

use super::{MigrationError, Tables, stored};
use crate::{Database, Engine};

/// Makes sure that no old process writes to the tables meanwhile.
pub(super) async fn lock_out_others(
    database: &Database,
    tables: &Tables,
) -> Result<(), MigrationError> {
    let connection = database.write();
    let programs = match database.engine() {
        Engine::Postgres => {
            let select = "SELECT string_agg(DISTINCT application_name, ', ') FROM pg_stat_activity
                WHERE datname = current_database() AND usename = current_user
                    AND pid <> pg_backend_pid() AND backend_type = 'client backend'";
            let select = Statement::from_string(connection.get_database_backend(), select);
            let row = connection.query_one_raw(select).await?;
            let programs: Option<String> =
                row.map(|row| row.try_get_by_index(0)).transpose()?.flatten();
            programs.map(|programs| format!(" ({programs})"))
        }
        // The first write takes a lock that lasts until this connection closes. It fails if another program
        // has opened the file.
        Engine::Sqlite => {
            connection.execute_unprepared("PRAGMA locking_mode = EXCLUSIVE").await?;
            match connection.execute_unprepared("BEGIN IMMEDIATE; COMMIT").await {
                Ok(_) => None,
                Err(error) if crate::refused::is_refusal(&error) => return Err(error.into()),
                Err(error) if crate::is_unavailable(&error) => Some(String::new()),
                Err(error) => return Err(error.into()),
            }
        }
    };
    match programs {
        None => Ok(()),
        Some(programs) => Err(MigrationError::InUse { service: tables.service, programs }),
    }
}

/// Makes room for the new tables. Afterwards the old ones are in a schema of their own.
pub(super) async fn move_old_tables(
    tx: &crate::Transaction,
    engine: Engine,
    tables: &Tables,
) -> Result<(), DbErr> {
    let (service, aside) = (tables.service, tables.schema_of_format_0());
    let sql = match engine {
        // An old process may have started since the check. It must not write to a table that was copied.
        Engine::Postgres => {
            let names = stored::names(tx, engine, service).await?;
            let names: Vec<_> =
                names.iter().map(|name| format!("\"{service}\".\"{name}\"")).collect();
            format!(
                "LOCK TABLE {};
                 ALTER SCHEMA \"{service}\" RENAME TO \"{aside}\";
                 CREATE SCHEMA \"{service}\"",
                names.join(", ")
            )
        }
        // The copy of the file has them.
        Engine::Sqlite => {
            let names = stored::names(tx, engine, service).await?;
            let names = names.iter().filter(|name| !name.starts_with("sqlite_"));
            names.map(|name| format!("DROP TABLE main.\"{name}\";")).collect()
        }
    };
    tx.execute_unprepared(&sql).await.map(|_| ())
}

/// Copies the rows of the old tables into the new ones.
pub(super) async fn fill(
    tx: &crate::Transaction,
    engine: Engine,
    tables: &Tables,
) -> Result<(), DbErr> {
    let aside = tables.schema_of_format_0();
    let order = match engine {
        Engine::Postgres => "position",
        Engine::Sqlite => "rowid",
    };
    let outbox = "id, routing_key, subject, payload, traceparent, created_at, available_at, attempts, \
                  dead, must_arrive, queue, source, last_error";
    let inbox = "consumer, event_id, handled_at";
    tx.execute_unprepared(&format!(
        "INSERT INTO outbox ({outbox}) SELECT {outbox} FROM {aside}.outbox ORDER BY {order};
         INSERT INTO inbox ({inbox}) SELECT {inbox} FROM {aside}.inbox"
    ))
    .await?;
    // Only the organisation service had these.
    if tables.service == "organisation" {
        let attempts =
            "consumer, event_id, attempts, is_given_up, last_error, created_at, updated_at";
        let requests = "caller, request_id, method, fingerprint, answer, created_at";
        tx.execute_unprepared(&format!(
            "INSERT INTO attempts ({attempts}) SELECT {attempts} FROM {aside}.attempts;
             INSERT INTO requests ({requests}) SELECT {requests} FROM {aside}.requests"
        ))
        .await?;
    }
    match tables.format_0 {
        Some(format_0) => (format_0.fill)(tx).await,
        None => Ok(()),
    }
}
