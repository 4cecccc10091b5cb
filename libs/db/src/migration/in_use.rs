//! Finds running services, for work that must not overlap with them.

use std::time::Duration;

use sea_orm::{ConnectionTrait as _, Statement};

use super::{MigrationError, Tables, format_0};
use crate::{Database, DatabaseUrl, Engine};

/// A running service polls every second. A connection that is idle for this long was left behind, as in a pooler.
const IDLE_SECONDS: u32 = 3;

/// Returns true if a process of any release works on these tables, or on PostgreSQL on those of any service.
///
/// The caller's own connections count too, so call it before opening any.
pub async fn is_in_use(url: &DatabaseUrl, tables: &Tables) -> Result<bool, MigrationError> {
    let database = Database::connect_to_migrate(url, tables.service).await?;
    let is_in_use = match database.engine() {
        Engine::Postgres => stays_active(&database).await,
        Engine::Sqlite => match format_0::lock_out_others(&database, tables).await {
            Err(MigrationError::InUse { .. }) => Ok(true),
            other => other.map(|()| false),
        },
    };
    database.close().await;
    is_in_use
}

async fn stays_active(database: &Database) -> Result<bool, MigrationError> {
    let connection = database.write();
    // The state of another user's connection is hidden.
    let select = format!(
        "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()
            AND application_name ~ '^usher-(identity|organisation|notification)'
            AND (state = 'idle' AND state_change < now() - interval '{IDLE_SECONDS} s') IS NOT TRUE"
    );
    let select = Statement::from_string(connection.get_database_backend(), select);
    for _ in 0..=IDLE_SECONDS {
        if connection.query_one_raw(select.clone()).await?.is_none() {
            return Ok(false);
        }
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
    Ok(true)
}
