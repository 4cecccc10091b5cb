use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::Update;
use crate::entity::{
    ancestor, feed_queue,
    organisation::{Column, Entity, Model, PLATFORM},
};

/// Inserts an organisation with its ancestors and its search words. The tree must be locked.
pub(crate) async fn insert(tx: &db::Connection, row: &Model) -> Result<(), DbErr> {
    Entity::insert(row.clone().into_active_model()).exec_without_returning(tx).await?;
    ancestor::insert(tx, row.id, row.parent_id.unwrap_or(PLATFORM)).await?;
    row.write_words(tx).await?;
    feed_queue::add_organisations(tx, Column::Id.eq(row.id)).await
}

impl Update<Entity> {
    /// Runs the update. Returns false if it changes no row.
    pub(crate) async fn exec(self, tx: &db::Connection) -> Result<bool, DbErr> {
        feed_queue::add_organisations(tx, self.which.clone()).await?;
        self.run(tx).await
    }

    /// Runs a restore or a move, after which followers list the contents again. `left` are the former ancestors.
    pub(crate) async fn exec_unlisted(
        self,
        tx: &db::Connection,
        left: &[Uuid],
    ) -> Result<bool, DbErr> {
        feed_queue::add_unlisted(tx, self.which.clone(), left).await?;
        self.run(tx).await
    }

    /// Runs an update of rows that this transaction has added to the feed already.
    pub(crate) async fn exec_without_feed(self, tx: &db::Connection) -> Result<bool, DbErr> {
        self.run(tx).await
    }
}
