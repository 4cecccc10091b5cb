//! Keeps earlier releases away from rows that they would misread.

use sea_orm::{ConnectionTrait as _, DbErr, Statement};

use super::{MigrationError, Tables};
use crate::{Database, Engine};

/// Fails while a service of 0.2.0 or earlier is connected to the database. Only PostgreSQL can tell.
pub async fn require_none_older(database: &Database) -> Result<(), MigrationError> {
    if database.engine() != Engine::Postgres {
        return Ok(());
    }
    let connection = database.write();
    let select = "SELECT application_name FROM pg_stat_activity WHERE datname = current_database()
        AND application_name IN ('usher-identity', 'usher-organisation', 'usher-notification')";
    let select = Statement::from_string(connection.get_database_backend(), select);
    let Some(row) = connection.query_one_raw(select).await? else { return Ok(()) };
    let name: String = row.try_get_by_index(0)?;
    Err(MigrationError::Refused(format!(
        "a process of Usher 0.2.0 or earlier is running ({name}): finish the upgrade first"
    )))
}

/// Makes releases of earlier formats refuse to start on these tables, from now on.
pub async fn lock_out_older(database: &Database, tables: &Tables) -> Result<(), DbErr> {
    let connection = database.write();
    let update = "UPDATE formats SET oldest_reader = format WHERE format = $1";
    let values = [tables.newest().into()];
    let update = Statement::from_sql_and_values(connection.get_database_backend(), update, values);
    connection.execute_raw(update).await.map(drop)
}
