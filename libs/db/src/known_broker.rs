//! The broker that has last accepted a login of this service.

use sea_orm::{ConnectionTrait as _, DbErr, Statement};

use crate::Database;

/// Stores the fingerprint of a broker's address, in place of the last one.
pub async fn remember(database: &Database, fingerprint: &[u8]) -> Result<(), DbErr> {
    let upsert = "INSERT INTO known_broker VALUES (1, $1)
        ON CONFLICT (id) DO UPDATE SET fingerprint = excluded.fingerprint";
    database.write().execute_raw(statement(database, upsert, fingerprint)).await.map(drop)
}

/// Returns true if this fingerprint is stored.
pub async fn is_known(database: &Database, fingerprint: &[u8]) -> Result<bool, DbErr> {
    let select = "SELECT id FROM known_broker WHERE fingerprint = $1";
    Ok(database.read().query_one_raw(statement(database, select, fingerprint)).await?.is_some())
}

fn statement(database: &Database, sql: &str, fingerprint: &[u8]) -> Statement {
    let backend = database.read().get_database_backend();
    Statement::from_sql_and_values(backend, sql, [fingerprint.into()])
}
