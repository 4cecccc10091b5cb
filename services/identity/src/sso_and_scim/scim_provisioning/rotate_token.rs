use api::identity::v1::{RotateScimTokenRequest, RotateScimTokenResponse};
use kernel::{Duration, Fields, Malformed, parse_id};
use sea_orm::{
    ColumnTrait as _, Condition, EntityTrait as _, IntoActiveModel as _, QueryFilter as _,
    QueryOrder as _, QuerySelect as _, QueryTrait as _, sea_query::Expr,
};
use service::Caller;

use super::{base_url, tokens};
use crate::{
    Identity,
    clients::service_accounts::hash,
    entity::{
        directory,
        scim_token::{self, Column, Entity, REVOKED},
    },
    error::Error,
    foundation::{directory_changes, directory_managers::find_managed},
};

/// Time for which a replaced SCIM token can stay valid.
const MAX_SCIM_TOKEN_OVERLAP: Duration = Duration::days(30);
const DEFAULT_OVERLAP: Duration = Duration::hours(24);
/// Internal: revoked SCIM tokens of a directory that a rotation keeps, to notice a provider that still sends one.
const MAX_REVOKED_SCIM_TOKENS: u64 = 4;

/// Issues a SCIM token for a directory. The previous one works until the overlap ends, and an older one stops at once.
///
/// Needs a manager, because the token reaches every account at the directory's domains.
///
/// Event: `identity.directory.changed.v1`.
pub(crate) async fn rotate_token(
    identity: &Identity,
    caller: &Caller,
    request: RotateScimTokenRequest,
) -> Result<RotateScimTokenResponse, Error> {
    let RotateScimTokenRequest { directory_id, overlap } = request;
    let mut fields = Fields::default();
    let id = fields.read("directory_id", parse_id(&directory_id));
    let overlap = fields.read("overlap", overlap.map_or(Ok(DEFAULT_OVERLAP), parse_overlap));
    let (Some(id), Some(overlap)) = (id, overlap) else { return Err(Error::Invalid(fields)) };
    find_managed(identity, caller, id).await?;

    let secret = format!("{}{}", tokens::PREFIX, kernel::random_secret());
    let tx = identity.database.begin().await?;
    let row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
    if row.is_draft() {
        return Err(Error::DirectoryIsDraft);
    }
    if row.is_off {
        return Err(Error::DirectoryOff);
    }
    let now = identity.clock.now();
    let is_earlier =
        Condition::all().add(Column::DirectoryId.eq(id)).add(Column::ExpiresAt.is_not_null());
    Entity::update_many()
        .col_expr(Column::ExpiresAt, Expr::value(REVOKED))
        .filter(is_earlier.clone())
        .exec(&*tx)
        .await?;
    let newest = Entity::find()
        .select_only()
        .column(Column::SecretHash)
        .filter(is_earlier.clone())
        .order_by_desc(Column::CreatedAt)
        .limit(MAX_REVOKED_SCIM_TOKENS);
    Entity::delete_many()
        .filter(is_earlier)
        .filter(Column::SecretHash.not_in_subquery(newest.into_query()))
        .exec(&*tx)
        .await?;
    Entity::update_many()
        .col_expr(Column::ExpiresAt, Expr::value(now + overlap))
        .filter(Column::DirectoryId.eq(id))
        .filter(Column::ExpiresAt.is_null())
        .exec(&*tx)
        .await?;
    let token = scim_token::Model {
        secret_hash: hash(&secret),
        directory_id: id,
        created_at: now,
        expires_at: None,
        last_used_at: None,
    };
    Entity::insert(token.into_active_model()).exec_without_returning(&*tx).await?;
    directory_changes::save_change(identity, &tx, caller, row, "scim_token").await?;
    tx.commit().await?;
    Ok(RotateScimTokenResponse { secret, url: base_url(identity) })
}

fn parse_overlap(overlap: prost_types::Duration) -> Result<Duration, Malformed> {
    let is_valid = (0..=MAX_SCIM_TOKEN_OVERLAP.num_seconds()).contains(&overlap.seconds);
    is_valid.then(|| Duration::seconds(overlap.seconds)).ok_or(Malformed("0 seconds to 30 days"))
}
