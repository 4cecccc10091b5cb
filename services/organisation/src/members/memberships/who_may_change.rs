//! Decides what a caller may do with a membership.

mod no_self_promotion;
pub(super) mod undo;

use api::organisation::v1::{AllowedMembershipChanges, MembershipState};
use kernel::{Attributes, Time};

use crate::{
    domain::{
        permission::Permission,
        rights::{Denied, GrantorKind, Rights},
        role::{BuiltIn, Role, Roles},
        validity::Validity,
    },
    foundation::{
        call::Call,
        grants::{Grant, Grantor, Holding, Member},
    },
};

/// A caller with their rights at an organisation, and a member there.
pub(super) struct Rules<'a> {
    pub call: &'a Call,
    pub rights: &'a Rights,
    pub member: &'a Member,
    pub now: Time,
}

impl Rules<'_> {
    /// Grants other roles, validity and attributes. The caller also needs every permission of the present roles.
    pub fn update(
        &self,
        roles: &Roles,
        validity: Validity,
        attributes: Attributes,
    ) -> Result<Grant, Denied> {
        self.rights.require(Permission::MembersUpdate)?;
        self.rights.require_to_hold(self.roles())?;
        if !roles.contains(BuiltIn::Owner.id())
            || self.member.holding().validity.exceeds(validity, self.now)
        {
            self.call.require_to_spare_owner(self.roles())?;
        }
        if attributes != self.member.holding().attributes {
            self.grantor().require_to_write_attributes()?;
        }
        let after =
            Holding { roles: roles.clone(), validity, attributes, ..self.member.holding().clone() };
        self.grantor().change(self.member, after, self.now)
    }

    /// Returns true if these roles need an approval, in an organisation that requires approvals.
    ///
    /// In a suspended root, where nobody can approve, that is any new role but `user`.
    pub fn needs_approval(&self, after: &Roles) -> bool {
        let is_new =
            |role: &Role| !self.roles().contains(role.id) && role.key != BuiltIn::User.key();
        (self.raises(after) || self.rights.suspended && after.iter().any(is_new))
            && !self.member.row().is_service_account
    }

    /// Checks that the caller may suspend the member.
    pub fn suspend(&self) -> Result<(), Denied> {
        self.rights.require(Permission::MembersSuspend)?;
        self.rights.require_to_hold(self.roles())?;
        self.call.require_to_spare_owner(self.roles())
    }

    /// Grants the membership again, with its roles and its access to applications.
    pub fn resume(&self) -> Result<Grant, Denied> {
        self.rights.require(Permission::MembersSuspend)?;
        let held = self.member.holding();
        // A repeated call changes nothing, but still needs the right to grant the roles.
        let grantor = Grantor { to_self: false, ..self.grantor() };
        grantor.require(&Holding::new(held.roles.clone(), held.validity))?;
        if self.is_own() && held.is_suspended {
            return Err(Denied::AboveCeiling(held.roles.to_string()));
        }
        self.grantor().change(
            self.member,
            Holding { is_suspended: false, ..held.clone() },
            self.now,
        )
    }

    /// Checks that the caller may remove the member. Members can leave, unless a group gives them a role here.
    pub fn remove(&self) -> Result<(), Denied> {
        if !self.call.is_about_caller(self.member.row().subject_id) {
            self.rights.require(Permission::MembersRemove)?;
            self.rights.require_to_hold(self.roles())?;
            self.call.require_to_spare_owner(self.roles())?;
        }
        if self.member.bound_roles().is_empty() { Ok(()) } else { Err(Denied::FromGroup) }
    }

    /// Returns all changes that the caller may make. `assignable` are the roles of the organisation.
    pub fn allowed_changes(
        &self,
        assignable: &[Role],
        approval_required: bool,
    ) -> AllowedMembershipChanges {
        let validity = self.member.holding().validity;
        let endless = Validity { expires_at: None, ..validity };
        let is_only_account_suspended =
            self.member.row().is_account_suspended && !self.member.holding().is_suspended;
        let mut allowed = AllowedMembershipChanges {
            may_set_end: self.may_update(self.roles(), validity)
                && self.call.require_to_spare_owner(self.roles()).is_ok()
                && (validity.expires_at.is_some() || self.member.bound_roles().is_empty()),
            may_remove_end: validity.expires_at.is_some() && self.may_update(self.roles(), endless),
            may_set_attributes: self.may_update(self.roles(), validity)
                && self.grantor().require_to_write_attributes().is_ok(),
            may_suspend: self.suspend().is_ok(),
            may_resume: self.resume().is_ok() && !is_only_account_suspended,
            resume_needs_confirmation: matches!(self.resume(), Err(Denied::NeedsConfirmation(_))),
            may_remove: self.remove().is_ok(),
            ..Default::default()
        };
        for role in self.roles().iter() {
            let after: Roles = self.roles().iter().filter(|it| it.id != role.id).cloned().collect();
            if !after.is_empty() && self.may_update(&after, validity) {
                allowed.roles_to_take.push(role.key.clone());
            }
        }
        for role in assignable.iter().filter(|role| !self.roles().contains(role.id)) {
            let after: Roles = self.roles().iter().chain([role]).cloned().collect();
            let outcome = self.try_update(&after, validity);
            let may_give = matches!(outcome, Ok(_) | Err(Denied::NeedsConfirmation(_)));
            let needs_request = approval_required && self.needs_approval(&after)
                || !may_give && self.rights.reserved.contains(role);
            let is_possible = if needs_request { self.may_propose(role) } else { may_give };
            let added = Roles::from_iter([role.clone()]);
            let list = match self.call.grantor_kind().require_no_confirmation(&added) {
                Err(_) => &mut allowed.roles_to_confirm,
                Ok(()) if needs_request => &mut allowed.roles_to_propose,
                Ok(()) => &mut allowed.roles_to_give,
            };
            list.extend(is_possible.then(|| role.key.clone()));
        }
        allowed
    }

    fn may_update(&self, after: &Roles, validity: Validity) -> bool {
        self.try_update(after, validity).is_ok()
    }

    fn try_update(&self, after: &Roles, validity: Validity) -> Result<Grant, Denied> {
        self.require_no_own_gain(after, validity)?;
        self.update(after, validity, self.member.holding().attributes.clone())
    }

    /// Returns true if `CreateAccessRequest` lets the calling person propose this role for the member.
    fn may_propose(&self, role: &Role) -> bool {
        let role = Roles::from_iter([role.clone()]);
        let until = self.member.holding().validity.expires_at;
        (self.call.is_person() || self.call.manages)
            && !self.is_own()
            && !self.rights.suspended
            && self.member.row().state_at(self.now) == MembershipState::Active
            && self.rights.allow(Permission::MembersUpdate)
            && self.rights.require_to_give(&role, GrantorKind::Person, until).is_ok()
            && !self.member.row().is_service_account
    }

    fn grantor(&self) -> Grantor<'_> {
        self.call.grantor(self.rights, self.member.row().subject_id)
    }

    fn roles(&self) -> &Roles {
        &self.member.holding().roles
    }

    /// Returns true if these roles have a permission that the member's roles lack.
    fn raises(&self, after: &Roles) -> bool {
        !self.rights.given_by_all(after).is_subset_of(self.rights.given_by_all(self.roles()))
    }
}
