use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::Update;
use crate::entity::{
    feed_queue,
    role::{Column, Entity, Model},
};

/// Inserts a role. Returns false if its owner has one with this key.
pub(crate) async fn insert(tx: &db::Connection, row: &Model) -> Result<bool, DbErr> {
    let is_new = db::insert_all(tx, vec![row.clone().into_active_model()]).await?;
    feed_queue::add_roles(tx, Column::Id.eq(row.id)).await?;
    Ok(is_new)
}

pub(crate) async fn delete(tx: &db::Connection, id: Uuid) -> Result<(), DbErr> {
    feed_queue::add_roles(tx, Column::Id.eq(id)).await?;
    Entity::delete_by_id(id).exec(tx).await.map(drop)
}

impl Update<Entity> {
    /// Runs the update. Returns false if it changes no row.
    pub(crate) async fn exec(self, tx: &db::Connection) -> Result<bool, DbErr> {
        feed_queue::add_roles(tx, self.which.clone()).await?;
        self.run(tx).await
    }
}
