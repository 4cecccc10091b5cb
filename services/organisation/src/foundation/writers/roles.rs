use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::{Outdated, Update};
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

pub(crate) async fn delete(tx: &db::Connection, role: &Model) -> Result<Outdated, DbErr> {
    feed_queue::add_roles(tx, Column::Id.eq(role.id)).await?;
    Entity::delete_by_id(role.id).exec(tx).await?;
    Ok(outdated_by(role, None))
}

impl Update<Entity> {
    /// Runs an update of one role. Returns `None` if it changes no row.
    pub(crate) async fn exec(
        self,
        tx: &db::Connection,
        before: &Model,
        after: &Model,
    ) -> Result<Option<Outdated>, DbErr> {
        feed_queue::add_roles(tx, self.which.clone()).await?;
        Ok(self.run(tx).await?.then(|| outdated_by(before, Some(after))))
    }
}

/// Claims name only the roles of the application, not those of organisations.
fn outdated_by(before: &Model, after: Option<&Model>) -> Outdated {
    let ends_below = before.applies_below && after.is_none_or(|it| !it.applies_below);
    match before.is_application_role {
        true if ends_below => Outdated::Inheritance(before.owner_id),
        true => Outdated::Application(before.owner_id),
        false => Outdated::None,
    }
}
