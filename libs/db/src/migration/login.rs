//! Checks the login at PostgreSQL, and explains permanent failures.
//!
//! The schema and the time limits go in the startup parameter `options`. RDS Proxy, which was not tried, is reported to
//! refuse it, and such session state would pin each connection. `PgBouncer` works from 1.24 on, but the settings that
//! Usher needs expose it to arbitrary SQL before 1.25.1 (with `auth_user`), and to hangs before 1.26.1.

use std::io::ErrorKind;

use sea_orm::{ConnectionTrait, DbErr, RuntimeErr, Statement};

use super::MigrationError;
use crate::reported;

/// Parts of PgBouncer's messages for a login that cannot succeed. It has one code for these and for outages.
const POOLER_REFUSALS: [&str; 8] = [
    "authentication failed",
    "does not exist",
    "empty password",
    "login rejected",
    "no authentication method",
    "no such ",
    "SSL required",
    "wrong password type",
];

/// A part of rustls's error for a certificate that is older than X.509 version 3.
const OLD_CERTIFICATE: &str = "UnsupportedCertVersion";

/// Checks that PostgreSQL accepts the login, and that the connection uses the schema of this service.
pub(super) async fn check(
    connection: &crate::Connection,
    service: &str,
) -> Result<(), MigrationError> {
    let select = format!("SELECT split_part(current_setting('search_path'), ',', 1) = '{service}'");
    let select = Statement::from_string(connection.get_database_backend(), select);
    let row = connection.query_one_raw(select).await.map_err(explain)?;
    match row.map(|row| row.try_get_by_index(0)).transpose()? {
        Some(true) => Ok(()),
        _ => Err(pooler("it ignores the parameter search_path")),
    }
}

/// Puts an error of the login into words for an operator.
pub(super) fn explain(error: DbErr) -> MigrationError {
    let unavailable = |why: &str| DbErr::Conn(RuntimeErr::Internal(why.to_owned())).into();
    match &error {
        DbErr::ConnectionAcquire(_) => {
            return unavailable(
                "PostgreSQL does not answer. Perhaps it is not running, its load balancer has no primary, \
                 or another program has the port",
            );
        }
        DbErr::Conn(RuntimeErr::SqlxError(cause)) => match &**cause {
            // The file is a certificate, a key or a socket.
            sqlx::Error::Io(cause) if cause.kind() == ErrorKind::NotFound => {
                return unavailable("database_url names a file that does not exist");
            }
            sqlx::Error::Io(cause) if cause.to_string().contains("CaUsedAsEndEntity") => {
                return unavailable(
                    "PostgreSQL's certificate is itself a CA, so Usher cannot verify it. \
                     Issue it again with `-addext basicConstraints=CA:FALSE`, as in docs/setup/postgresql.md. \
                     Until then, sslmode=require without sslrootcert connects unverified",
                );
            }
            // rustls has the same words for both certificates. sqlx reads the client's before the handshake.
            sqlx::Error::Io(cause) if cause.to_string().contains(OLD_CERTIFICATE) => {
                return unavailable(
                    "PostgreSQL's certificate is X.509 version 1, which Usher cannot read, even unverified. \
                     Issue it again with a subjectAltName, as in docs/setup/postgresql.md",
                );
            }
            sqlx::Error::Tls(cause) if cause.to_string().contains(OLD_CERTIFICATE) => {
                return unavailable(
                    "the certificate in sslcert is X.509 version 1, which Usher cannot read. \
                     Issue it again with a subjectAltName, as in docs/setup/postgresql.md",
                );
            }
            sqlx::Error::Configuration(why) => {
                return MigrationError::Refused(format!("{why}: correct database_url"));
            }
            sqlx::Error::Protocol(text) if text.starts_with("unexpected response") => {
                let why = "the server is not PostgreSQL: correct the address in database_url";
                return MigrationError::Refused(why.to_owned());
            }
            _ => {}
        },
        _ => {}
    }
    let Some(cause) = reported(&error) else { return error.into() };
    let message = cause.message();
    let code = cause.code().unwrap_or_default();
    let remedy = match &*code {
        "3D000" => "create it, or correct database_url",
        "42501" => "the user in database_url must be allowed to create schemas",
        "08P01" if message.starts_with("unsupported startup parameter") => return pooler(message),
        "08P01" if POOLER_REFUSALS.iter().any(|it| message.contains(it)) => {
            "correct database_url, or PgBouncer's users and databases"
        }
        code if code.starts_with("28") => "correct database_url, or allow this user to connect",
        _ => return error.into(),
    };
    MigrationError::Refused(format!("{message}: {remedy}"))
}

/// Each service needs its own `search_path`. Otherwise, all services would use the same tables.
fn pooler(cause: &str) -> MigrationError {
    MigrationError::Refused(format!(
        "PgBouncer, or another pooler, does not pass on which schema Usher needs ({cause}): \
         connect to PostgreSQL itself, or see docs/setup/postgresql.md"
    ))
}
