//! The change that every rotation of a client secret makes.

use kernel::Duration;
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
