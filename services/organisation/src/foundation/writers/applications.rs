use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::{Outdated, Update};
use crate::entity::{
    application::{Column, Entity, Model, WORDS},
    application_access::Column as Access,
    change_webhook, feed_queue, organisation, role,
};

/// Inserts an application with its default role.
pub(crate) async fn insert(
    tx: &db::Connection,
    row: &Model,
    default: role::Model,
) -> Result<(), DbErr> {
    role::Entity::insert(default.into_active_model()).exec_without_returning(tx).await?;
    Entity::insert(row.clone().into_active_model()).exec_without_returning(tx).await?;
    write_words(tx, row).await?;
    feed_queue::add_applications(tx, Column::Id.eq(row.id)).await?;
    feed_queue::add_roles(tx, role::Column::OwnerId.eq(row.id)).await
}

/// Replaces the words by which a search finds a locked application.
pub(crate) async fn write_words(tx: &db::Connection, row: &Model) -> Result<(), DbErr> {
    let client_id = row.chosen_client_id.as_deref().unwrap_or_default();
    WORDS.replace(tx, row.id, &format!("{client_id} {}", row.display_name)).await?;
    let update = Entity::update_many().col_expr("indexed_name", Expr::col(Column::DisplayName));
    update.filter(Column::Id.eq(row.id)).exec(tx).await.map(drop)
}

/// Deletes an application with its roles. Organisations that had it as their default inherit one again.
pub(crate) async fn delete(tx: &db::Connection, id: Uuid) -> Result<(), DbErr> {
    let default = organisation::Column::DefaultApplicationId;
    let inherit = Update::keeping_etag(organisation::Entity, default.eq(id));
    inherit.set(default, None::<Uuid>).exec_without_webhook(tx).await?;
    feed_queue::add_roles(tx, role::Column::OwnerId.eq(id)).await?;
    feed_queue::add_applications(tx, Column::Id.eq(id)).await?;
    Entity::delete_by_id(id).exec(tx).await?;
    let roles = role::Entity::delete_many().filter(role::Column::IsApplicationRole.eq(true));
    roles.filter(role::Column::OwnerId.eq(id)).exec(tx).await.map(drop)
}

impl Update<Entity> {
    /// Runs an update that changes nobody's claims, and returns the changed rows.
    pub(crate) async fn exec_without_webhook(
        self,
        tx: &db::Connection,
    ) -> Result<Vec<Model>, DbErr> {
        feed_queue::add_applications(tx, self.which).await?;
        self.statement.exec_with_returning(tx).await
    }

    /// Runs an update of one application's settings. The feed also gets the roles and the access that depend on them.
    pub(crate) async fn exec_settings(
        self,
        tx: &db::Connection,
        before: &Model,
    ) -> Result<Option<(Model, Outdated)>, DbErr> {
        let Some(after) = self.exec_without_webhook(tx).await?.pop() else { return Ok(None) };
        if after.display_name != before.display_name {
            write_words(tx, &after).await?;
        }
        if after.default_role_id != before.default_role_id {
            // The default role is given below, unless it says otherwise.
            feed_queue::add_roles(tx, role::Column::OwnerId.eq(after.id)).await?;
        }
        if after.changes_access(before) {
            feed_queue::add_access(tx, Access::ApplicationId.eq(after.id), None).await?;
        }
        if after.changes_url != before.changes_url {
            // The new URL must not wait for the old one's backoff. This update's feed entry requests a webhook.
            change_webhook::Entity::delete_by_id(after.id).exec(tx).await?;
        }
        let is_outdated = after.access_url != before.access_url
            || after.attribute_keys != before.attribute_keys
            || after.default_role_id != before.default_role_id
            || after.changes_access(before);
        let outdated = if is_outdated { Outdated::Application(after.id) } else { Outdated::None };
        Ok(Some((after, outdated)))
    }
}
