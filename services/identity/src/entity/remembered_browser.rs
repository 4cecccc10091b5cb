use db::Transaction;
use sea_orm::entity::prelude::*;

/// A browser in which a password is enough, because the person has proved a second factor there.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "remembered_browsers")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub user_id: Uuid,
    /// True if the factor was a strong one, and false for a code.
    pub is_strong: bool,
    pub created_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Deletes all browsers of a user.
pub(crate) async fn delete_all(tx: &Transaction, user: Uuid) -> Result<(), DbErr> {
    Entity::delete_many().filter(Column::UserId.eq(user)).exec(&**tx).await.map(drop)
}
