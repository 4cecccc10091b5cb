//! The catalogue of Usher's own permissions. Organisations can add roles, but no permissions.

use crate::Malformed;

macro_rules! permissions {
    ($($permission:ident = $bit:literal, $key:literal, $description:literal;)*) => {
        /// A permission to do something at an organisation and below it.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Permission {
            $(#[doc = $description] $permission = $bit,)*
        }

        impl Permission {
            /// Every permission with its key and a description for people.
            pub const CATALOGUE: &[(Self, &str, &str)] = &[$((Self::$permission, $key, $description),)*];

            /// The key, such as `invitations.create`.
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$permission => $key,)*
                }
            }
        }
    };
}

// The numbers are bit positions in the stored sets of custom roles. They never change.
permissions! {
    OrganisationsRead = 0, "organisations.read", "See the organisation, its roles and its applications.";
    OrganisationsCreate = 1, "organisations.create", "Create sub-organisations. At the platform, create root organisations.";
    OrganisationsUpdate = 2, "organisations.update", "Change the organisation's name, branding, invitation policy and sign-in policy.";
    OrganisationsArchive = 10, "organisations.archive", "Archive and restore the organisation, and see it while it is archived.";
    OrganisationsMove = 11, "organisations.move", "Move an organisation. It is needed at both the old and the new parent.";
    MembersRead = 3, "members.read", "See the members, their roles and their access to applications.";
    MembersCreate = 12, "members.create", "Add members without an invitation, and restore removed ones, within the grant ceiling.";
    MembersUpdate = 13, "members.update", "Change the roles and validity of memberships within the grant ceiling, and propose roles for members.";
    MembersSuspend = 14, "members.suspend", "Suspend and resume memberships, within the grant ceiling.";
    MembersRemove = 15, "members.remove", "Remove members, within the grant ceiling.";
    InvitationsRead = 4, "invitations.read", "See and count invitations.";
    InvitationsCreate = 5, "invitations.create", "Invite people, singly or by import, within the grant ceiling. See, resend and revoke your own invitations.";
    InvitationsUpdate = 16, "invitations.update", "Change pending invitations and take over those of another inviter, within the grant ceiling.";
    InvitationsReissue = 6, "invitations.reissue", "Resend an invitation with a new link, within the grant ceiling.";
    InvitationsRevoke = 7, "invitations.revoke", "Revoke pending and expired invitations.";
    RequestsRead = 18, "requests.read", "See and count the access requests of others.";
    RequestsDecide = 19, "requests.decide", "Approve, reject and reopen the access requests of others, within the grant ceiling.";
    RolesManage = 17, "roles.manage", "Create, change and delete the custom roles of a root organisation, within the grant ceiling.";
    ApplicationsManage = 20, "applications.manage", "Create, change and remove applications and their roles, and rotate their secrets.";
    ApplicationsGrant = 21, "applications.grant", "Grant and withdraw access to applications.";
    DeliveriesRead = 8, "deliveries.read", "See the organisation's email deliveries and their attempts.";
    DeliveriesResend = 25, "deliveries.resend", "Resend an email.";
    TemplatesRead = 23, "templates.read", "See and preview email templates, and see the sender.";
    TemplatesUpdate = 24, "templates.update", "Change email templates and the sender. A new sender address needs it at the platform.";
    AuditRead = 22, "audit.read", "Read and export the audit log.";
    OperationsManage = 26, "operations.manage", "Manage dead letters, outboxes, delivery retries and the suppression list. Applies only at the platform.";
    UsersSupport = 28, "users.support", "See all accounts with their sign-ins and emails, resend invitations, send password resets and lift lockouts. Applies only at the platform.";
    UsersManage = 27, "users.manage", "See, change, suspend and erase all accounts, and reset their MFA. Applies only at the platform.";
    SsoManage = 29, "sso.manage", "Manage a root's own directories, with their SCIM tokens and group mappings. Its holder can become any member, so only those who can grant the role owner can grant it.";
    OwnersManage = 9, "owners.manage", "Grant and remove the role owner.";
}

impl Permission {
    /// The permissions that have an effect only if they are held at the platform.
    pub const AT_PLATFORM: &[Self] =
        &[Self::OperationsManage, Self::UsersManage, Self::UsersSupport];

    /// Returns the permission with this key.
    pub fn parse(text: &str) -> Result<Self, Malformed> {
        let entry = Self::CATALOGUE.iter().find(|(_, key, _)| *key == text);
        let expected = Malformed("a permission of the catalogue, such as invitations.create");
        entry.map(|(permission, ..)| *permission).ok_or(expected)
    }

    /// The bit of this permission in a set.
    pub const fn bit(self) -> i64 {
        1 << self as u8
    }

    /// The bits of which a stored set needs one to have this permission.
    ///
    /// `users.manage` includes `users.support`. So a role that had all permissions before that one existed can
    /// still grant the role `owner`.
    pub const fn stored_bits(self) -> i64 {
        match self {
            Self::UsersSupport => self.bit() | Self::UsersManage.bit(),
            _ => self.bit(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_permission_has_its_own_key_and_is_named_after_it() {
        for (permission, key, _) in Permission::CATALOGUE {
            assert_eq!(Permission::parse(key), Ok(*permission));
            assert_eq!(key.replace('.', ""), format!("{permission:?}").to_lowercase());
        }
    }
}
