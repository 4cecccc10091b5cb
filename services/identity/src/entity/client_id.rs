//! The token endpoint takes an application's client ID and a service account's name in the same parameter. Both are
//! created under the lock of their row in this table, so the same string cannot be both.

use db::Transaction;
use kernel::parse_client_id;
use sea_orm::{IntoActiveModel as _, entity::prelude::*, sea_query::OnConflict};

#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "client_ids")]
pub struct Model {
    /// The hash of the client ID or service account name. See [`parse_client_id`].
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    /// True if it is reserved for an application. That is permanent.
    pub is_reserved: bool,
}

#[derive(Clone, Copy, Debug, EnumIter, DeriveRelation)]
pub enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Locks a client ID or service account name until the transaction ends, and reserves it if `reserve` is true.
pub(crate) async fn lock(tx: &Transaction, text: &str, reserve: bool) -> Result<(), DbErr> {
    let Ok(id) = parse_client_id(text) else { return Ok(()) };
    let written = if reserve { Column::IsReserved } else { Column::Id };
    let upsert = OnConflict::column(Column::Id).update_column(written).to_owned();
    let row = Model { id, is_reserved: reserve }.into_active_model();
    Entity::insert(row).on_conflict(upsert).exec_without_returning(&**tx).await.map(drop)
}

pub(crate) async fn is_reserved(connection: &db::Connection, text: &str) -> Result<bool, DbErr> {
    let Ok(id) = parse_client_id(text) else { return Ok(false) };
    Ok(Entity::find_by_id(id).one(connection).await?.is_some_and(|it| it.is_reserved))
}
