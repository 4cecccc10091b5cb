//! Keeps releases before 0.3.0 away from imported people, whose rows they would misread.

use sea_orm::{ConnectionTrait as _, DbErr, Statement};

use super::MigrationError;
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

/// Makes 0.2.0 refuse to start on these tables, from now on. Later releases are unaffected.
pub async fn lock_out_older(database: &Database) -> Result<(), DbErr> {
    // Not the newest format: every release from format 3 on knows imported people.
    let update = "UPDATE formats SET oldest_reader = 3 WHERE format = 3";
    database.write().execute_unprepared(update).await.map(drop)
}
