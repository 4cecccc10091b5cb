use sea_orm::{ColumnTrait, EntityTrait, QueryFilter, QueryOrder, QuerySelect};
use service::Infra;

use crate::{
    Identity, NAME,
    authentication::sign_in::metrics::locked_accounts,
    entity::factor::{self, Column, Kind},
    foundation::keys::encryption,
};

/// Internal: authenticator apps whose secrets `usher doctor` tries to decrypt, the oldest first.
const MAX_CHECKED_APPS: u64 = 1_000;

/// The obstacles to MFA.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct MfaHealth {
    /// True if no secret key decrypts the secret of some authenticator app. Its codes then count as wrong.
    pub has_unreadable_apps: bool,
    /// The number of accounts with a recent lockout.
    pub locked_accounts: u64,
}

/// Checks MFA for `usher doctor`. The service need not run, but its tables must have the present format.
pub async fn check_mfa(infra: &Infra) -> anyhow::Result<MfaHealth> {
    let identity = Identity::open(infra, infra.database(NAME).await?)?;
    let apps = factor::Entity::find().filter(Column::Kind.eq(Kind::App)).order_by_asc(Column::Id);
    let apps = apps.limit(MAX_CHECKED_APPS).all(identity.database.read()).await?;
    let has_unreadable_apps =
        apps.iter().any(|app| encryption::decrypt(&identity.totp_key, app.id, &app.data).is_none());
    Ok(MfaHealth { has_unreadable_apps, locked_accounts: locked_accounts(&identity).await? })
}
