//! Decides who may grant the roles of an application.
//!
//! The grantor's own roles in the application never count. A role that `applies_below` needs nothing further, because
//! `applications.grant` holds at every organisation that the role reaches.

use kernel::Uuid;

use super::{Grantor, holding::Access};
use crate::domain::{
    permission::Permission,
    rights::{Denied, GrantorKind},
    role::Role,
};

impl Grantor<'_> {
    pub(super) fn require_access(&self, application: Uuid, access: &Access) -> Result<(), Denied> {
        let Access { roles, distance, is_of_platform, default_role, organisation_name, since: _ } =
            access;
        self.rights.require(Permission::ApplicationsGrant)?;
        let kind = match self.kind {
            GrantorKind::Application(own) if own == application => GrantorKind::Person,
            // The refusals below would name the roles of the other application.
            GrantorKind::Application(_) => return Err(Denied::NeedsConfirmation(None)),
            kind => kind.without_appointing(),
        };
        let is_given_below = |role: &Role| role.given_below.unwrap_or(role.id == *default_role);
        // The root counts in the platform's place, because a customer's sole owner has no colleague to ask.
        let root_decides = *is_of_platform && *distance > 0 && roles.iter().all(is_given_below);
        let tiers = *distance - i32::from(root_decides);
        if self.to_self && !self.rights.allow_from(tiers, Permission::ApplicationsManage) {
            return Err(Denied::AboveCeiling(roles.to_string()));
        }
        if !self.rights.allow_from(*distance, Permission::ApplicationsGrant)
            && let Some(role) = roles.iter().find(|role| !is_given_below(role))
        {
            // Only people learn the names of the organisations above.
            let is_person = self.kind == GrantorKind::Person;
            return Err(Denied::NotGivenBelow {
                key: role.key.clone(),
                name: role.display_name.clone(),
                reserved_for: if is_person { organisation_name.clone() } else { String::new() },
            });
        }
        self.rights.require_to_give(roles, kind, None).map_err(|denied| match denied {
            Denied::NotInvitable(key) => Denied::ApplicationRoleNotInvitable { key, application },
            denied => denied,
        })
    }
}
