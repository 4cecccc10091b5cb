//! Finds running processes of older releases. A feature that they would mishandle waits until none runs.

use sea_orm::{ConnectionTrait as _, DbBackend, DbErr, Statement};

use super::MigrationError;
use crate::{Connection, Database};

/// Selects a row behind a pooler, which does not pass on this startup parameter.
const POOLED: &str =
    "SELECT 1 FROM pg_settings WHERE name = 'default_transaction_isolation' AND source <> 'client'";

/// Fails while a service of 0.2.0 or earlier is connected to the database. Only PostgreSQL can tell.
///
/// Those releases treat every imported address as verified. They also ignore newer request fields, such as `etag`,
/// `request_id`, `validate_only` and `recursive`. A gateway has no database connection, so an old one goes unseen.
pub async fn require_none_older(database: &Database) -> Result<(), MigrationError> {
    let Some(name) = find_process(database.write(), select_connected("")).await? else {
        return Ok(());
    };
    Err(MigrationError::Refused(format!(
        "a process of Usher 0.2.0 or earlier is running ({name}): finish the upgrade first"
    )))
}

/// Returns true while a service of 0.3.0 or earlier, which has no event log, is connected to the database.
///
/// Behind a pooler, a service also counts for a minute after it has polled or written its outbox.
///
/// Meanwhile, these are refused with `UPGRADE_IN_PROGRESS`, because 0.3.0 would mishandle them:
///
/// - Access reviews, phone requests, and the deletion of a root.
/// - Draft directories, a 101st directory, and moves that disable group mappings.
/// - Platform applications, `organisations_claim`, workload bindings, and client IDs that are not UUIDs.
/// - In `usher apply`, `protected` and the rotation of a webhook secret by `secret_version`.
///
/// Archives, restores, moves and role deletions then lock all tenants. If 0.3.0 starts during one, it answers
/// `UNAVAILABLE`.
///
/// The check does not change what the old processes do themselves:
///
/// - They accept a removed key until they restart.
/// - Their lost events cannot be fetched again, and they do not prune the event log.
/// - They send each email once, but ignore the send rate, and do not extend the links of waiting invitations.
/// - They let tenants set callbacks of platform applications. Newer releases do not send those.
/// - An old gateway hides the import notice `quoted_rows`. It can also refuse a newer gateway's invitation form, until
///   the inviter chooses the application again.
pub async fn has_process_without_log(database: &Database) -> Result<bool, DbErr> {
    sees_process_without_log(database.write()).await
}

/// Answers [`has_process_without_log`] on this connection, so that a transaction needs no second one.
pub async fn sees_process_without_log(connection: &Connection) -> Result<bool, DbErr> {
    let connected = select_connected("( 0[.]3[.].*)?");
    // A trigger on each outbox sets the sequence. `CASE` saves the slow read of the settings.
    let select = format!(
        "{connected} UNION ALL SELECT 'pooled' FROM pg_sequences WHERE sequencename = 'older_process_seen_at'
        HAVING CASE WHEN max(last_value) > extract(epoch FROM clock_timestamp()) - 60 THEN EXISTS ({POOLED}) END"
    );
    Ok(find_process(connection, select).await?.is_some())
}

/// Returns true behind a pooler. There, a process is unseen before its first poll, and while it waits for the broker.
pub async fn may_miss_processes(connection: &Connection) -> Result<bool, DbErr> {
    if connection.get_database_backend() != DbBackend::Postgres {
        return Ok(false);
    }
    let select = Statement::from_string(DbBackend::Postgres, POOLED);
    Ok(connection.query_one_raw(select).await?.is_some())
}

/// Selects the names of connected services. `version` is a regular expression for the end of the name.
fn select_connected(version: &str) -> String {
    format!(
        "SELECT application_name FROM pg_stat_activity WHERE datname = current_database()
        AND application_name ~ '^usher-(identity|organisation|notification){version}$'"
    )
}

/// Returns the first name that a query of PostgreSQL's current activity selects.
async fn find_process(connection: &Connection, select: String) -> Result<Option<String>, DbErr> {
    if connection.get_database_backend() != DbBackend::Postgres {
        return Ok(None);
    }
    if connection.is_transaction() {
        // PostgreSQL would repeat what the transaction saw at its first look.
        connection.execute_unprepared("SELECT pg_stat_clear_snapshot()").await?;
    }
    let select = Statement::from_string(connection.get_database_backend(), select);
    connection.query_one_raw(select).await?.map(|row| row.try_get_by_index(0)).transpose()
}

/// Makes 0.2.0 refuse to start on these tables, from now on. Later releases are unaffected.
///
/// 0.1.0 still starts, and would treat the unverified addresses of imported people as verified.
pub async fn lock_out_older(database: &Database) -> Result<(), DbErr> {
    // Not the newest format: every release from format 3 on knows imported people.
    let update = "UPDATE formats SET oldest_reader = 3 WHERE format = 3";
    database.write().execute_unprepared(update).await.map(drop)
}
