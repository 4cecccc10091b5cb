//! A dry run writes nothing, so it still finds the roles and invitations that a real run has ended by then.

use std::{
    collections::BTreeSet,
    sync::{Mutex, PoisonError},
};

use kernel::Uuid;
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};

use super::{Loss, Replay};
use crate::{
    entity::{invitation, role},
    error::Error,
};

/// The invitations that a dry run would have revoked so far.
pub(super) type Revoked = Mutex<BTreeSet<Uuid>>;

impl Replay {
    /// Notes in a dry run that an erasure revokes the user's pending invitations.
    pub(super) async fn note_erasure(&self, user: Uuid) -> Result<(), Error> {
        let pending = invitation::Entity::find()
            .filter(invitation::Column::InviteeId.eq(user))
            .filter(invitation::Column::State.eq(invitation::State::Pending));
        for offer in pending.all(self.service.database.read()).await? {
            self.note_revocation(offer.id);
        }
        Ok(())
    }

    pub(super) fn note_revocation(&self, id: Uuid) {
        if self.is_dry_run {
            self.revoked.lock().unwrap_or_else(PoisonError::into_inner).insert(id);
        }
    }

    pub(super) fn would_have_revoked(&self, id: Uuid) -> bool {
        self.revoked.lock().unwrap_or_else(PoisonError::into_inner).contains(&id)
    }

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
