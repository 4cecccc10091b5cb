pub(crate) mod archived_read_only;
mod grant_ceiling;
mod reserved_roles;
pub(crate) mod suspended_root;
mod tenant_isolation;

use kernel::{Strength, Time, Uuid};

pub(crate) use self::reserved_roles::ReservedRoles;
use super::{
    permission::{Permission, Permissions},
    role::{BuiltIn, Roles},
};

/// The rights of a subject at an organisation, at one moment.
///
/// They come from the roles of active memberships there and above. Rights are inherited downward only, so
/// roles held below the organisation or beside it are not included.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Rights {
    pub held: Vec<HeldRole>,
    /// True if the organisation or one above it is archived.
    pub archived: bool,
    /// True if the platform has suspended the organisation's root. See [`suspended_root`].
    ///
    /// It is also true while rights are taken away in an archived organisation, where nobody may gain any either.
    pub suspended: bool,
    /// True if the rights serve an action that the suspension pauses.
    pub is_action_paused: bool,
    /// True if the rights serve an action that takes rights away. See [`archived_read_only`].
    pub is_taking_away: bool,
    /// The strength that an application's sign-in lacks here. No roles are held then.
    pub missing_strength: Option<Strength>,
    /// The root's reserved roles. Empty for the operator, who acts for the platform.
    pub reserved: ReservedRoles,
    /// The number of tiers between the organisation and the platform.
    pub depth: i32,
    /// The permissions of the root's own role `user`. Empty if it has none.
    pub user_permissions: Permissions,
}

/// A role that a subject holds at an organisation or above it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct HeldRole {
    /// The number of tiers between the organisation and the one where the role was given. 0 if it is the
    /// same.
    pub distance: i32,
    pub role: Uuid,
    pub permissions: Permissions,
    /// When the membership with this role ends. `None` if it does not end.
    pub until: Option<Time>,
    /// True if a directory's group has given the role, and can take it away at any time.
    pub is_from_group: bool,
}

/// The kind of caller that grants a role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum GrantorKind {
    Person,
    ServiceAccount,
    /// A service account with the scope `administrators.appoint`. It also grants customers' roles that are not invitable.
    BackOffice,
    /// This application, with the scope `api.manage`. It grants its own roles and Usher's invitable ones, as far as its
    /// person could.
    Application(Uuid),
    /// The provisioning account. It counts as the operator, so it is the one service account that grants any role.
    Provisioning,
}

