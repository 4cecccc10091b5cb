//! The catalogue of Usher's own permissions. Organisations can add roles, but no permissions.

use std::fmt;

use kernel::{Fields, Malformed};

/// A permission to do something at an organisation and below it.
///
/// The numbers are bit positions in the stored sets of custom roles. They never change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub(crate) enum Permission {
    /// See the organisation, its roles and its applications.
    OrganisationsRead = 0,
    /// Create sub-organisations. At the platform, create root organisations.
    OrganisationsCreate = 1,
    /// Change the organisation's name, branding, invitation policy and sign-in policy.
    OrganisationsUpdate = 2,
    /// See the members, their roles and their access to applications.
    MembersRead = 3,
    /// See and count invitations.
    InvitationsRead = 4,
    /// Invite people, singly or by import, within the grant ceiling.
    InvitationsCreate = 5,
    /// Resend an invitation with a new link, within the grant ceiling.
    InvitationsReissue = 6,
    /// Revoke pending and expired invitations.
    InvitationsRevoke = 7,
    /// See the organisation's email deliveries and their attempts.
    DeliveriesRead = 8,
    /// Grant and remove the role `owner`. No call needs it: the grant ceiling does, as `admin` lacks it.
    OwnersManage = 9,
    /// Archive and restore the organisation, and see it while it is archived.
    OrganisationsArchive = 10,
    /// Move an organisation. It is needed at both the old and the new parent.
    OrganisationsMove = 11,
    /// Add members without an invitation, and restore removed ones, within the grant ceiling.
    MembersCreate = 12,
    /// Change the roles and validity of memberships within the grant ceiling, and propose roles for members.
    MembersUpdate = 13,
    /// Suspend and resume memberships, within the grant ceiling.
    MembersSuspend = 14,
    /// Remove members, within the grant ceiling.
    MembersRemove = 15,
    /// Change pending invitations and take over those of another inviter, within the grant ceiling.
    InvitationsUpdate = 16,
    /// Create, change and delete the custom roles of a root organisation, within the grant ceiling.
    RolesManage = 17,
    /// See and count the access requests of others.
    RequestsRead = 18,
    /// Approve, reject and reopen the access requests of others, within the grant ceiling.
    RequestsDecide = 19,
    /// Create, change and remove applications and their roles, and rotate their secrets.
    ApplicationsManage = 20,
    /// Grant and withdraw access to applications.
    ApplicationsGrant = 21,
    /// Read and export the audit log.
    AuditRead = 22,
    /// See and preview email templates, and see the sender.
    TemplatesRead = 23,
    /// Change email templates and the sender. A new sender address needs it at the platform.
    TemplatesUpdate = 24,
    /// Resend an email.
    DeliveriesResend = 25,
    /// Manage dead letters, outboxes, delivery retries and the suppression list. Applies only at the platform.
    OperationsManage = 26,
    /// See, change, suspend and erase all accounts, and reset their MFA. Applies only at the platform.
    UsersManage = 27,
}

use Permission::*;

/// Every permission with its key (`noun.verb`) and a description for people.
#[rustfmt::skip]
pub(crate) const CATALOGUE: &[(Permission, &str, &str)] = &[
    (OrganisationsRead, "organisations.read", "See the organisation, its roles and its applications."),
    (OrganisationsCreate, "organisations.create", "Create sub-organisations (at the platform: roots)."),
    (OrganisationsUpdate, "organisations.update", "Rename the organisation and set its invitation policy."),
    (OrganisationsArchive, "organisations.archive", "Archive and restore the organisation."),
    (OrganisationsMove, "organisations.move", "Move organisations away from here, or to here."),
    (MembersRead, "members.read", "See the members."),
    (MembersCreate, "members.create", "Add members, within the grant ceiling."),
    (MembersUpdate, "members.update", "Change the roles of members, and when their memberships begin and end, within the grant ceiling."),
    (MembersSuspend, "members.suspend", "Suspend and resume members, within the grant ceiling."),
    (MembersRemove, "members.remove", "Remove members, within the grant ceiling."),
    (InvitationsRead, "invitations.read", "See invitations."),
    (InvitationsCreate, "invitations.create", "Invite people, within the grant ceiling."),
    (InvitationsUpdate, "invitations.update", "Change pending invitations, within the grant ceiling."),
    (InvitationsReissue, "invitations.reissue", "Send a new link for an invitation."),
    (InvitationsRevoke, "invitations.revoke", "Revoke invitations."),
    (RequestsRead, "requests.read", "See access requests."),
    (RequestsDecide, "requests.decide", "Approve and reject access requests of others, within the grant ceiling."),
    (RolesManage, "roles.manage", "Create, change and delete the custom roles of a root organisation, within the grant ceiling."),
    (ApplicationsManage, "applications.manage", "Create, change and remove applications."),
    (ApplicationsGrant, "applications.grant", "Grant members access to applications, and withdraw it."),
    (DeliveriesRead, "deliveries.read", "See which emails were sent, and whether they arrived."),
    (DeliveriesResend, "deliveries.resend", "Resend an email."),
    (TemplatesRead, "templates.read", "See the templates and the sender of emails."),
    (TemplatesUpdate, "templates.update", "Change the templates and the sender of emails."),
    (AuditRead, "audit.read", "Read the audit log."),
    (OperationsManage, "operations.manage", "Operate the platform, for example its list of suppressed addresses."),
    (UsersManage, "users.manage", "Manage the accounts of all people (only at the platform)."),
    (OwnersManage, "owners.manage", "Make people owners."),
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
        Self(bits).intersection(Self::all())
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
