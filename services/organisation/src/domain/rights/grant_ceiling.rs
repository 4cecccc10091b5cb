//! The grant ceiling: nobody grants more permissions than they hold, or for longer. Service accounts grant only
//! invitable roles, unless they have the scope to appoint administrators.

use kernel::Time;

use super::{Denied, GrantorKind, HeldRole, Rights};
use crate::domain::{
    permission::{Permission, Permissions},
    role::{BuiltIn, Role, Roles},
};

impl Rights {
    /// Requires all permissions of these roles. This is the grant ceiling for changing and removing them.
    ///
    /// # Errors
    ///
    /// [`Denied::AboveCeiling`] with the first role that has a permission which the subject lacks.
    pub(crate) fn require_to_hold(&self, roles: &Roles) -> Result<(), Denied> {
        let held = self.permissions();
        let above = |role: &&Role| !self.needed_for(role).is_subset_of(held);
        match roles.iter().find(above) {
            Some(role) => Err(Denied::AboveCeiling(role.key.clone())),
            None => Ok(()),
        }
    }

    /// Checks the grant ceiling for giving roles until a time, or without an end.
    ///
    /// Nobody gives more permissions than they have at the organisation, or gives them for longer. A service
    /// account gives only roles that are marked as invitable.
    pub(crate) fn require_to_give(
        &self,
        roles: &Roles,
        grantor_kind: GrantorKind,
        until: Option<Time>,
    ) -> Result<(), Denied> {
        let needs_person = |role: &&Role| match grantor_kind {
            GrantorKind::ServiceAccount => !role.invitable,
            GrantorKind::BackOffice => !role.invitable && !self.is_appointable(role),
            GrantorKind::Person | GrantorKind::Application(_) | GrantorKind::Provisioning => false,
        };
        if let Some(role) = roles.iter().find(needs_person) {
            return Err(Denied::NotInvitable(role.key.clone()));
        }
        self.require_to_hold(roles)?;
        let lasting = self.permissions_until(until);
        let above = |role: &&Role| !self.needed_for(role).is_subset_of(lasting);
        if let Some(role) = roles.iter().find(above) {
            return Err(Denied::TooLong(role.key.clone()));
        }
        // Last, so that nobody is sent to confirm a role that they cannot grant.
        grantor_kind.require_no_confirmation(roles)
    }

    /// Returns true if a role is held in a customer's tree, and its holder can neither make an owner nor become one.
    fn is_appointable(&self, role: &Role) -> bool {
        self.depth > 0 && !self.needed_for(role).contains(Permission::OwnersManage)
    }

    /// Checks that roles which the subject gives to themselves rest on direct rights. They would outlive a group.
    pub(crate) fn require_to_give_self(
        &self,
        roles: &Roles,
        until: Option<Time>,
    ) -> Result<(), Denied> {
        use Permission::{InvitationsCreate, MembersUpdate, RolesManage};
        if !self.held.iter().any(|it| it.is_from_group) {
            return Ok(());
        }
        let direct = self.direct();
        let may_grant =
            [InvitationsCreate, MembersUpdate, RolesManage].into_iter().any(|it| direct.allow(it));
        let lasting = direct.permissions_until(until);
        let above = |role: &&Role| !may_grant || !self.needed_for(role).is_subset_of(lasting);
        roles.iter().find(above).map_or(Ok(()), |it| Err(Denied::OwnThroughGroup(it.key.clone())))
    }

    /// Checks the grant ceiling for creating or changing a role.
    ///
    /// The holders of a role get added permissions at once and without an end, so the subject must have these
    /// permissions without an end, too. A service account may not mark a role as invitable or add permissions
    /// to an invitable role, because it could then give them to anybody.
    pub(crate) fn require_to_define(
        &self,
        before: Option<&Role>,
        after: &Role,
        grantor_kind: GrantorKind,
    ) -> Result<(), Denied> {
        // One by one, because a set of roles would keep only one of two with the same identifier.
        for role in before.into_iter().chain([after]) {
            self.require_to_hold(&Roles::from_iter([role.clone()]))?;
        }
        let had = before.map_or(Permissions::NONE, |role| role.permissions);
        let gains = !after.permissions.is_subset_of(had);
        let was_invitable = before.is_some_and(|role| role.invitable);
        if grantor_kind.without_appointing() == GrantorKind::ServiceAccount
            && after.invitable
            && (gains || !was_invitable)
        {
            return Err(Denied::NotInvitable(after.key.clone()));
        }
        let gained = after.permissions.without(had);
        // A back office could otherwise appoint somebody to a harmless role, and then make that an owner's.
        let is_like_owner =
            gained.contains(Permission::OwnersManage) || gained.contains(Permission::SsoManage);
        if grantor_kind == GrantorKind::BackOffice && is_like_owner {
            return Err(Denied::NotInvitable(after.key.clone()));
        }
        if before.is_some() && !gained.is_subset_of(self.permissions_until(None)) {
            return Err(Denied::TooLong(after.key.clone()));
        }
        Ok(())
    }

