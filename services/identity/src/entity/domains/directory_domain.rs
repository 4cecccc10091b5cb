use sea_orm::{QueryOrder, entity::prelude::*};

use crate::entity::{directory, user};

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

/// Returns the directory that has the domain of an account's address. A root's own counts only if it has bound the account.
pub(crate) async fn holder(
    connection: &db::Connection,
    account: &user::Model,
) -> Result<Option<Uuid>, DbErr> {
    let found = directory::owner_of_domain(connection, account.domain()).await?;
    Ok(found.filter(|(id, root)| root.is_none() || account.is_bound_to(*id)).map(|(id, _)| id))
}
