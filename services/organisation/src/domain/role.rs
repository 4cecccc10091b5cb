use std::{collections::HashSet, fmt};

use kernel::{Fields, Malformed, Uuid};

use super::permission::{Permission::*, Permissions};

/// Roles that one request names for a membership, an invitation or application access.
pub(crate) const MAX_ROLES: usize = 20;

/// A role: a named set of permissions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Role {
    pub id: Uuid,
    /// The key as it was created. Compare keys by [`RoleKey::folded`], because case does not matter.
    pub key: String,
    pub display_name: String,
    pub permissions: Permissions,
    /// Only for a role of an application: its own permissions, separated by spaces.
    pub application_permissions: String,
    /// True if service accounts may grant the role.
    pub invitable: bool,
    /// Only for a role of an application: true if the organisations below can grant it. `None` means that they
    /// can while it is the default role.
    pub given_below: Option<bool>,
    /// Only for a role of an application: true if it also counts below the organisation where it is held.
    pub applies_below: bool,
}

impl Role {
    /// Returns true if the role allows more in Usher than being a member.
    ///
    /// A root's own `user` defines what that is, unless its holders could sign in as an owner.
    pub(crate) fn is_administrative(&self) -> bool {
        let user = BuiltIn::User;
        if self.key.eq_ignore_ascii_case(user.key()) {
            return self.permissions.contains(SsoManage);
        }
        !self.permissions.is_subset_of(user.permissions())
    }
}

/// A role that is built into Usher.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub(crate) enum BuiltIn {
    /// Has all permissions.
    Owner = 1,
    /// Has all permissions except making owners, moving organisations and operating the platform.
    Admin = 2,
    /// Decides access requests, grants access to applications, and removes members.
    Approver = 3,
    /// Sees the organisation. The only built-in role that a service account may grant.
    User = 4,
    /// Sees and decides the access requests of all organisations. It can be granted only at the platform.
    Support = 5,
    /// Sees why people cannot sign in or get no email, and helps them. It can be granted only at the platform.
    Helpdesk = 6,
    /// Reads all organisations, and changes nothing. It can be granted only at the platform.
    Auditor = 7,
    /// Manages a root's own directories. It can be granted only at a root that may have some.
    SsoAdmin = 8,
}

impl BuiltIn {
    pub(crate) const ALL: [Self; 8] = [
        Self::Owner,
        Self::Admin,
        Self::Approver,
        Self::User,
        Self::Support,
        Self::Helpdesk,
        Self::Auditor,
        Self::SsoAdmin,
    ];

    /// The identifier of the role's row.
    pub(crate) const fn id(self) -> Uuid {
        Uuid::from_u128(self as u128)
    }

    pub(crate) fn of(id: Uuid) -> Option<Self> {
        Self::ALL.into_iter().find(|role| role.id() == id)
    }

    /// Returns the built-in role that a root's own role with this key replaces, if there is one.
    ///
    /// The others are fixed: without them, nobody could repair the roles of a root.
    pub(crate) fn replaced_by(folded_key: &str) -> Option<Self> {
        [Self::Approver, Self::User].into_iter().find(|role| role.key() == folded_key)
    }

    pub(crate) fn key(self) -> &'static str {
        match self {
            Self::Owner => "owner",
            Self::Admin => "admin",
            Self::Approver => "approver",
            Self::User => "user",
            Self::Support => "support",
            Self::Helpdesk => "helpdesk",
            Self::Auditor => "auditor",
            Self::SsoAdmin => "sso-admin",
        }
    }

    /// Returns true if a root cannot have a role of its own with this key. Roots could use `helpdesk` and
    /// `auditor` before they were built in.
    pub(crate) fn reserves(folded_key: &str) -> bool {
        [Self::Owner, Self::Admin, Self::Support, Self::SsoAdmin]
            .into_iter()
            .any(|role| role.key() == folded_key)
    }

    /// Returns true if the role can be granted: with `at_platform` at the platform, otherwise at organisations.
    ///
    /// At the platform, `user` would see all organisations, and `approver` is named `support`.
    pub(crate) fn can_be_given(self, at_platform: bool) -> bool {
        match self {
            Self::Owner | Self::Admin => true,
            Self::Approver | Self::User | Self::SsoAdmin => !at_platform,
            Self::Support | Self::Helpdesk | Self::Auditor => at_platform,
        }
    }

    /// Returns true if the role also has the permissions that a root has given to its own role `user`.
    ///
    /// Approvers and support admit and remove users. The grant ceiling allows that only to people who have the same
    /// permissions.
    pub(crate) fn includes_users(self) -> bool {
        matches!(self, Self::Approver | Self::Support)
    }

    /// Returns the permissions of any role where the root's own `user` has `user_permissions`.
    pub(crate) fn with_users(
        role: Uuid,
        permissions: Permissions,
        user_permissions: Permissions,
    ) -> Permissions {
        match Self::of(role).is_some_and(Self::includes_users) {
            true => permissions.union(user_permissions),
            false => permissions,
        }
    }

    /// The permissions of the role at every organisation.
    pub(crate) fn permissions(self) -> Permissions {
        match self {
            Self::Owner => Permissions::all(),
            Self::Admin => {
                const {
                    Permissions::of(&[
                        OrganisationsRead,
                        OrganisationsCreate,
                        OrganisationsUpdate,
                        OrganisationsArchive,
                        MembersRead,
                        MembersCreate,
                        MembersUpdate,
                        MembersSuspend,
                        MembersRemove,
                        InvitationsRead,
                        InvitationsCreate,
                        InvitationsUpdate,
                        InvitationsReissue,
                        InvitationsRevoke,
                        RequestsRead,
                        RequestsDecide,
                        RolesManage,
                        ApplicationsManage,
                        ApplicationsGrant,
                        DeliveriesRead,
                        DeliveriesResend,
                        TemplatesRead,
                        TemplatesUpdate,
                        AuditRead,
                    ])
                }
            }
            Self::Approver | Self::Support => {
                const {
                    Permissions::of(&[
                        OrganisationsRead,
                        MembersRead,
                        MembersRemove,
                        InvitationsRead,
                        RequestsRead,
                        RequestsDecide,
                        ApplicationsGrant,
                    ])
                }
            }
            Self::User => const { Permissions::of(&[OrganisationsRead]) },
            Self::SsoAdmin => const { Permissions::of(&[OrganisationsRead, SsoManage]) },
            Self::Helpdesk => {
                const {
                    Permissions::of(&[
                        OrganisationsRead,
                        MembersRead,
                        InvitationsRead,
                        AuditRead,
                        UsersSupport,
                    ])
                }
            }
            Self::Auditor => {
                const {
                    Permissions::of(&[
                        OrganisationsRead,
                        MembersRead,
                        InvitationsRead,
                        RequestsRead,
                        AuditRead,
                    ])
                }
            }
        }
    }

    pub(crate) fn role(self) -> Role {
        Role {
            id: self.id(),
            key: self.key().to_owned(),
            display_name: self.key().to_owned(),
            permissions: self.permissions(),
            application_permissions: String::new(),
            invitable: self == Self::User,
            given_below: None,
            applies_below: false,
        }
    }
}

