//! Only the platform changes which roles are reserved in a root, or which organisations that covers.
//!
//! A back office does neither, because it could lift a reservation and then grant the role.

use db::DbErr;
use kernel::{Fields, Uuid};

use super::move_plan::MovePlan;
use crate::{
    directory_groups::group_mappings::moved_subtree,
    domain::{
        permission::Permission,
        rights::{Denied, GrantorKind, Rights},
        role::RoleKey,
    },
    entity::{organisation, role},
    error::Error,
    foundation::{call::Call, change::Change},
    shared_rules::approvals::reassignment,
};

pub(super) const FIELD: &str = "organisation.reserved_roles";

/// Returns true if a caller with these rights at a root may change its reserved roles.
pub(super) fn may_change(call: &Call, rights: &Rights) -> bool {
    call.grantor_kind() != GrantorKind::BackOffice
        && !rights.archived
        && rights.allow_from(1, Permission::OrganisationsUpdate)
}

/// Takes the locks for a change, so that each grant and each deletion of a role comes before or after it.
pub(crate) async fn lock(change: &Change<'_>, id: Uuid) -> Result<(), DbErr> {
    moved_subtree::lock_directories(change, id).await?;
    organisation::lock_trees_shared(change, &[id]).await?;
    organisation::lock_roles(change, id, true).await
}

/// Checks the keys for a locked organisation, and returns the text to store. Anybody may send the present ones.
pub(super) async fn plan(
    change: &Change<'_>,
    call: &Call,
    rights: &Rights,
    found: &organisation::Model,
    keys: &[RoleKey],
) -> Result<String, Error> {
    if found.depth != 1 && !keys.is_empty() {
        return Err(Fields::rejected(FIELD, "only a root has this setting").into());
    }
    let roles = role::find(change, role::assignable_at(found.id), FIELD, keys).await?;
    let roles = roles.map_err(Error::Invalid)?;
    let stored = roles.to_string();
    if stored != found.reserved_roles && !may_change(call, rights) {
        let why = "changing reserved_roles needs the permission organisations.update at the platform, \
            and is closed to the scope administrators.appoint";
        return Err(Denied::Reservation(why).into());
    }
    Ok(stored)
}

/// Lets the groups and the pending requests of a root follow a change.
pub(crate) async fn follow(change: &Change<'_>, root: Uuid) -> Result<(), DbErr> {
    moved_subtree::queue_members(change, root).await?;
    reassignment::queue_below(change, root).await
}

impl MovePlan {
    /// Returns true if the organisation leaves or joins a root that has reserved roles.
    pub(super) fn changes_reservation(&self) -> bool {
        let old_root = self.before.last().unwrap_or(&self.moved);
        let mut roots = self.after.last().into_iter().chain([old_root]);
        self.root_left().is_some() && roots.any(|root| !root.reserved_roles.is_empty())
    }

    /// Keeps an owner of two roots from granting a role in one, and moving its holders to where it is reserved.
    pub(super) fn require_to_change_reservation(
        &self,
        call: &Call,
        at_new: &Rights,
    ) -> Result<(), Denied> {
        let is_staff = call.grantor_kind() != GrantorKind::BackOffice
            && at_new.allow_from(at_new.depth, Permission::OrganisationsMove);
        if self.changes_reservation() && !is_staff {
            let why = "only the platform can move an organisation into or out of a root with reserved roles";
            return Err(Denied::Reservation(why));
        }
        Ok(())
    }
}
