//! The catalogue of Usher's own permissions. Organisations can add roles, but no permissions.

use std::fmt;

use kernel::{Fields, Malformed};

/// A permission to do something at an organisation and below it.
///
/// The numbers are bit positions in the stored sets of custom roles. They never change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub(crate) enum Permission {
    OrganisationsRead = 0,
    OrganisationsCreate = 1,
    OrganisationsUpdate = 2,
    MembersRead = 3,
    InvitationsRead = 4,
    InvitationsCreate = 5,
    InvitationsReissue = 6,
    InvitationsRevoke = 7,
    DeliveriesRead = 8,
    OwnersManage = 9,
    OrganisationsArchive = 10,
    OrganisationsMove = 11,
    MembersCreate = 12,
    MembersUpdate = 13,
    MembersSuspend = 14,
    MembersRemove = 15,
    InvitationsUpdate = 16,
    RolesManage = 17,
    RequestsRead = 18,
    RequestsDecide = 19,
    ApplicationsManage = 20,
    ApplicationsGrant = 21,
    AuditRead = 22,
    TemplatesRead = 23,
    TemplatesUpdate = 24,
    DeliveriesResend = 25,
    OperationsManage = 26,
    UsersManage = 27,
    UsersSupport = 28,
}

use Permission::*;

/// Every permission with its key (`noun.verb`) and a description for people.
#[rustfmt::skip]
pub(crate) const CATALOGUE: &[(Permission, &str, &str)] = &[
    (OrganisationsRead, "organisations.read", "See the organisation, its roles and its applications."),
    (OrganisationsCreate, "organisations.create", "Create sub-organisations. At the platform, create root organisations."),
    (OrganisationsUpdate, "organisations.update", "Change the organisation's name, branding, invitation policy and sign-in policy."),
    (OrganisationsArchive, "organisations.archive", "Archive and restore the organisation, and see it while it is archived."),
    (OrganisationsMove, "organisations.move", "Move an organisation. It is needed at both the old and the new parent."),
    (MembersRead, "members.read", "See the members, their roles and their access to applications."),
    (MembersCreate, "members.create", "Add members without an invitation, and restore removed ones, within the grant ceiling."),
    (MembersUpdate, "members.update", "Change the roles and validity of memberships within the grant ceiling, and propose roles for members."),
    (MembersSuspend, "members.suspend", "Suspend and resume memberships, within the grant ceiling."),
    (MembersRemove, "members.remove", "Remove members, within the grant ceiling."),
    (InvitationsRead, "invitations.read", "See and count invitations."),
    (InvitationsCreate, "invitations.create", "Invite people, singly or by import, within the grant ceiling."),
    (InvitationsUpdate, "invitations.update", "Change pending invitations and take over those of another inviter, within the grant ceiling."),
    (InvitationsReissue, "invitations.reissue", "Resend an invitation with a new link, within the grant ceiling."),
    (InvitationsRevoke, "invitations.revoke", "Revoke pending and expired invitations."),
    (RequestsRead, "requests.read", "See and count the access requests of others."),
    (RequestsDecide, "requests.decide", "Approve, reject and reopen the access requests of others, within the grant ceiling."),
    (RolesManage, "roles.manage", "Create, change and delete the custom roles of a root organisation, within the grant ceiling."),
    (ApplicationsManage, "applications.manage", "Create, change and remove applications and their roles, and rotate their secrets."),
    (ApplicationsGrant, "applications.grant", "Grant and withdraw access to applications."),
    (DeliveriesRead, "deliveries.read", "See the organisation's email deliveries and their attempts."),
    (DeliveriesResend, "deliveries.resend", "Resend an email."),
    (TemplatesRead, "templates.read", "See and preview email templates, and see the sender."),
    (TemplatesUpdate, "templates.update", "Change email templates and the sender. A new sender address needs it at the platform."),
    (AuditRead, "audit.read", "Read and export the audit log."),
    (OperationsManage, "operations.manage", "Manage dead letters, outboxes, delivery retries and the suppression list. Applies only at the platform."),
    (UsersSupport, "users.support", "See all accounts with their sign-ins and emails, resend invitations, send password resets and lift lockouts. Applies only at the platform."),
    (UsersManage, "users.manage", "See, change, suspend and erase all accounts, and reset their MFA. Applies only at the platform."),
    (OwnersManage, "owners.manage", "Grant and remove the role owner."),
];

