//! The upgrade gate: a feature that an older release would mishandle waits until no process of that release runs.
//!
//! A new feature adds a row to [`Feature`], and asks [`is_blocked`]. Only PostgreSQL is shared by several processes.
//! There, the gate sees the identity, organisation and notification services by these signals:
//!
//! | Signal | Releases | Counts |
//! |---|---|---|
//! | The name of a connection | All | While it is open. A pooler hides it between transactions |
//! | A trigger notes each use of the outbox | Up to 0.4 | For a minute, behind a pooler |
//! | [`heartbeat`] | From 0.5 | For a minute |
//!
//! Gateways and mailers have no database connection, so the gate does not see them.

use sea_orm::{ConnectionTrait as _, DbBackend, DbErr, Statement};

use crate::{Connection, Database};

/// A feature that older releases would mishandle. Each says what they would do.
#[derive(Clone, Copy, Debug)]
pub enum Feature {
    /// They ignore `etag`, `request_id`, `validate_only` and `recursive`, on which `usher apply` relies.
    Apply,
    /// They take every imported address for verified.
    UserImport,
    /// They know neither the RPCs nor the emails of a review.
    AccessReviews,
    /// They give a person a second account without listing a conflict.
    AccountConflicts,
    /// They give an API credential tokens for Usher's own API, and roles without an approver.
    ApiCredentials,
    /// They ignore a user's `resource`, and refresh a narrowed token with all permissions.
    ApiLists,
    /// They refuse an email with the variable `application_link`.
    ApplicationLinks,
    /// They leave attributes out of claims, and drop them when an invitation is accepted or a member is moved.
    Attributes,
    /// They extend the change feed without announcing it.
    ChangeWebhooks,
    /// They send emails to an erased address, of which the suppression list keeps only a hash.
    DeliveryErasure,
    /// They enable a disabled group mapping when they save it.
    DisabledGroupMappings,
    /// They activate a draft when they save it.
    DraftDirectories,
    /// Their lost events cannot be fetched again.
    EventLog,
    /// They ignore `applies_below`, and end the sign-ins that rely on it.
    InheritedRoles,
    /// They let every root use a limited application.
    LimitedApplications,
    /// They know neither the scope `api.manage` nor its consent.
    ManageScope,
    /// They hide all directories after the 100th.
    ManyDirectories,
    /// They neither show nor count an organisation's request, and drop its email.
    MemberFactorResets,
    /// They refuse an email with the variable `moved`.
    MoveEmails,
    /// They do not copy the given and family names that existing accounts get from their SCIM records.
    NameParts,
    /// They leave the claim out of some tokens.
    OrganisationsClaim,
    /// They take an account without a password for one of SSO, and let it remove its only passkey.
    PasskeyEnrolment,
    /// They drop the email, and lack its template.
    PhoneRequests,
    /// They show the application's webhooks to every tenant.
    PlatformApplications,
    /// They cannot read `$wp$` and `$bcrypt-sha256$` hashes.
    PrehashedBcrypt,
    /// They ignore `protected` of `usher apply`.
    ProtectedResources,
    /// They end the grant when an application retries a refresh after more than a minute.
    RefreshRetries,
    /// They let a tenant grant a role that the platform has reserved.
    ReservedRoles,
    /// They rely on old rows, and do not read what pruning keeps of them.
    Retention,
    /// They let the tenant restore the root.
    RootDeletion,
    /// With a deleted root, they erase accounts that another tenant's application or directory uses.
    RootErasure,
    /// They do not take the lock of a single tree.
    RootLocks,
    /// They let a suspended root's people in.
    RootSuspension,
    /// They ignore `skip_privileged`, and also take over the invitations that nobody has chosen.
    SelectiveTakeOver,
    /// They keep the linked identities that a password reset or SSO must remove.
    SocialProviders,
    /// They read the sort key of a name as its folded text, and write that text back.
    SortKeys,
    /// They ignore the chosen inviters, and take over everybody's invitations.
    TakeOverByInviter,
    /// They do not know the client, and write the application's UUID into its tokens.
    TextClientIds,
    /// After a rotation by `secret_version`, they sign with a derived secret that nobody knows.
    WebhookSecretVersions,
    /// They refuse the workload, and do not audit the binding.
    WorkloadBindings,
}

impl Feature {
    /// Returns the first version that handles the feature.
    fn first_version(self) -> Version {
        match self {
            Self::Apply | Self::UserImport => Version(0, 3),
            Self::AccessReviews
            | Self::AccountConflicts
            | Self::ApplicationLinks
            | Self::DeliveryErasure
            | Self::DisabledGroupMappings
            | Self::DraftDirectories
            | Self::EventLog
            | Self::ManyDirectories
            | Self::OrganisationsClaim
            | Self::PhoneRequests
            | Self::PlatformApplications
            | Self::PrehashedBcrypt
            | Self::ProtectedResources
            | Self::Retention
            | Self::RootDeletion
            | Self::RootLocks
            | Self::TakeOverByInviter
            | Self::TextClientIds
            | Self::WebhookSecretVersions
            | Self::WorkloadBindings => Version(0, 4),
            Self::ApiCredentials
            | Self::ApiLists
            | Self::Attributes
            | Self::ChangeWebhooks
            | Self::InheritedRoles
            | Self::LimitedApplications
            | Self::ManageScope
            | Self::MemberFactorResets
            | Self::MoveEmails
            | Self::NameParts
            | Self::PasskeyEnrolment
            | Self::RefreshRetries
            | Self::ReservedRoles
            | Self::RootErasure
            | Self::RootSuspension
            | Self::SelectiveTakeOver
            | Self::SocialProviders
            | Self::SortKeys => Version(0, 5),
        }
    }
}

/// A major and a minor version. A patch release adds no feature.
#[derive(Clone, Copy)]
struct Version(u16, u16);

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

/// Returns true while a process of any earlier minor version runs.
pub async fn is_upgrade_in_progress(connection: &Connection) -> Result<bool, DbErr> {
    let number = |digits: &str| digits.parse().unwrap_or_default();
    let major = number(env!("CARGO_PKG_VERSION_MAJOR"));
    let minor = number(env!("CARGO_PKG_VERSION_MINOR"));
    has_process_before(connection, Version(major, minor)).await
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

/// Returns true behind a pooler. There, a process without a heartbeat is unseen before its first poll, and while it
/// waits for the broker.
pub async fn may_miss_processes(connection: &Connection) -> Result<bool, DbErr> {
    if connection.get_database_backend() != DbBackend::Postgres {
        return Ok(false);
    }
    let select = Statement::from_string(DbBackend::Postgres, POOLED);
    Ok(connection.query_one_raw(select).await?.is_some())
}

/// Makes 0.2.0 refuse to start on these tables, from now on. Later releases are unaffected.
///
/// 0.1.0 still starts, and would treat the unverified addresses of imported people as verified.
pub async fn lock_out_older(database: &Database) -> Result<(), DbErr> {
    // Not the newest format: every release from format 3 on knows imported people.
    let update = "UPDATE formats SET oldest_reader = 3 WHERE format = 3";
    database.write().execute_unprepared(update).await.map(drop)
}

#[cfg(test)]
mod tests;