    /// Requires a direct permission without an end. Creating a root organisation needs it, because the creator owns
    /// the root without an end.
    pub(crate) fn require_permanently(&self, permission: Permission) -> Result<(), Denied> {
        let owner = || BuiltIn::Owner.key().to_owned();
        if !self.permissions_until(None).contains(permission) {
            Err(Denied::TooLong(owner()))
        } else if !self.direct().permissions_until(None).contains(permission) {
            Err(Denied::OwnThroughGroup(owner()))
        } else {
            Ok(())
        }
    }

    /// Returns the same rights, with an owner's permissions for each role that has `sso.manage` at the root or above.
    ///
    /// They are the grant ceiling of a root's own directory. Its manager could sign in as an owner anyway.
    pub(crate) fn for_directory(mut self) -> Self {
        for held in &mut self.held {
            if held.distance >= self.depth - 1 && held.permissions.contains(Permission::SsoManage) {
                held.permissions = Permissions::all();
            }
        }
        self
    }

    /// Returns the permissions that the grantor of a role needs. One with `sso.manage` counts like `owner`.
    fn needed_for(&self, role: &Role) -> Permissions {
        let given = self.given_by(role.id, role.permissions);
        if given.contains(Permission::SsoManage) { Permissions::all() } else { given }
    }

    /// Returns the rights without the roles that groups have given.
    fn direct(&self) -> Self {
        Self {
            held: self.held.iter().filter(|it| !it.is_from_group).copied().collect(),
            ..self.clone()
        }
    }

    /// The permissions that the subject has at least until the given time. `None` means without an end.
    fn permissions_until(&self, until: Option<Time>) -> Permissions {
        self.unless_archived(self.union(self.held.iter().filter(|held| held.lasts(until))))
    }
}

impl GrantorKind {
    /// Returns the kind for everything but giving a person one of Usher's roles. A back office has no more rights there.
    pub(crate) fn without_appointing(self) -> Self {
        if self == Self::BackOffice { Self::ServiceAccount } else { self }
    }

    /// Limits an application to Usher's invitable roles. It could otherwise invite itself as `admin`.
    pub(crate) fn require_no_confirmation(self, roles: &Roles) -> Result<(), Denied> {
        match (self, roles.iter().find(|role| !role.invitable)) {
            (Self::Application(_), Some(role)) => {
                Err(Denied::NeedsConfirmation(Some(role.key.clone())))
            }
            _ => Ok(()),
        }
    }
}

impl HeldRole {
    /// Returns true if the subject holds the role at least until the given time. `None` means without an end.
    fn lasts(&self, until: Option<Time>) -> bool {
        self.until.is_none_or(|end| until.is_some_and(|until| until <= end))
    }
}

#[cfg(test)]
mod tests {
    use kernel::Uuid;
    use proptest::prelude::*;

    use super::*;
    use crate::domain::rights::tests::holding;

    /// Tries every set of held roles with every offered role: 128 × 7 cases.
    #[test]
    fn t06_nobody_grants_a_permission_that_they_lack() {
        for bits in 0..128u8 {
            let held: Vec<_> =
                (0..7).filter(|i| bits & (1 << i) != 0).map(|i| BuiltIn::ALL[i]).collect();
            let rights = holding(0, &held);
            for offered in BuiltIn::ALL {
                let granted =
                    rights.require_to_give(&offered.into(), GrantorKind::Person, None).is_ok();
                let exceeds = offered.permissions().iter().any(|it| !rights.allow(it));
                assert_eq!(granted, !exceeds, "{rights:?} offers {offered:?}");
            }
        }
    }

