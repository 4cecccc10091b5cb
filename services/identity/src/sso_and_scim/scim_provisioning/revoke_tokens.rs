use api::identity::v1::{RevokeScimTokensRequest, RevokeScimTokensResponse};
use kernel::{Fields, parse_id};
use sea_orm::{ColumnTrait as _, Condition, EntityTrait as _, QueryFilter as _, sea_query::Expr};
use service::Caller;

use crate::{
    Identity,
    entity::{
        directory,
        scim_token::{Column, Entity, REVOKED},
    },
    error::Error,
    foundation::directory_changes,
    foundation::permissions::require_owner,
};

/// Revokes all SCIM tokens of a directory. Its users and groups stay. Only the platform owner may do this.
///
/// The hashes stay, so that a provider that still sends such a token is noticed.
///
/// The call is idempotent. Event: `identity.directory.changed.v1`.
pub(crate) async fn revoke_tokens(
    identity: &Identity,
    caller: &Caller,
    request: RevokeScimTokensRequest,
) -> Result<RevokeScimTokensResponse, Error> {
    let RevokeScimTokensRequest { directory_id } = request;
    let id = Fields::only("directory_id", parse_id(&directory_id))?;
    require_owner(identity, caller).await?;

    let tx = identity.database.begin().await?;
    let row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
    let is_unrevoked =
        Condition::any().add(Column::ExpiresAt.is_null()).add(Column::ExpiresAt.gt(REVOKED));
    let revoked = Entity::update_many()
        .col_expr(Column::ExpiresAt, Expr::value(REVOKED))
        .filter(Column::DirectoryId.eq(id))
        .filter(is_unrevoked)
        .exec(&*tx)
        .await?;
    if revoked.rows_affected > 0 {
        directory_changes::save_change(identity, &tx, caller, row, "scim_tokens_revoked").await?;
        tx.commit().await?;
    }
    Ok(RevokeScimTokensResponse {})
}
