//! The platform can reserve roles in a root. Then only its staff grant them there.

use kernel::Time;

use super::{Denied, GrantorKind, Rights};
use crate::domain::{
    permission::Permission,
    role::{Role, Roles},
};

/// The keys of a root's reserved roles, separated by spaces. They never mean the roles of an application.
///
/// A key also covers the root's own role that replaces a built-in one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ReservedRoles(pub String);

impl ReservedRoles {
    pub(crate) fn contains(&self, role: &Role) -> bool {
        self.0.split_whitespace().any(|key| key.eq_ignore_ascii_case(&role.key))
    }
}

impl Rights {
    /// Requires that reserved roles come from a person who decides requests at the platform.
    ///
    /// Only their roles at the platform count, so an auditor gains nothing by also managing the tenant.
    pub(crate) fn require_to_give_reserved(
        &self,
        roles: &Roles,
        grantor_kind: GrantorKind,
        until: Option<Time>,
    ) -> Result<(), Denied> {
        let reserved: Roles =
            roles.iter().filter(|role| self.reserved.contains(role)).cloned().collect();
        let Some(first) = reserved.iter().next() else { return Ok(()) };
        let mut as_staff = self.clone();
        as_staff.held.retain(|held| held.distance >= self.depth);
        if grantor_kind != GrantorKind::Person || !as_staff.allow(Permission::RequestsDecide) {
            let name = first.display_name.clone();
            return Err(Denied::ReservedForStaff { key: first.key.clone(), name });
        }
        as_staff.require_to_give(&reserved, grantor_kind, until)
    }
}
