use anyhow::Context;
use kernel::EmailAddress;
use service::Infra;

use super::reset_state;
use crate::{Identity, NAME, entity::user};

/// Removes all factors of a person at once, for an operator who has access to the database.
///
/// It is for a platform that has no two administrators who could do that. The service need not run. The person is
/// signed out everywhere, and gets an email.
pub async fn reset_factors_at_once(infra: &Infra, email: &str) -> anyhow::Result<()> {
    let email = EmailAddress::parse(email)?;
    let identity = Identity::open(infra, infra.database(NAME).await?)?;
    let unknown = || format!("no account has the address {email}");
    let found =
        user::of_email(&email).one(identity.database.read()).await?.with_context(unknown)?;

    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, found.id).await?.with_context(unknown)?;
    anyhow::ensure!(
        user.has_strong_factor() || user.is_phone_confirmed(),
        "this person has no second factor"
    );
    // The running service tells the cache which sessions have ended.
    reset_state::remove_all(&identity, &tx, user).await?;
    Ok(tx.commit().await?)
}
