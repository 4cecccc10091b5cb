//! The bearer tokens of directories.

use db::DbErr;
use sea_orm::EntityTrait as _;

use crate::{Identity, clients::service_accounts::hash, entity::scim_token};

/// The beginning of every token, by which secret scanners recognise it.
pub(super) const PREFIX: &str = "usher_scim_";

/// Returns the stored token for a secret. It may have expired, or have been revoked.
pub(super) async fn find(
    identity: &Identity,
    secret: &str,
) -> Result<Option<scim_token::Model>, DbErr> {
    if !secret.starts_with(PREFIX) {
        return Ok(None);
    }
    scim_token::Entity::find_by_id(hash(secret)).one(identity.database.read()).await
}
