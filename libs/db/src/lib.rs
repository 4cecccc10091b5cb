//! The database layer: connections, transactions, pagination, and the tables that every service has.
//!
//! The outbox, the inbox and the attempts make sure that each message has its effect exactly once. Idempotency keys let
//! callers retry a request.
//!
//! The differences between PostgreSQL and SQLite live in this crate alone. Every service has its own tables:
//! a schema named after it on PostgreSQL, a file named after it on SQLite.

pub mod attempts;
mod cached_query;
pub mod catch_up;
mod connect;
mod connection;
mod count;
pub mod event_log;
pub mod full_sync;
mod hosts;
pub mod idempotency;
pub mod inbox;
mod insert;
pub mod key_fingerprint;
pub mod known_broker;
pub mod lasting_key;
mod lateral_join;
pub mod migration;
pub mod outbox;
mod page;
mod pool;
pub mod process_mark;
mod prune;
mod refused;
pub mod resource_keys;
pub mod sent_events;
mod snapshot;
mod transaction;
mod words;

pub use cached_query::CachedQuery;
pub use connect::{Database, DatabaseUrl, Engine};
pub use connection::{Connection, cte};
pub use count::{count, last_24_hours, period_of};
pub use hosts::TIME_LIMITS;
pub use insert::{ROWS_PER_INSERT, insert_all, insert_where};
pub use lateral_join::{
    among, by_keys, filter_first, has_word, key_table, lateral_join, ordered_join,
};
pub use page::{CREATED_AT, Page, PageRequest, time_key};
pub use prune::{prune, prune_batch};
pub use refused::{last_refusal, refused_writes, retry_write};
pub use snapshot::{Snapshot, SnapshotError};
pub use transaction::Transaction;
pub use words::{Words, has_folded_name, lock_batch};

use sea_orm::{ColumnTrait, Condition, RuntimeErr, SqlErr, sea_query::Expr};
pub use sea_orm::{DbErr, metric::Info as Executed};

/// Returns the condition that a UTF-8 column begins with this text.
///
/// It is a range, which an index can serve. The byte 0xff never occurs in UTF-8, so it marks the end.
pub fn begins(column: impl ColumnTrait, text: &str) -> Condition {
    is_beginning(Expr::col(column.as_column_ref()), text)
}

fn is_beginning(column: Expr, text: &str) -> Condition {
    use sea_orm::ExprTrait as _;
    let beyond = [text.as_bytes(), &[0xff]].concat();
    Condition::all().add(column.clone().gte(text.as_bytes().to_vec())).add(column.lt(beyond))
}

/// Returns the etag of a row: it changes with every version.
pub fn etag(version: i32) -> String {
    format!("v{version}")
}

/// Returns true if a change may go on: the caller's etag is that of this version, or empty.
///
/// The caller can name several with commas between them, as the header `If-Match` can.
pub fn etag_matches(given: &str, version: i32) -> bool {
    given.is_empty() || given.split(',').any(|it| it == etag(version))
}

/// True if a write failed because of a unique constraint.
pub fn is_unique_violation(error: &DbErr) -> bool {
    matches!(error.sql_err(), Some(SqlErr::UniqueConstraintViolation(_)))
}

/// Returns the error that the server has reported, if there is one.
fn reported(error: &DbErr) -> Option<&dyn sqlx::error::DatabaseError> {
    let (DbErr::Conn(RuntimeErr::SqlxError(error))
    | DbErr::Exec(RuntimeErr::SqlxError(error))
    | DbErr::Query(RuntimeErr::SqlxError(error))) = error
    else {
        return None;
    };
    error.as_database_error()
}

/// True if the database did not answer, so that the same call may succeed later.
///
/// Possible causes: The connection broke, or none was free. The server lacks a resource, shuts down or
/// restarts. A statement took too long, or SQLite's only writer was busy. Or another server is the primary now:
/// then the next calls get new connections. Or the storage refuses writes.
pub fn is_unavailable(error: &DbErr) -> bool {
    use sqlx::Error::{Database, Io, PoolClosed, PoolTimedOut, Protocol, Tls, WorkerCrashed};
    if refused::is_refusal(error) {
        return true;
    }
    let error = match error {
        DbErr::ConnectionAcquire(_) | DbErr::Conn(_) => return true,
        DbErr::Exec(RuntimeErr::SqlxError(error)) | DbErr::Query(RuntimeErr::SqlxError(error)) => {
            error
        }
        _ => return false,
    };
    match &**error {
        Io(_) | Tls(_) | Protocol(_) | PoolTimedOut | PoolClosed | WorkerCrashed => true,
        Database(error) => match error.code().as_deref() {
            // The transaction was idle for too long, so the server has closed the connection.
            Some("25P03") => true,
            // A transaction for several calls has waited too long for a lock.
            Some("55P03") => true,
            // SQLSTATE classes: connection, rollback (serialisation, deadlock), resources, intervention.
            Some(code) if code.len() == 5 => {
                ["08", "40", "53", "57"].iter().any(|class| code.starts_with(class))
            }
            Some(code) => is_busy(code),
            None => false,
        },
        _ => false,
    }
}

/// Returns true for SQLite's codes for busy and locked, and for their extended codes.
fn is_busy(code: &str) -> bool {
    code.parse::<u32>().is_ok_and(|code| matches!(code & 0xff, 5 | 6))
}
