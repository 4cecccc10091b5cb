use sea_orm::entity::prelude::*;

use crate::entity::{directory, user};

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
    /// The root whose own directory that was. `None` for one of the platform.
    pub root_id: Option<Uuid>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Returns true if an address is at a work domain, where the employer can give its mailbox to somebody else.
///
/// A root's own directory makes work addresses only of the accounts that it has bound. Others must notice nothing.
pub(crate) async fn is_work_address(
    connection: &db::Connection,
    address: &str,
) -> Result<bool, DbErr> {
    let domain = address.rsplit('@').next().unwrap_or_default();
    let claim = Entity::find_by_id(domain).one(connection).await?;
    let Some(claim) = claim.filter(|claim| !claim.is_released) else { return Ok(false) };
    if claim.root_id.is_none() {
        return Ok(true);
    }
    let account = user::Entity::find().filter(user::Column::Email.eq(address));
    Ok(account
        .one(connection)
        .await?
        .is_some_and(|account| account.is_bound_to(claim.directory_id)))
}

/// Notes the root of the claims of a directory that has these domains now. A root's own releases its other domains, so
/// that nobody is locked out of other tenants.
pub(crate) async fn follow(
    tx: &db::Transaction,
    row: &directory::Model,
    domains: &[String],
) -> Result<(), DbErr> {
    let mut update = Entity::update_many().col_expr(Column::RootId, Expr::value(row.root_id));
    if row.root_id.is_some() {
        update = update.col_expr(Column::IsReleased, Column::Domain.is_not_in(domains));
    }
    update.filter(Column::DirectoryId.eq(row.id)).exec(&**tx).await.map(drop)
}

/// Returns true if a root's own directory was the last to have a domain, and has released it.
pub(crate) async fn is_dropped_by_root(
    connection: &db::Connection,
    domain: &str,
) -> Result<bool, DbErr> {
    let claim = Entity::find_by_id(domain).one(connection).await?;
    Ok(claim.is_some_and(|claim| claim.is_released && claim.root_id.is_some()))
}

/// Returns true if a stored identifier leads a directory to an account.
///
/// For a root's own directory, it does so only while the account is bound. Its holder may have joined others since.
pub(crate) async fn may_identify(
    connection: &db::Connection,
    directory: Uuid,
    account: &user::Model,
) -> Result<bool, DbErr> {
    Ok(match Entity::find_by_id(account.domain()).one(connection).await? {
        Some(claim) if claim.directory_id != directory => false,
        Some(claim) => claim.root_id.is_none() || account.is_bound_to(directory),
        None => account.provisioned_by.or(account.directory_id) == Some(directory),
    })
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
