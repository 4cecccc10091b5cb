use sea_orm::entity::prelude::*;

use crate::entity::user;

/// The last directory that has had a domain. It may have dropped the domain since, or be deleted.
///
/// Triggers on `directory_domains` write each claim, which also ends a release.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "domain_claims")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub domain: String,
    pub directory_id: Uuid,
    /// True if staff have ended SSO for the domain. Until then it is a work domain.
    pub is_released: bool,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Returns true if an address is at a work domain, where the employer can give its mailbox to somebody else.
pub(crate) async fn is_work_address(
    connection: &db::Connection,
    address: &str,
) -> Result<bool, DbErr> {
    let domain = address.rsplit('@').next().unwrap_or_default();
    Ok(Entity::find_by_id(domain).one(connection).await?.is_some_and(|claim| !claim.is_released))
}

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
