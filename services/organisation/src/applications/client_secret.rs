//! The replacement of a client secret, and the overlap in which the earlier one still works.

use kernel::{Duration, Time};
use sea_orm::{ColumnTrait as _, sea_query::Expr};

use crate::{
    entity::application::{self, Column},
    error::Error,
    foundation::{audit::write::Record, change::Change, writers::Update},
};

/// Replaces the client secret, and records that. The earlier one stays valid for the overlap, and any older one ends.
pub(super) async fn replace(
    change: &Change<'_>,
    found: &application::Model,
    secret: &str,
    overlap: Duration,
) -> Result<application::Model, Error> {
    if found.is_public {
        return Err(Error::ApplicationPublic);
    }
    let (earlier, ends_at) = match overlap.is_zero() {
        true => (Expr::value(None::<Vec<u8>>), None),
        false => (Expr::col(Column::ClientSecretHash), Some(change.now + overlap)),
    };
    let update = Update::new(application::Entity, Column::Id.eq(found.id), change.now)
        .set(Column::EarlierClientSecretHash, earlier)
        .set(Column::EarlierClientSecretExpiresAt, ends_at)
        .set(Column::ClientSecretHash, application::hash_client_secret(secret));
    let rotated =
        update.exec_without_webhook(change).await?.pop().ok_or(Error::ApplicationNotFound)?;
    change.record(Record::of("application", found.id, found.organisation_id)).await?;
    Ok(rotated)
}

impl application::Model {
    /// Returns true if this is the application's client secret, or the earlier one while it is still valid.
    ///
    /// A public application has none, so the text must be empty. The hashes are those of 256 random bits,
    /// so the time of the comparison reveals nothing useful.
    pub(crate) fn accepts_client_secret(&self, secret: &str, now: Time) -> bool {
        if self.is_public {
            return secret.is_empty();
        }
        let hash = application::hash_client_secret(secret);
        let ends_at = self.earlier_client_secret_expires_at;
        let earlier = self.earlier_client_secret_hash.as_ref();
        let earlier = earlier.filter(|_| ends_at.is_some_and(|end| end > now));
        self.client_secret_hash.as_ref() == Some(&hash) || earlier == Some(&hash)
    }
}
