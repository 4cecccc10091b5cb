use sea_orm::{QueryOrder, entity::prelude::*};

use crate::entity::user;

/// An email domain for whose addresses a directory is trusted.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "directory_domains")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub domain: String,
    pub directory_id: Uuid,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Returns the domains of a directory, sorted.
pub(crate) async fn of(connection: &db::Connection, directory: Uuid) -> Result<Vec<String>, DbErr> {
    let own = Entity::find().filter(Column::DirectoryId.eq(directory)).order_by_asc(Column::Domain);
    Ok(own.all(connection).await?.into_iter().map(|it| it.domain).collect())
}

/// Returns the directory that has the domain of an account's address.
pub(crate) async fn holder(
    connection: &db::Connection,
    account: &user::Model,
) -> Result<Option<Uuid>, DbErr> {
    let domain = account.email.rsplit('@').next().unwrap_or_default();
    Ok(Entity::find_by_id(domain).one(connection).await?.map(|it| it.directory_id))
}

/// Returns true if no directory has an account's domain, and no other one provisions it.
///
/// Only then may `directory` move the account into its own domains, as a company does that renames its domain.
pub(crate) async fn is_unclaimed(
    connection: &db::Connection,
    account: &user::Model,
    directory: Uuid,
) -> Result<bool, DbErr> {
    Ok(account.provisioned_by.is_none_or(|it| it == directory)
        && holder(connection, account).await?.is_none())
}