/// The key that names a role: a letter, then up to 63 letters, digits, hyphens and underscores.
///
/// Two keys are the same if they differ only in case, such as `Approver` and `approver`. Compare them by
/// [`RoleKey::folded`].
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) struct RoleKey(String);

impl RoleKey {
    pub(crate) fn parse(text: &str) -> Result<Self, Malformed> {
        let expected =
            Malformed("a role's key: a letter, then letters, digits, hyphens and underscores");
        kernel::parse_key(text).map(Self).map_err(|_| expected)
    }

    /// Reads stored keys, which are separated by spaces.
    pub(crate) fn parse_stored(text: &str) -> Vec<Self> {
        text.split_whitespace().filter_map(|it| Self::parse(it).ok()).collect()
    }

    /// Reads the role keys of a request. There may be none, and at most 20.
    pub(crate) fn read_all(
        fields: &mut Fields,
        field: &str,
        texts: &[String],
    ) -> Option<Vec<Self>> {
        if texts.len() > MAX_ROLES {
            fields.reject(field, Malformed("at most 20 roles"));
            return None;
        }
        let read = |(index, text): (usize, &String)| {
            fields.read(format!("{field}[{index}]"), Self::parse(text))
        };
        let keys: Vec<_> = texts.iter().enumerate().map(read).collect();
        keys.into_iter().collect()
    }

    /// The key as the request wrote it.
    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }

    /// The key in lower case, for comparisons.
    pub(crate) fn folded(&self) -> String {
        self.0.to_ascii_lowercase()
    }
}

/// A set of roles, ordered by key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Roles(Vec<Role>);

impl Roles {
    /// Returns true if one of the roles has this key.
    pub(crate) fn has_key(&self, key: &RoleKey) -> bool {
        self.iter().any(|role| role.key.eq_ignore_ascii_case(key.as_str()))
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Role> {
        self.0.iter()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn contains(&self, id: Uuid) -> bool {
        self.0.iter().any(|role| role.id == id)
    }

    /// Returns true if the subject already holds every one of these roles. `None` means that it holds none.
    pub(crate) fn are_among(&self, held: Option<&HashSet<Uuid>>) -> bool {
        self.0.iter().all(|role| held.is_some_and(|held| held.contains(&role.id)))
    }

    pub(crate) fn keys(&self) -> Vec<String> {
        self.0.iter().map(|role| role.key.clone()).collect()
    }

    /// The permissions of all these roles together.
    pub(crate) fn permissions(&self) -> Permissions {
        self.0.iter().fold(Permissions::NONE, |set, role| set.union(role.permissions))
    }
}

impl FromIterator<Role> for Roles {
    fn from_iter<I: IntoIterator<Item = Role>>(roles: I) -> Self {
        let mut roles: Vec<_> = roles.into_iter().collect();
        roles.sort_by(|a, b| a.key.cmp(&b.key));
        roles.dedup_by_key(|role| role.id);
        Self(roles)
    }
}

impl From<BuiltIn> for Roles {
    fn from(role: BuiltIn) -> Self {
        Self(vec![role.role()])
    }
}

impl fmt::Display for Roles {
    /// Writes the keys separated by spaces, as the database and the audit log store them.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.keys().join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_role_names_of_the_sources_are_valid_keys() {
        for key in ["End-user", "Approver", "team", "admin", "teacher", "inviteUsers"] {
            assert_eq!(RoleKey::parse(key).unwrap().as_str(), key);
        }
        for bad in ["", "1st", "a b", "a.b", "rôle", "-x", &"x".repeat(65)] {
            assert!(RoleKey::parse(bad).is_err(), "{bad:?}");
        }
        assert_eq!(RoleKey::parse("End-user").unwrap().folded(), "end-user");
    }

    #[test]
    fn an_admin_cannot_make_owners_move_organisations_or_operate_the_platform() {
        let lacks: Vec<_> = Permissions::all()
            .iter()
            .filter(|it| !BuiltIn::Admin.permissions().contains(*it))
            .collect();
        let expected = [
            OrganisationsMove,
            OperationsManage,
            UsersSupport,
            UsersManage,
            SsoManage,
            OwnersManage,
        ];
        assert_eq!(lacks, expected);
    }
}
