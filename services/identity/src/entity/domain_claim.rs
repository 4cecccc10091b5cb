use sea_orm::entity::prelude::*;

use crate::entity::user;

/// The last directory that has had a domain. It may have dropped the domain since, or be deleted.
///
/// A trigger on `directory_domains` is the only writer.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "domain_claims")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub domain: String,
    pub directory_id: Uuid,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Returns true if a directory may act on an account, by sign-in, SCIM or renaming.
///
/// Only the last directory that has claimed the account's domain may.
pub(crate) async fn may_act(
    connection: &db::Connection,
    directory: Uuid,
    account: &user::Model,
) -> Result<bool, DbErr> {
    Ok(last_directory(connection, account).await? == Some(directory))
}

/// Returns the only directory that may act on an account.
pub(crate) async fn last_directory(
    connection: &db::Connection,
    account: &user::Model,
) -> Result<Option<Uuid>, DbErr> {
    let claim = Entity::find_by_id(account.domain()).one(connection).await?;
    // A placeholder address has no claim, nor has a domain that was removed before 0.6.0. Then the account's own
    // directory counts.
    Ok(claim.map(|claim| claim.directory_id).or(account.provisioned_by).or(account.directory_id))
}
