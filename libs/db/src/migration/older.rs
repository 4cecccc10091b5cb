//! The upgrade gate: a feature that the last release would mishandle waits until no process of that release runs.
//! Earlier releases never run beside this version: [`refuse_unsupported`] stops a migration or a start.
//!
//! A new feature adds a row to [`Feature`], and asks [`is_blocked`]. Only PostgreSQL is shared by several processes.
//! There, the gate sees the identity, organisation and notification services by these signals:
//!
//! | Signal | Releases | Counts |
//! |---|---|---|
//! | The name of a connection | All | While it is open. A pooler hides it once another client uses the connection |
//! | A trigger notes each use of the outbox | Up to 0.4 | For a minute, behind a pooler |
//! | [`heartbeat`] | From 0.5 | For a minute |
//!
//! Gateways and mailers have no database connection, so the gate does not see them.

use sea_orm::{ConnectionTrait as _, DbBackend, DbErr, Statement};

use super::MigrationError;
use crate::{Connection, Database};

/// A feature that the last release would mishandle. Each row says what that release would do.
#[derive(Clone, Copy, Debug)]
pub enum Feature {
    /// The change feed's opaque cursors, which 0.6.0 would refuse.
    OpaqueCursors,
    /// An active SCIM user that waits for a binding. 0.6.0 would give it the account, and lose its groups when it is bound.
    WaitingUsers,
    /// A SAML directory. 0.6.0 would send its people to OpenID Connect, and find no provider there.
    Saml,
    /// A root's own directory, a directory that is switched off, and joining by a directory. 0.6.0 would give the first
    /// the reach of the platform's, sign in at the second, and show the third as a join link.
    CustomerSso,
    /// The scope `administrators.appoint`. 0.6.0 would not note its removal, on which acceptances depend.
    Appointing,
    /// The scope `available_organisations`. 0.6.0 would end a sign-in that has it.
    OrganisationMenu,
    /// A root's `max_sign_in_hours`, which 0.6.0 would ignore.
    MaxSignInAge,
}

impl Feature {
    /// Returns the first version that handles the feature, written out as `Version(MAJOR, MINOR)`.
    ///
    /// Once that version is released, an architecture test asks for the row's removal.
    fn first_version(self) -> Version {
        match self {
            Self::OpaqueCursors
            | Self::WaitingUsers
            | Self::Saml
            | Self::CustomerSso
            | Self::Appointing
            | Self::OrganisationMenu
            | Self::MaxSignInAge => Version(0, 7),
        }
    }
}

/// A major and a minor version. A patch release adds no feature.
#[derive(Clone, Copy)]
struct Version(u16, u16);

const THIS_VERSION: Version =
    Version(number(env!("CARGO_PKG_VERSION_MAJOR")), number(env!("CARGO_PKG_VERSION_MINOR")));

/// The only earlier version that may run beside this one.
const LAST_RELEASE: Version = Version(THIS_VERSION.0, THIS_VERSION.1 - 1);

const fn number(digits: &str) -> u16 {
    match u16::from_str_radix(digits, 10) {
        Ok(number) => number,
        Err(_) => panic!("a part of the version is not a number"),
    }
}

/// Selects a row behind a pooler, which does not pass on this startup parameter.
const POOLED: &str =
    "SELECT 1 FROM pg_settings WHERE name = 'default_transaction_isolation' AND source <> 'client'";

/// Selects the version of each signal, and whether it counts only behind a pooler.
///
/// The connections of releases up to 0.2 name no version, nor does the sequence for those up to 0.3.
const SIGNALS: &str = r"
    SELECT coalesce(regexp_match(application_name, ' (\d+)\.(\d+)'), '{0,2}') AS version, false AS needs_pooler
    FROM pg_stat_activity WHERE datname = current_database()
        AND application_name ~ '^usher-(identity|organisation|notification)( \d+\.\d+\..*)?$'
    UNION ALL
    SELECT coalesce(regexp_match(sequencename, '_(\d+)_(\d+)$'), '{0,3}'), sequencename !~ '^heartbeat'
    FROM pg_sequences WHERE sequencename ~ '^(older_process_seen_at|(outbox_used|heartbeat)_\d+_\d+)$'
        AND last_value > extract(epoch FROM clock_timestamp()) - 60";

/// Returns true while a process runs that would mishandle the feature. The connection may be a transaction.
pub async fn is_blocked(connection: &Connection, feature: Feature) -> Result<bool, DbErr> {
    has_process_before(connection, feature.first_version()).await
}

/// Fails while a process runs that is older than the last release.
pub(super) async fn refuse_unsupported(connection: &Connection) -> Result<(), MigrationError> {
    if !has_process_before(connection, LAST_RELEASE).await? {
        return Ok(());
    }
    let Version(major, minor) = LAST_RELEASE;
    Err(MigrationError::Refused(format!(
        "a process older than Usher {major}.{minor}.0 uses the database, and cannot run beside this version: stop \
         all processes of Usher and try again, or upgrade to {major}.{minor}.0 first. If PgBouncer keeps the \
         connections of stopped processes, run RECONNECT in its console and wait a minute"
    )))
}

async fn has_process_before(connection: &Connection, version: Version) -> Result<bool, DbErr> {
    if connection.get_database_backend() != DbBackend::Postgres {
        return Ok(false);
    }
    if connection.is_transaction() {
        // PostgreSQL would repeat what the transaction saw at its first look.
        connection.execute_unprepared("SELECT pg_stat_clear_snapshot()").await?;
    }
    let Version(major, minor) = version;
    // `CASE` saves the slow read of the settings.
    let select = format!(
        "SELECT 1 FROM ({SIGNALS}) AS signals WHERE version::numeric[] < '{{{major},{minor}}}'
        HAVING CASE WHEN bool_and(needs_pooler) THEN EXISTS ({POOLED}) ELSE count(*) > 0 END"
    );
    let select = Statement::from_string(DbBackend::Postgres, select);
    Ok(connection.query_one_raw(select).await?.is_some())
}

/// Tells later releases that a process of this one runs. Call it several times a minute.
///
/// It depends on neither the connection's name nor the broker. Each minor version's format creates its sequence.
pub async fn heartbeat(database: &Database) -> Result<(), DbErr> {
    const SET: &str = concat!(
        "SELECT setval('heartbeat_",
        env!("CARGO_PKG_VERSION_MAJOR"),
        "_",
        env!("CARGO_PKG_VERSION_MINOR"),
        "', extract(epoch FROM clock_timestamp())::bigint)"
    );
    if database.write().get_database_backend() != DbBackend::Postgres {
        return Ok(());
    }
    database.write().execute_unprepared(SET).await.map(drop)
}

#[cfg(test)]
mod tests;
