//! The proofs that a grantor was checked. No right can be written without one.

use std::sync::LazyLock;

use kernel::{Time, Uuid};

use super::{Holding, Member, NewMember, demotion};
use crate::domain::{
    permission::Permission,
    rights::{Denied, GrantorKind, Rights},
    role::{BuiltIn, Role, Roles},
    validity::Validity,
};

/// A person or service account that grants rights at an organisation, with their own rights there.
pub(crate) struct Grantor<'a> {
    pub kind: GrantorKind,
    pub rights: &'a Rights,
    /// True if they grant the rights to themselves.
    pub to_self: bool,
}

/// A change of one membership that has passed the grant ceiling. Only this file can make one.
#[derive(Debug)]
pub(crate) struct Grant {
    target: Target,
    after: Holding,
    /// The roles and the access that the grantor has named. They count as granted even if the member had them.
    pub(super) named: Holding,
}

/// The membership that a grant is for.
#[derive(Debug)]
pub(super) enum Target {
    New(NewMember),
    Existing(Box<Member>),
}

/// The exchange of one role for another that has passed the grant ceiling. Only this file can make one.
#[derive(Debug)]
pub(crate) struct Replacement {
    old: Uuid,
    role: Role,
}

impl Grantor<'_> {
    /// Returns the grantor of a root's first owner, whose invitation needs no inviter's rights.
    pub(crate) fn of_first_owner() -> Grantor<'static> {
        Self::of_operator()
    }

    /// Returns the operator as the grantor of imported rights, and of those of group mappings.
    ///
    /// The operator may grant any role.
    pub(crate) fn of_operator() -> Grantor<'static> {
        Grantor { kind: GrantorKind::Person, ..Self::of_provisioning() }
    }

    /// Returns the provisioning account as the grantor of its invitations. It has no membership to lose.
    pub(crate) fn of_provisioning() -> Grantor<'static> {
        static FROM_ABOVE: LazyLock<Rights> =
            LazyLock::new(|| Rights::of_provisioning(i32::MAX, false));
        Grantor { kind: GrantorKind::Provisioning, rights: &FROM_ABOVE, to_self: false }
    }

    /// Requires that the grantor may grant all of an offer.
    ///
    /// [`Rights::require_to_give`] has the rule for its roles. Access to an application needs `applications.grant`.
    /// Without that at the application's own organisation or above, only roles that are given below can be granted.
    /// Access for oneself needs `applications.manage` there, or at the root for roles that the platform gives below.
    /// A role for oneself needs direct rights. A reserved role needs the platform's staff.
    /// Nobody grants anything in a suspended root.
    pub(crate) fn require(&self, offer: &Holding) -> Result<(), Denied> {
        if !offer.roles.is_empty() || !offer.access.is_empty() {
            self.rights.require_active()?;
        }
        self.require_within_ceiling(offer)
    }

    fn require_within_ceiling(&self, offer: &Holding) -> Result<(), Denied> {
        let is_at_platform = || !self.rights.allow_from(1, Permission::OrganisationsRead);
        if self.kind == GrantorKind::Provisioning
            && offer.roles.contains(BuiltIn::Owner.id())
            && is_at_platform()
        {
            return Err(Denied::Provisioning(
                "the provisioning account cannot make owners of the platform",
            ));
        }
        self.rights.require_to_give_reserved(&offer.roles, self.kind, offer.validity.expires_at)?;
        self.rights.require_to_give(&offer.roles, self.kind, offer.validity.expires_at)?;
        if self.to_self {
            self.rights.require_to_give_self(&offer.roles, offer.validity.expires_at)?;
        }
        offer.access.iter().try_for_each(|(id, access)| self.require_access(*id, access))
    }

    /// Grants a new membership.
    pub(crate) fn admit(&self, new: NewMember, offer: Holding) -> Result<Grant, Denied> {
        self.require(&offer)?;
        Ok(Grant::new(Target::New(new), offer))
    }

    /// Grants a member another holding. The grantor must be allowed to grant all that the member gains by it.
    pub(crate) fn change(
        &self,
        member: &Member,
        after: Holding,
        now: Time,
    ) -> Result<Grant, Denied> {
        let gained = after.gained_since(member.holding(), now);
        if self.rights.suspended
            && demotion::adds_only_lesser_roles(self.rights, member.holding(), &after, now)
        {
            self.require_within_ceiling(&gained)?;
        } else {
            self.require(&gained)?;
        }
        member.require_to_keep_groups(&after)?;
        Ok(Grant::new(Target::Existing(Box::new(member.clone())), after))
    }

    /// Grants a member an offer in addition to what they have. See [`Holding::accepting`] for its time.
    pub(crate) fn extend(
        &self,
        member: &Member,
        offer: &Holding,
        now: Time,
    ) -> Result<Grant, Denied> {
        let after = member.holding().accepting(offer, now)?;
        self.require(&after.gained_since(member.holding(), now))?;
        Ok(Grant::new(Target::Existing(Box::new(member.clone())), after).naming(offer.clone()))
    }

    /// Grants a role to all holders of another one, without an end.
    ///
    /// For a role of an application, the caller must have checked `applications.manage`.
    pub(crate) fn replace(&self, old: Uuid, role: Role) -> Result<Replacement, Denied> {
        // A back office appoints people one by one. A replacement would also change defaults and group mappings.
        let grantor = Grantor { kind: self.kind.without_appointing(), ..*self };
        grantor.require(&Holding::new(Roles::from_iter([role.clone()]), Validity::default()))?;
        Ok(Replacement { old, role })
    }

    /// Checks a new role. If it takes the place of a built-in one, that one's holders gain its further permissions.
    pub(crate) fn define(
        &self,
        built_in: Option<&Role>,
        role: Role,
    ) -> Result<Option<Replacement>, Denied> {
        self.rights.require_to_define(built_in, &role, self.kind)?;
        Ok(built_in.map(|old| Replacement { old: old.id, role }))
    }
}

impl Grant {
    fn new(target: Target, after: Holding) -> Self {
        Self { target, after, named: Holding::default() }
    }

    /// Sets [`Self::named`].
    pub(crate) fn naming(self, named: Holding) -> Self {
        Self { named, ..self }
    }

    /// Grants the role `owner` to the creator of a root, or to the platform owner. Nobody had rights there before.
    pub(crate) fn of_founder(new: NewMember) -> Self {
        Self::new(Target::New(new), Holding::new(BuiltIn::Owner.into(), Validity::default()))
    }

    /// Grants an offer without any check, in addition to the holding of a member.
    #[cfg(test)]
    pub(crate) fn unchecked(member: Option<Member>, new: NewMember, offer: Holding) -> Self {
        let Some(member) = member else { return Self::new(Target::New(new), offer) };
        let after = member.holding().plus(&offer);
        Self::new(Target::Existing(Box::new(member)), after)
    }

    pub(super) fn target(&self) -> &Target {
        &self.target
    }

    /// The holding that the member has after the change.
    pub(crate) fn holding(&self) -> &Holding {
        &self.after
    }
}

impl Replacement {
    pub(super) fn old(&self) -> Uuid {
        self.old
    }

    /// The role that takes the place of the old one.
    pub(crate) fn role(&self) -> &Role {
        &self.role
    }
}
