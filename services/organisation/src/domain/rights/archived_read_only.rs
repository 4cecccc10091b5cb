//! An archived organisation can only be read and restored, and only by subjects who could restore it.

use super::Rights;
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

impl Rights {
    pub(super) fn unless_archived(&self, all: Permissions) -> Permissions {
        match (self.archived, all.contains(Permission::OrganisationsArchive)) {
            (false, _) => all,
            (true, true) => all.intersection(WHEN_ARCHIVED),
            (true, false) => Permissions::NONE,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::domain::{
        rights::{Denied, tests::holding},
        role::BuiltIn,
    };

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
}