/// The reason why something is not allowed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Denied {
    /// The subject may not see the organisation.
    Hidden,
    /// The subject sees the organisation, but lacks this permission there.
    Missing(Permission),
    /// The organisation is archived. It can only be read and restored, and lose rights.
    Archived,
    /// The platform has suspended the organisation's root.
    Suspended,
    /// The role with this key has permissions that the grantor lacks.
    AboveCeiling(String),
    /// The grantor has the permissions of the role with this key, but would give them for longer than they
    /// last.
    TooLong(String),
    /// The grantor would give themselves the role with this key, but has its permissions only through a group.
    OwnThroughGroup(String),
    /// The organisation requires a sign-in of this strength.
    SecondFactor(Strength),
    /// The person must confirm what their application would grant: the role with this key, or else access to another
    /// application.
    NeedsConfirmation(Option<String>),
    /// An application would take the role `owner` away.
    OwnerProtected,
    /// The subject would write their own attributes.
    OwnAttributes,
    /// Only the platform writes attributes whose keys begin with `platform.`.
    PlatformAttributes,
    /// Only the platform's staff grant the role with this key and name.
    ReservedForStaff { key: String, name: String },
    /// The change would alter or evade a root's reserved roles, as the text says.
    Reservation(&'static str),
    /// A directory's group gives the role, so only the group takes it away.
    FromGroup,
    /// An offer begins later than the membership that a directory's group gives.
    LaterThanGroup,
    /// The membership begins before an offer or ends after it, and so would the offered roles.
    OutlastsOffer,
    /// The provisioning account may not do this, for the reason in the text.
    Provisioning(&'static str),
    /// Only a person may grant the role with this key, or mark it as invitable.
    NotInvitable(String),
    /// Only a person may grant the role of an application with this key.
    ApplicationRoleNotInvitable { key: String, application: Uuid },
    /// The role of an application with this key and name can be granted only at the organisation that runs it, or
    /// above. `reserved_for` is the name of that organisation.
    NotGivenBelow { key: String, name: String, reserved_for: String },
}

impl Rights {
    /// Returns rights that come from no membership, and do not end.
    pub(crate) fn of(permissions: Permissions) -> Self {
        let held = HeldRole {
            distance: 0,
            role: Uuid::nil(),
            permissions,
            until: None,
            is_from_group: false,
        };
        Self { held: vec![held], ..Self::default() }
    }

    /// Returns the rights of the provisioning account at an organisation of this depth: those of the platform owner.
    pub(crate) fn of_provisioning(depth: i32, archived: bool) -> Self {
        let role = BuiltIn::Owner.id();
        let held = HeldRole {
            distance: depth,
            role,
            permissions: Permissions::all(),
            until: None,
            is_from_group: false,
        };
        Self { held: vec![held], archived, depth, ..Self::default() }
    }

    /// All permissions of the subject at the organisation.
    ///
    /// At an archived organisation, a subject who could restore it keeps the permissions to read it.
    /// Everybody else has none, except to take rights away.
    pub(crate) fn permissions(&self) -> Permissions {
        self.unless_archived(self.union(self.held.iter()))
    }

    pub(crate) fn allow(&self, permission: Permission) -> bool {
        self.permissions().contains(permission)
    }

    /// Returns true if the subject has the permission at the organisation that is this many tiers above.
    ///
    /// It does not consider whether that organisation is archived.
    pub(crate) fn allow_from(&self, tiers: i32, permission: Permission) -> bool {
        self.union(self.held.iter().filter(|held| held.distance >= tiers)).contains(permission)
    }

    /// Returns the same rights, but as if all roles had been given at the organisation itself. So they give
    /// nothing at the organisations above it.
    pub(crate) fn only_here(self) -> Self {
        let here = |held: HeldRole| HeldRole { distance: 0, ..held };
        Self { held: self.held.into_iter().map(here).collect(), ..self }
    }

    /// Returns the same rights, but as if no role had been given more than `tiers` above the organisation.
    ///
    /// Only the permissions for applications keep their place, up to the root. It decides who may grant the roles
    /// that are not given below.
    pub(crate) fn only_up_to(self, tiers: i32, tiers_to_root: i32) -> Self {
        const FOR_APPLICATIONS: Permissions =
            Permissions::of(&[Permission::ApplicationsGrant, Permission::ApplicationsManage]);
        let lowered =
            self.held.iter().map(|held| HeldRole { distance: held.distance.min(tiers), ..*held });
        let kept = self.held.iter().map(|held| HeldRole {
            distance: held.distance.min(tiers_to_root),
            role: Uuid::nil(),
            permissions: self.given_by(held.role, held.permissions).intersection(FOR_APPLICATIONS),
            ..*held
        });
        Self { held: lowered.chain(kept).collect(), ..self }
    }

    /// Returns the subject's rights at a child of the organisation.
    pub(crate) fn at_child(&self) -> Self {
        let down = |held: &HeldRole| HeldRole { distance: held.distance + 1, ..*held };
        Self { held: self.held.iter().map(down).collect(), depth: self.depth + 1, ..self.clone() }
    }

    fn union<'a>(&self, held: impl Iterator<Item = &'a HeldRole>) -> Permissions {
        let given = held.map(|held| self.given_by(held.role, held.permissions));
        given.fold(Permissions::NONE, Permissions::union)
    }

    /// Returns the permissions that roles give together at the organisation.
    pub(crate) fn given_by_all(&self, roles: &Roles) -> Permissions {
        let given = roles.iter().map(|role| self.given_by(role.id, role.permissions));
        given.fold(Permissions::NONE, Permissions::union)
    }

    /// Returns the permissions that a role gives at the organisation.
    fn given_by(&self, role: Uuid, permissions: Permissions) -> Permissions {
        BuiltIn::with_users(role, permissions, self.user_permissions)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    pub(super) fn holding(distance: i32, roles: &[BuiltIn]) -> Rights {
        let held = roles.iter().map(|role| HeldRole {
            distance,
            role: role.id(),
            permissions: role.permissions(),
            until: None,
            is_from_group: false,
        });
        Rights { held: held.collect(), ..Rights::default() }
    }
}
