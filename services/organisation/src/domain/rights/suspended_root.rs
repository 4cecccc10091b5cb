//! The people of a suspended root can only read, export and take rights away.
//!
//! One permission often both gives and takes, so the action of the call decides. All roles stay held, which keeps the
//! grant ceiling for removals as it is. Nobody grants anything, but the platform's staff can still change settings.

use kernel::AuditAction;

use super::{
    Denied, HeldRole, Rights,
    archived_read_only::{WHEN_ARCHIVED, takes_away},
};
use crate::domain::permission::{Permission, Permissions};

/// The permissions that can take rights away. Every holder keeps these, and those of an archived organisation.
pub(super) const TAKING_AWAY: Permissions = Permissions::of(&[
    Permission::MembersUpdate,
    Permission::MembersSuspend,
    Permission::MembersRemove,
    Permission::InvitationsRevoke,
    Permission::RequestsDecide,
    Permission::RolesManage,
    Permission::ApplicationsManage,
    Permission::ApplicationsGrant,
    Permission::OwnersManage,
]);

/// The further permissions that the platform's staff keep.
const STAFF_ONLY: Permissions = Permissions::of(&[
    Permission::OrganisationsUpdate,
    Permission::TemplatesUpdate,
    Permission::OperationsManage,
    Permission::UsersSupport,
    Permission::UsersManage,
]);

/// Returns true if a permission still has a use in a suspended root.
pub(crate) fn keeps(permission: Permission, is_held_at_platform: bool) -> bool {
    WHEN_ARCHIVED.union(TAKING_AWAY).contains(permission)
        || is_held_at_platform && STAFF_ONLY.contains(permission)
}

impl Rights {
    /// Returns the rights as they serve one action.
    pub(crate) fn for_action(self, action: AuditAction) -> Self {
        let is_taking_away = takes_away(action);
        Self {
            is_action_paused: self.suspended && !continues(action),
            is_taking_away,
            suspended: self.suspended || self.archived && is_taking_away,
            ..self
        }
    }

    /// Returns the answer to a permission check, which does not know the action.
    pub(crate) fn pass_check(&self, permission: Permission) -> bool {
        let is_at_platform =
            |held: &HeldRole| held.distance >= self.depth && held.permissions.contains(permission);
        self.allow(permission)
            && (!Permission::AT_PLATFORM.contains(&permission)
                || self.held.iter().any(is_at_platform))
            && (!self.suspended || keeps(permission, self.allow_from(self.depth, permission)))
    }

    /// Refuses a gain in a suspended root or an archived organisation, even to the platform.
    pub(crate) fn require_active(&self) -> Result<(), Denied> {
        match (self.suspended, self.archived) {
            (false, _) => Ok(()),
            (true, true) => Err(Denied::Archived),
            (true, false) => Err(Denied::Suspended),
        }
    }

    /// Refuses a paused action, except to staff who keep its permission.
    pub(super) fn require_unpaused(&self, permission: Permission) -> Result<(), Denied> {
        let is_exempt = || self.allow_from(self.depth, permission) && keeps(permission, true);
        if self.is_action_paused && !is_exempt() { Err(Denied::Suspended) } else { Ok(()) }
    }
}

/// Returns true if a suspension does not pause an action. A new action is paused until it is listed here.
#[rustfmt::skip]
fn continues(action: AuditAction) -> bool {
    use AuditAction::*;
    // The use case decides whether an update of an application only takes access away.
    takes_away(action) && action != ApplicationsUpdate || matches!(
        action,
        // These change nothing.
        AccessRequestsGet | AccessRequestsList | AccessRequestsListOwn | AccessReviewsRead
        | ApplicationsGet | ApplicationsGetPersonAccess | ApplicationsList | ApplicationsListAccess
        | ApplicationsListFailedCallbacks | ApplicationsListOwn | AuditExport | AuditList | ChangesList
        | GroupMappingsGet | GroupMappingsList | InvitationImportsGet | InvitationImportsList
        | InvitationImportsListRows | InvitationsGet | InvitationsList | InvitationsListOwn | JoinLinksRead
        | MembersGet | MembersList | MembersListOwn | OrganisationsGet | OrganisationsGetPath | OrganisationsList
        | PermissionsExplain | PermissionsListSubject | RolesGet | RolesList | ApplicationsSendTestCallback
        // These lead to the loss of rights, or tell an application of that.
        | AccessReviewsClose | AccessReviewsCreate | AccessReviewsDecide | AccessReviewsRemind | AccessReviewsUpdate
        | ApplicationsResendFailedCallbacks | OrganisationsArchive
    )
}