    /// Random roles, held at the organisation and above. Many have nearly all permissions, so that about half
    /// of the grants succeed.
    fn some_roles() -> impl Strategy<Value = Vec<(i32, Permissions)>> {
        let bits = || 0..=Permissions::all().bits();
        let one = prop_oneof![
            (bits(), bits()).prop_map(|(some, others)| some & others),
            (bits(), bits(), bits()).prop_map(|(some, others, more)| some | others | more),
        ];
        proptest::collection::vec((0..8, one.prop_map(Permissions::from_bits)), 0..4)
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            cases: 2_000,
            failure_persistence: None,
            ..ProptestConfig::default()
        })]

        #[test]
        fn t06_a_grant_succeeds_only_within_the_rights_of_the_giver(
            held in some_roles(),
            offered in some_roles(),
            within: bool,
            archived: bool,
            grantor_kind in prop_oneof![Just(GrantorKind::Person), Just(GrantorKind::ServiceAccount)],
        ) {
            let held = held.into_iter().map(|(distance, permissions)| HeldRole {
                distance,
                role: Uuid::from_u128(100),
                permissions,
                until: None,
                is_from_group: false,
            });
            let rights = Rights { held: held.collect(), archived, ..Rights::default() };
            let has = rights.permissions();
            let offered: Roles = offered
                .into_iter()
                .map(|(number, permissions)| Role {
                    id: Uuid::from_u128(number.unsigned_abs().into()),
                    key: format!("role-{number}"),
                    display_name: String::new(),
                    permissions: if within { permissions.intersection(has) } else { permissions },
                    application_permissions: String::new(),
                    invitable: number != 0,
                    given_below: None,
                    applies_below: false,
                })
                .collect();
            let is_like_owner = offered.permissions().contains(Permission::SsoManage);
            let needed = if is_like_owner { Permissions::all() } else { offered.permissions() };
            let all_held = needed.iter().all(|permission| rights.allow(permission));
            let invitable = grantor_kind == GrantorKind::Person || offered.iter().all(|role| role.invitable);
            prop_assert_eq!(rights.require_to_hold(&offered).is_ok(), all_held);
            let granted = rights.require_to_give(&offered, grantor_kind, None).is_ok();
            prop_assert_eq!(granted, all_held && invitable);
        }
    }

    #[test]
    fn a_service_account_grants_only_invitable_roles() {
        let rights = holding(0, &[BuiltIn::Owner]);
        let grant =
            |role: BuiltIn| rights.require_to_give(&role.into(), GrantorKind::ServiceAccount, None);
        assert_eq!(grant(BuiltIn::User), Ok(()));
        assert_eq!(grant(BuiltIn::Approver), Err(Denied::NotInvitable("approver".to_owned())));
    }

    #[test]
    fn a_back_office_appoints_no_owner_and_nobody_at_the_platform() {
        let at_platform = holding(0, &[BuiltIn::Owner]);
        let at_root = at_platform.at_child();
        let grants = |rights: &Rights, role: BuiltIn| {
            rights.require_to_give(&role.into(), GrantorKind::BackOffice, None).is_ok()
        };
        assert!(grants(&at_root, BuiltIn::Admin) && grants(&at_root, BuiltIn::Approver));
        assert!(!grants(&at_root, BuiltIn::Owner) && !grants(&at_root, BuiltIn::SsoAdmin));
        assert!(!grants(&at_platform, BuiltIn::Admin));
        assert!(!grants(&holding(0, &[BuiltIn::Auditor]).at_child(), BuiltIn::Admin));
        let invitable = Role { invitable: true, ..BuiltIn::Approver.role() };
        for role in [invitable, BuiltIn::SsoAdmin.role(), BuiltIn::Owner.role()] {
            assert!(at_root.require_to_define(None, &role, GrantorKind::BackOffice).is_err());
        }
    }

    #[test]
    fn nobody_gives_a_role_for_longer_than_they_hold_it() {
        let at = |second| Time::from_timestamp(second, 0);
        let mut rights = holding(0, &[BuiltIn::Admin]);
        rights.held[0].until = at(100);
        rights.held.extend(holding(1, &[BuiltIn::User]).held);
        let grant =
            |role: BuiltIn, until| rights.require_to_give(&role.into(), GrantorKind::Person, until);
        for until in [at(99), at(100)] {
            assert!(grant(BuiltIn::Admin, until).is_ok());
        }
        for until in [at(101), None] {
            let too_long = Denied::TooLong("admin".to_owned());
            assert_eq!(grant(BuiltIn::Admin, until), Err(too_long));
            // The role `user` is also held above, without an end.
            assert!(grant(BuiltIn::User, until).is_ok());
        }
    }

    #[test]
    fn only_a_person_decides_what_a_service_account_may_give() {
        let rights = holding(0, &[BuiltIn::Admin]);
        let role = |permissions: &[Permission], invitable| Role {
            id: Uuid::from_u128(100),
            key: "clerk".to_owned(),
            display_name: String::new(),
            permissions: Permissions::of(permissions),
            application_permissions: String::new(),
            invitable,
            given_below: None,
            applies_below: false,
        };
        let reads = [Permission::OrganisationsRead];
        let more = [Permission::OrganisationsRead, Permission::MembersCreate];
        for (before, after, allowed) in [
            (None, role(&more, false), true),
            (None, role(&reads, true), false),
            (Some(role(&more, false)), role(&more, true), false),
            (Some(role(&reads, true)), role(&more, true), false),
            (Some(role(&more, true)), role(&reads, true), true),
            (Some(role(&more, true)), role(&more, false), true),
        ] {
            let shape =
                |grantor_kind| rights.require_to_define(before.as_ref(), &after, grantor_kind);
            assert_eq!(shape(GrantorKind::Person), Ok(()));
            assert_eq!(
                shape(GrantorKind::ServiceAccount).is_ok(),
                allowed,
                "{before:?} → {after:?}"
            );
        }
    }

    #[test]
    fn a_missing_permission_is_not_refused_as_one_that_ends_too_early() {
        let rights = holding(0, &[BuiltIn::User]);
        let before = BuiltIn::User.role();
        let after = Role { permissions: BuiltIn::Approver.permissions(), ..before.clone() };
        let refused = rights.require_to_define(Some(&before), &after, GrantorKind::Person);
        assert_eq!(refused, Err(Denied::AboveCeiling("user".to_owned())));
    }
}
