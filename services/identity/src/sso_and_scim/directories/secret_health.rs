//! The health of a directory's client secret: its refusal in a real sign-in, and its expiry date.
//!
//! Entra ID is reported to check a code before the secret, so a probe with a made-up code proves nothing. A refusal is
//! stored with the directory, where every replica and the doctor read it. Neither it nor the date stops a sign-in.

use kernel::{Duration, Malformed, Time};
use sea_orm::{
    ColumnTrait as _, Condition, EntityTrait as _, ExprTrait as _, QueryFilter as _,
    sea_query::Expr,
};
use secrecy::ExposeSecret as _;

use super::{provider::Client, secrets};
use crate::{
    Identity,
    entity::{
        directory,
        directory::{Column, Entity},
        social_provider,
    },
};

/// The time before the expiry date from which Usher warns.
const WARNING_PERIOD: Duration = Duration::days(30);

/// Stores whether the provider has refused the secret in a sign-in, unless the client has changed since it was read.
///
/// An error is only logged, because the sign-in does not depend on this.
pub(super) async fn record_answer(identity: &Identity, client: Client<'_>, is_refused: bool) {
    if client.is_secret_refused == is_refused {
        return;
    }
    let database = identity.database.write();
    let stored = if client.social.is_some() {
        social_provider::Entity::update_many()
            .col_expr(social_provider::Column::IsSecretRefused, Expr::value(is_refused))
            .filter(social_provider::Column::Id.eq(client.id))
            .filter(social_provider::Column::ClientId.eq(client.client_id))
            .filter(social_provider::Column::ClientSecret.eq(client.client_secret.to_vec()))
            .exec(database)
            .await
    } else {
        Entity::update_many()
            .col_expr(Column::IsSecretRefused, Expr::value(is_refused))
            .filter(Column::Id.eq(client.id))
            .filter(
                Column::UniqueIssuer.eq(client.issuer).or(Column::SharedIssuer.eq(client.issuer)),
            )
            .filter(Column::ClientId.eq(client.client_id))
            .filter(Column::ClientSecret.eq(client.client_secret.to_vec()))
            .exec(database)
            .await
    };
    if let Err(error) = stored {
        tracing::warn!(directory = %client.id, %error, "the state of a client secret is not stored");
    }
}

/// Returns true if a refusal outlasts an update. Entering the refused secret again repairs nothing.
pub(crate) fn stays_refused(identity: &Identity, before: Client<'_>, after: Client<'_>) -> bool {
    let secret =
        |client: Client<'_>| secrets::decrypt(identity, client.id, client.client_secret).ok();
    before.is_secret_refused
        && before.issuer == after.issuer
        && before.client_id == after.client_id
        && secret(before)
            .zip(secret(after))
            .is_some_and(|(old, new)| old.expose_secret() == new.expose_secret())
}

/// Parses an expiry date, which may be empty or in the past.
pub(crate) fn parse_expiry(text: &str) -> Result<String, Malformed> {
    let midnight = format!("{text}T00:00:00Z").parse::<Time>();
    if text.is_empty() || text.len() == 10 && midnight.is_ok_and(|it| day(it) == text) {
        Ok(text.to_owned())
    } else {
        Err(Malformed("a date such as 2030-09-01"))
    }
}

/// Returns true if the expiry date is near, or has passed.
pub(crate) fn is_expiring(client: Client<'_>, now: Time) -> bool {
    let date = client.client_secret_expires_on;
    !date.is_empty() && date <= day(now + WARNING_PERIOD).as_str()
}

/// Returns [`is_expiring`] as a condition for a query.
pub(super) fn expiring(now: Time) -> Expr {
    let date = Column::ClientSecretExpiresOn;
    date.ne("").and(date.lte(day(now + WARNING_PERIOD)))
}

/// Returns the condition that the secret of a watched directory is refused or expiring.
pub(super) fn needs_renewal(now: Time) -> Condition {
    directory::is_watched().add(Column::IsSecretRefused.eq(true).or(expiring(now)))
}

fn day(time: Time) -> String {
    time.date_naive().to_string()
}
