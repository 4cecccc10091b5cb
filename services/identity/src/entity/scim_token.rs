use kernel::Time;
use sea_orm::{ExprTrait as _, entity::prelude::*};

/// The expiry of a revoked token. Unlike the time of the revocation, it is past on every process's clock.
pub(crate) const REVOKED: Time = Time::UNIX_EPOCH;

/// A bearer token with which a directory calls `/scim/v2`.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "scim_tokens")]
pub(crate) struct Model {
    /// The SHA-256 hash of the token.
    #[sea_orm(primary_key, auto_increment = false)]
    pub secret_hash: Vec<u8>,
    pub directory_id: Uuid,
    pub created_at: DateTimeUtc,
    /// The end of the overlap, or [`REVOKED`]. `None` for the current token.
    pub expires_at: Option<DateTimeUtc>,
    /// The last use, to the minute.
    pub last_used_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    pub(crate) fn is_valid(&self, now: Time) -> bool {
        self.expires_at.is_none_or(|end| now < end)
    }
}

/// Revokes all tokens of a locked directory. Returns false if it had none.
pub(crate) async fn revoke_all(tx: &db::Transaction, directory: Uuid) -> Result<bool, DbErr> {
    let update = Entity::update_many()
        .col_expr(Column::ExpiresAt, Expr::value(REVOKED))
        .filter(Column::DirectoryId.eq(directory))
        .filter(Column::ExpiresAt.is_null().or(Column::ExpiresAt.gt(REVOKED)));
    Ok(update.exec(&**tx).await?.rows_affected > 0)
}