impl Permission {
    /// The key, such as `invitations.create`.
    pub(crate) fn as_str(self) -> &'static str {
        let entry = CATALOGUE.iter().find(|(permission, ..)| *permission == self);
        entry.map_or("", |(_, key, _)| key)
    }

    pub(crate) fn parse(text: &str) -> Result<Self, Malformed> {
        let entry = CATALOGUE.iter().find(|(_, key, _)| *key == text);
        let expected = Malformed("a permission of the catalogue, such as invitations.create");
        entry.map(|(permission, ..)| *permission).ok_or(expected)
    }

    /// Reads the permissions of a request. The list may be empty or contain duplicates.
    pub(crate) fn read_all(
        fields: &mut Fields,
        field: &str,
        texts: &[String],
    ) -> Option<Permissions> {
        if texts.len() > 100 {
            fields.reject(field, Malformed("at most 100 permissions"));
            return None;
        }
        let read = |(index, text): (usize, &String)| {
            fields.read(format!("{field}[{index}]"), Self::parse(text))
        };
        let read: Vec<_> = texts.iter().enumerate().map(read).collect();
        let permissions: Vec<_> = read.into_iter().collect::<Option<_>>()?;
        Some(Permissions::of(&permissions))
    }

    /// The bit of this permission in a set.
    pub(crate) const fn bit(self) -> i64 {
        1 << self as u8
    }

    /// The bits of which a stored set needs one to have this permission.
    ///
    /// `users.manage` includes `users.support`. So a role that had all permissions before that one existed can
    /// still grant the role `owner`.
    pub(crate) const fn stored_bits(self) -> i64 {
        match self {
            UsersSupport => self.bit() | UsersManage.bit(),
            _ => self.bit(),
        }
    }
}

/// A set of permissions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Permissions(i64);

impl Permissions {
    pub(crate) const NONE: Self = Self(0);

    pub(crate) const fn of(permissions: &[Permission]) -> Self {
        let (mut bits, mut index) = (0, 0);
        while index < permissions.len() {
            bits |= permissions[index].bit();
            index += 1;
        }
        Self(bits)
    }

    /// All permissions of the catalogue.
    pub(crate) fn all() -> Self {
        Self(CATALOGUE.iter().fold(0, |bits, (permission, ..)| bits | permission.bit()))
    }

    /// Reads the stored form from [`Permissions::bits`].
    ///
    /// Unknown bits come from a later version of Usher. They are dropped and grant nothing.
    pub(crate) fn from_bits(bits: i64) -> Self {
        let implied = if bits & UsersSupport.stored_bits() == 0 { 0 } else { UsersSupport.bit() };
        Self(bits | implied).intersection(Self::all())
    }

    pub(crate) fn bits(self) -> i64 {
        self.0
    }

    pub(crate) fn contains(self, permission: Permission) -> bool {
        self.0 & permission.bit() != 0
    }

    pub(crate) fn is_subset_of(self, other: Self) -> bool {
        self.0 & !other.0 == 0
    }

    pub(crate) fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    pub(crate) fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    pub(crate) fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// The permissions in the order of the catalogue.
    pub(crate) fn iter(self) -> impl Iterator<Item = Permission> {
        let every = CATALOGUE.iter().map(|(permission, ..)| *permission);
        every.filter(move |permission| self.contains(*permission))
    }
}

impl fmt::Display for Permissions {
    /// Writes the keys separated by spaces, as the audit log stores them.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let keys: Vec<_> = self.iter().map(Permission::as_str).collect();
        f.write_str(&keys.join(" "))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use super::*;

    #[test]
    fn every_permission_is_in_the_catalogue_once_and_has_its_own_bit() {
        let keys: HashSet<_> = CATALOGUE.iter().map(|(_, key, _)| key).collect();
        let bits: HashSet<_> = CATALOGUE.iter().map(|(permission, ..)| permission.bit()).collect();
        assert_eq!((keys.len(), bits.len()), (CATALOGUE.len(), CATALOGUE.len()));
        // The bits have no gap, so at most the last variants can be missing.
        assert_eq!(Permissions::all().bits(), (1 << CATALOGUE.len()) - 1);
        for (permission, key, _) in CATALOGUE {
            assert_eq!(Permission::parse(key), Ok(*permission));
            assert_eq!(permission.as_str(), *key);
        }
    }

    #[test]
    fn unknown_bits_of_a_later_version_grant_nothing() {
        assert_eq!(Permissions::from_bits(-1), Permissions::all());
        assert!(Permissions::from_bits(1 << 60).iter().next().is_none());
    }
}
