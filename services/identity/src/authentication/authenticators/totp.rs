//! Authenticator apps (TOTP, RFC 6238): six digits, a step of 30 seconds, and one step of skew.

use kernel::{Sealed, Time, Uuid};
use sea_orm::{ColumnTrait, EntityTrait, QueryFilter, QueryOrder, QuerySelect, sea_query::Expr};
use totp_rs::{Builder, Totp};

use crate::{
    Identity,
    entity::factor::{self, Column, Kind},
    error::Error,
    foundation::keys::encryption,
};

/// Characters of the platform's name that an authenticator app gets. The QR code has it twice.
const MAX_ISSUER_CHARS: usize = 40;

/// Returns the `otpauth` URL that sets up an authenticator app. Its secret is derived from `seed`.
///
/// The issuer is the name of the platform. If that is not known, it is the host.
pub(crate) fn url(
    identity: &Identity,
    platform_name: &str,
    email: &str,
    seed: Uuid,
) -> Result<String, Error> {
    // In the label of the URL, a colon separates the two names.
    let name: String = platform_name.replace(':', "").chars().take(MAX_ISSUER_CHARS).collect();
    let host = url::Url::parse(&identity.public_url).ok();
    let issuer = match name.trim() {
        "" => host.as_ref().and_then(|url| url.domain()).unwrap_or("Usher"),
        name => name,
    };
    let account = email.replace(':', "");
    let builder =
        builder(new_secret(identity, seed)).with_issuer(Some(issuer)).with_account_name(account);
    builder
        .build()
        .and_then(|totp| totp.to_url())
        .map_err(|_| Error::Internal("no URL for an authenticator app".to_owned()))
}

/// Returns the new factor, if the code shows that the app has the secret of `seed`.
pub(crate) fn set_up(
    identity: &Identity,
    user: Uuid,
    seed: Uuid,
    code: &str,
) -> Result<Option<factor::Model>, Error> {
    let secret = new_secret(identity, seed);
    let Some(last_step) = step_of(secret.clone(), code, identity.clock.now()) else {
        return Ok(None);
    };
    let app = factor::Model::new(&identity.clock, user, Kind::App, Vec::new());
    let data = encryption::encrypt(&identity.totp_key, app.id, secret)?;
    Ok(Some(factor::Model { data, last_step, ..app }))
}

/// Returns the time step to which a code of this app belongs. The step may have been used before.
pub(crate) fn check(identity: &Identity, app: &factor::Model, code: &str) -> Option<i64> {
    let secret = encryption::decrypt(&identity.totp_key, app.id, &app.data)?;
    step_of(secret, code, identity.clock.now())
}

/// Encrypts the secrets of all apps with the current secret key, while an earlier one is set.
pub(crate) async fn reencrypt(identity: &Identity) -> Result<(), Error> {
    let mut after = identity.totp_key.has_earlier().then(Uuid::nil);
    while let Some(last) = after {
        let apps =
            factor::Entity::find().filter(Column::Kind.eq(Kind::App)).filter(Column::Id.gt(last));
        let apps = apps.order_by_asc(Column::Id).limit(500).all(identity.database.read()).await?;
        for app in &apps {
            let Some(data) = encryption::renew(&identity.totp_key, app.id, &app.data)? else {
                continue;
            };
            let update = factor::Entity::update_many().col_expr(Column::Data, Expr::value(data));
            update.filter(Column::Id.eq(app.id)).exec(identity.database.write()).await?;
        }
        after = apps.last().map(|app| app.id);
    }
    Ok(())
}

/// Returns the 160 bits of a new app's secret. They are derived, so the page shows the same QR code each time.
fn new_secret(identity: &Identity, seed: Uuid) -> Vec<u8> {
    identity.new_totp_key.secret(Sealed { id: seed, generation: 1 })[..20].to_vec()
}

fn builder(secret: Vec<u8>) -> Builder {
    Builder::new().with_secret(secret).with_skew(1)
}

fn step_of(secret: Vec<u8>, code: &str, now: Time) -> Option<i64> {
    let totp: Totp = builder(secret).build_noncompliant();
    totp.check(code, now.timestamp().try_into().ok()?)?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The first vector of RFC 6238, appendix B, belongs to second 59.
    #[test]
    fn a_code_works_one_step_before_and_after_its_own() {
        let at = |second| {
            step_of(
                b"12345678901234567890".to_vec(),
                "287082",
                Time::from_timestamp(second, 0).unwrap(),
            )
        };
        assert_eq!([0, 59, 89, 90].map(at), [Some(1), Some(1), Some(1), None]);
    }
}
