//! A dry run removes no application, so it still finds the roles that a real run has deleted by then.

use kernel::Uuid;
use sea_orm::EntityTrait as _;

use super::{Loss, Replay};
use crate::{entity::role, error::Error};

impl Replay {
    /// Returns true if this is a dry run, and a real run would remove the application.
    pub(super) fn would_remove_application(&self, id: Uuid) -> bool {
        self.is_dry_run && self.export.plan.standing(&Loss::ApplicationRemoval(id)).is_some()
    }

    /// Returns true if this is a dry run, and a real run would remove the role with its application.
    pub(super) async fn would_remove_role(&self, id: Uuid) -> Result<bool, Error> {
        let found = role::Entity::find_by_id(id).one(self.service.database.read()).await?;
        Ok(found.is_some_and(|it| self.would_remove_application(it.owner_id)))
    }
}
