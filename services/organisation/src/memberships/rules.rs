//! Decides what a caller may do with a membership.

use api::organisation::v1::{AllowedMembershipChanges, MembershipState};
use kernel::Time;

use crate::{
    call::Call,
    domain::{
        permission::Permission,
        rights::{Denied, Grant, Rights},
        role::{Role, Roles},
        span::Span,
    },
    entity::membership::{Model, State},
};

/// A caller with their rights at an organisation, and a membership there with its roles.
pub(super) struct Rules<'a> {
    pub call: &'a Call,
    pub rights: &'a Rights,
    pub member: &'a Model,
    pub roles: &'a Roles,
    pub now: Time,
}

impl Rules<'_> {
    /// Checks the grant ceiling for a change of the roles and the time. Returns the roles that it gives.
    ///
    /// The caller needs every permission of the roles, before and after.
    pub fn grant(&self, after: &Roles, span: Span) -> Result<Grant, Denied> {
        self.rights.require(Permission::MembersUpdate)?;
        self.rights.require_to_hold(self.roles)?;
        // A longer membership gives all its roles for the additional time.
        let is_longer = self.prolongs(span);
        let given = after.iter().filter(|role| is_longer || !self.roles.contains(role.id));
        self.rights.grant(given.cloned().collect(), self.call.giver(), span.expires_at)
    }

    /// Refuses a change that adds permissions or time to the caller's own membership.
    pub fn require_no_own_gain(&self, after: &Roles, span: Span) -> Result<(), Denied> {
        if self.is_own() && (self.prolongs(span) || self.raises(after)) {
            return Err(Denied::AboveCeiling(after.to_string()));
        }
        Ok(())
    }

    /// Returns true if these roles need an approval, in an organisation that requires approvals.
    pub fn needs_approval(&self, after: &Roles) -> bool {
        self.raises(after) && !self.member.is_service_account
    }

    /// Checks that the caller may suspend the member.
    pub fn suspend(&self) -> Result<(), Denied> {
        self.rights.require(Permission::MembersSuspend)?;
        self.rights.require_to_hold(self.roles)
    }

    /// Checks that the caller may resume the member. That is like giving the roles again.
    pub fn resume(&self) -> Result<(), Denied> {
        self.rights.require(Permission::MembersSuspend)?;
        self.rights.grant(self.roles.clone(), self.call.giver(), self.member.expires_at)?;
        if self.is_own() && self.member.state == State::Suspended {
            return Err(Denied::AboveCeiling(self.roles.to_string()));
        }
        Ok(())
    }

    /// Checks that the caller may remove the member. Members can always leave.
    pub fn remove(&self) -> Result<(), Denied> {
        if self.call.is_about_caller(self.member.subject_id) {
            return Ok(());
        }
        self.rights.require(Permission::MembersRemove)?;
        self.rights.require_to_hold(self.roles)
    }

    /// Returns all changes that the caller may make. `assignable` are the roles of the organisation.
    pub fn allowed_changes(
        &self,
        assignable: &[Role],
        approval_required: bool,
    ) -> AllowedMembershipChanges {
        let span = Span { valid_from: self.member.valid_from, expires_at: self.member.expires_at };
        let endless = Span { expires_at: None, ..span };
        let mut allowed = AllowedMembershipChanges {
            may_set_end: self.may_update(self.roles, span),
            may_remove_end: span.expires_at.is_some() && self.may_update(self.roles, endless),
            may_suspend: self.suspend().is_ok(),
            may_resume: self.resume().is_ok(),
            may_remove: self.remove().is_ok(),
            ..Default::default()
        };
        for role in self.roles.iter() {
            let after: Roles = self.roles.iter().filter(|it| it.id != role.id).cloned().collect();
            if !after.is_empty() && self.may_update(&after, span) {
                allowed.roles_to_take.push(role.key.clone());
            }
        }
        for role in assignable.iter().filter(|role| !self.roles.contains(role.id)) {
            let after: Roles = self.roles.iter().chain([role]).cloned().collect();
            if approval_required && self.needs_approval(&after) {
                allowed.roles_to_propose.extend(self.may_propose(role).then(|| role.key.clone()));
            } else if self.may_update(&after, span) {
                allowed.roles_to_give.push(role.key.clone());
            }
        }
        allowed
    }

    fn may_update(&self, after: &Roles, span: Span) -> bool {
        self.grant(after, span).is_ok() && self.require_no_own_gain(after, span).is_ok()
    }

    /// Returns true if `CreateAccessRequest` lets the caller propose this role for the member.
    fn may_propose(&self, role: &Role) -> bool {
        let role = Roles::from_iter([role.clone()]);
        self.call.is_person()
            && self.call.acts_only_in.is_none()
            && !self.is_own()
            && self.member.state_at(self.now) == MembershipState::Active
            && self.rights.allow(Permission::MembersUpdate)
            && self.rights.grant(role, self.call.giver(), self.member.expires_at).is_ok()
    }

    fn is_own(&self) -> bool {
        self.member.subject_id == self.call.subject
    }

    /// Returns true if these roles have a permission that the member's roles lack.
    fn raises(&self, after: &Roles) -> bool {
        !self.rights.given_by_all(after).is_subset_of(self.rights.given_by_all(self.roles))
    }

    /// Returns true if the membership would begin earlier or end later than before.
    fn prolongs(&self, span: Span) -> bool {
        let start = self.member.valid_from.filter(|from| *from > self.now);
        let is_earlier = start.is_some_and(|from| span.valid_from.is_none_or(|new| new < from));
        let end = self.member.expires_at;
        is_earlier || end.is_some_and(|until| span.expires_at.is_none_or(|new| new > until))
    }
}
