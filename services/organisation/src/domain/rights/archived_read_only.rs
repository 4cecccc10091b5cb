//! An archived organisation can only be read and restored, and only by subjects who could restore it.
//!
//! The exception is the loss of rights, which would otherwise return with the organisation. For such an action, it
//! follows the rules of a [suspended root](super::suspended_root): the caller keeps their permissions, and so their
//! grant ceiling, but nobody gains anything.

use kernel::AuditAction;

use super::{Denied, Rights, suspended_root::TAKING_AWAY};
use crate::domain::permission::{Permission, Permissions};

/// The permissions that remain at an archived organisation, for subjects who could restore it.
pub(crate) const WHEN_ARCHIVED: Permissions = Permissions::of(&[
    Permission::OrganisationsRead,
    Permission::OrganisationsArchive,
    Permission::MembersRead,
    Permission::InvitationsRead,
    Permission::RequestsRead,
    Permission::DeliveriesRead,
    Permission::TemplatesRead,
    Permission::AuditRead,
]);

/// Returns true if an action can take rights away. No state of an organisation refuses that.
#[rustfmt::skip]
pub(super) fn takes_away(action: AuditAction) -> bool {
    use AuditAction::*;
    matches!(
        action,
        AccessRequestsReject | AccessRequestsWithdraw | ApplicationsRemove | ApplicationsRotateCallbackSecret
        | ApplicationsRotateClientSecret | ApplicationsWithdrawAccess | InvitationImportsDelete
        | InvitationImportsStop | InvitationsDecline | InvitationsRevoke | JoinLinksRevoke | MembersRemove
        | MembersSuspend
        // These can also give, and must refuse that.
        | ApiCredentialsCheck | ApplicationsGrantAccess | ApplicationsUpdate | MembersUpdate | RolesDelete | RolesUpdate
    )
}

impl Rights {
    /// Refuses the part of such an action that takes nothing away.
    pub(crate) fn require_not_archived(&self) -> Result<(), Denied> {
        if self.archived { Err(Denied::Archived) } else { Ok(()) }
    }

    pub(super) fn unless_archived(&self, all: Permissions) -> Permissions {
        match (self.archived, all.contains(Permission::OrganisationsArchive)) {
            (false, _) => all,
            _ if self.is_taking_away && self.could_take_away() => all,
            (true, true) => all.intersection(WHEN_ARCHIVED),
            (true, false) => Permissions::NONE,
        }
    }

    /// Returns false for a subject from whom the organisation stays hidden. Inviters revoke their own invitations.
    fn could_take_away(&self) -> bool {
        let held = self.union(self.held.iter());
        held.intersection(TAKING_AWAY) != Permissions::NONE
            || held.contains(Permission::InvitationsCreate)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::domain::{rights::tests::holding, role::BuiltIn};

    #[test]
    fn only_subjects_who_could_restore_an_archived_organisation_read_it() {
        let user = Rights { archived: true, ..holding(0, &[BuiltIn::User]) };
        assert_eq!(user.require(Permission::OrganisationsRead), Err(Denied::Hidden));
        let admin = Rights { archived: true, ..holding(2, &[BuiltIn::Admin]) };
        assert_eq!(admin.require(Permission::MembersRead), Ok(()));
        assert_eq!(admin.require(Permission::OrganisationsArchive), Ok(()));
        assert_eq!(admin.require(Permission::InvitationsCreate), Err(Denied::Archived));
        let missing = Denied::Missing(Permission::OwnersManage);
        assert_eq!(admin.require(Permission::OwnersManage), Err(missing));
    }

    #[test]
    fn rights_are_taken_away_within_the_usual_ceiling() {
        let removing = |role| {
            Rights { archived: true, ..holding(1, &[role]) }.for_action(AuditAction::MembersRemove)
        };
        assert_eq!(removing(BuiltIn::User).require(Permission::MembersRemove), Err(Denied::Hidden));
        let admin = removing(BuiltIn::Admin);
        assert_eq!(admin.require(Permission::MembersRemove), Ok(()));
        assert_eq!(admin.require_to_hold(&BuiltIn::Admin.into()), Ok(()));
        assert!(admin.require_to_hold(&BuiltIn::Owner.into()).is_err());
        assert_eq!(admin.require_active(), Err(Denied::Archived));
    }
}
