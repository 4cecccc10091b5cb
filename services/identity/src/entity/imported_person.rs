use sea_orm::{entity::prelude::*, sea_query::Expr};

/// A person whom an import has handled. All hashes are keyed.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "imported_people")]
pub(crate) struct Model {
    /// The hash of the source, and of the person's subject there.
    #[sea_orm(primary_key, auto_increment = false)]
    pub subject_hash: Vec<u8>,
    pub source: String,
    /// The user, who may have been erased since.
    pub user_id: Uuid,
    /// The hash of the address that the source had.
    pub email_hash: Vec<u8>,
    /// The hash of all that the source has said about the account.
    pub account_hash: Vec<u8>,
    /// The `updated_at` that the import gave the user. `None` if it did not create the account.
    pub written_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Keeps only the hash of the subject of a user who is being removed.
pub(crate) async fn clear(tx: &db::Transaction, user: Uuid) -> Result<(), DbErr> {
    let clear = Entity::update_many()
        .col_expr(Column::EmailHash, Expr::value(Vec::<u8>::new()))
        .col_expr(Column::AccountHash, Expr::value(Vec::<u8>::new()))
        .filter(Column::UserId.eq(user));
    clear.exec(&**tx).await.map(drop)
}
