//! Resource keys: the stable names by which `usher apply` finds what it has created or adopted.

use kernel::Uuid;
use sea_orm::{IntoActiveModel as _, entity::prelude::*, sea_query::OnConflict};

use crate::{Connection, Page, PageRequest, Transaction};

/// The key of one resource.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "resource_keys")]
pub struct Model {
    /// The kind of the resource, such as `application`.
    #[sea_orm(primary_key, auto_increment = false)]
    pub kind: String,
    /// The key, which is unique in its kind.
    #[sea_orm(primary_key, auto_increment = false)]
    pub key: String,
    /// The resource, which has at most one key.
    pub resource_id: Uuid,
}

/// The table has no relations.
#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The result of [`claim`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Claim {
    /// The resource has got the key.
    New,
    /// The resource had the key already.
    Held,
    /// Another resource has the key, or the resource has another key.
    Taken,
}

/// Gives a resource a key. Of concurrent transactions that claim one key, only the first gets it.
pub async fn claim(
    tx: &Transaction,
    kind: &str,
    key: &str,
    resource_id: Uuid,
) -> Result<Claim, DbErr> {
    let row = Model { kind: kind.to_owned(), key: key.to_owned(), resource_id };
    let taken = OnConflict::new().do_nothing().to_owned();
    let insert = Entity::insert(row.clone().into_active_model()).on_conflict(taken);
    if insert.exec_without_returning(&**tx).await? == 1 {
        return Ok(Claim::New);
    }
    let found = Entity::find().filter(Column::ResourceId.eq(resource_id)).one(&**tx).await?;
    Ok(if found == Some(row) { Claim::Held } else { Claim::Taken })
}

/// Deletes the key of a resource that is being deleted.
pub async fn release(tx: &Transaction, resource_id: Uuid) -> Result<(), DbErr> {
    Entity::delete_many().filter(Column::ResourceId.eq(resource_id)).exec(&**tx).await.map(drop)
}

/// Returns a page of all keys.
pub async fn list(connection: &Connection, page: &PageRequest) -> Result<Page<Model>, DbErr> {
    let rows = page.apply(Entity::find(), None::<Column>, Column::ResourceId);
    Ok(page.cut(rows.all(connection).await?, |row| row.resource_id))
}
