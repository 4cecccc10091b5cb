use super::{Invitation, LINK_LIFE, Membership, Model, Roles, State};
use crate::domain::permission::{Permission, Permissions};

impl Model {
    pub(in crate::tests) fn can_invite(
        &self,
        by: usize,
        node: usize,
        person: usize,
        roles: &Roles,
    ) -> bool {
        let held = self.memberships.get(&(person, node));
        self.may(by, node, Permission::InvitationsCreate)
            && self.can_give(by, node, roles, None)
            && !held.is_some_and(|it| roles.is_subset(&it.roles))
            && self.pending(person, node).is_none()
    }

    pub(in crate::tests) fn invite(
        &mut self,
        inviter: usize,
        node: usize,
        person: usize,
        roles: Roles,
        id: String,
    ) {
        let (stands, until) = (State::Pending, self.now + LINK_LIFE);
        let new = Invitation { id, node, person, inviter, roles, stands, until };
        self.invitations.push(new);
    }

    /// The inviter must still be able to offer the roles, for as long as the membership would last. A
    /// suspended member cannot accept.
    pub(in crate::tests) fn can_accept(&self, by: usize, index: usize) -> bool {
        let it = &self.invitations[index];
        let member = self.memberships.get(&(it.person, it.node));
        let until = member.and_then(|member| member.until);
        let offered = self.may(it.inviter, it.node, Permission::InvitationsCreate)
            && self.can_give(it.inviter, it.node, &it.roles, until)
            && !member.is_some_and(|member| member.suspended);
        by == it.person
            && (it.stands == State::Accepted || (it.stands == State::Pending && offered))
    }

    /// A member gets the roles in addition to their own. A second acceptance changes nothing.
    pub(in crate::tests) fn accept(&mut self, index: usize) {
        let Invitation { node, person, roles, stands, .. } = self.invitations[index].clone();
        if stands == State::Accepted {
            return;
        }
        let new = Membership {
            roles: Roles::new(),
            suspended: false,
            lacks_consent: false,
            from: None,
            until: None,
        };
        if !self.memberships.contains_key(&(person, node)) {
            self.add(person, node, new);
        }
        let member = self.memberships.get_mut(&(person, node)).unwrap();
        member.roles.extend(roles);
        member.lacks_consent = false;
        self.invitations[index].stands = State::Accepted;
        self.settle(person, node);
    }

    pub(in crate::tests) fn can_decline(&self, by: usize, index: usize) -> bool {
        let it = &self.invitations[index];
        by == it.person && [State::Pending, State::Declined].contains(&it.stands)
    }

    /// For their own invitation, an inviter needs only the permission to invite.
    fn may_handle(&self, by: usize, index: usize, permission: Permission) -> bool {
        let it = &self.invitations[index];
        let may = |permission| self.may(by, it.node, permission);
        (by == it.inviter && may(Permission::InvitationsCreate))
            || (may(Permission::InvitationsRead) && may(permission))
    }

    pub(in crate::tests) fn can_revoke(&self, by: usize, index: usize) -> bool {
        let it = &self.invitations[index];
        self.may_handle(by, index, Permission::InvitationsRevoke)
            && [State::Pending, State::Expired, State::Revoked].contains(&it.stands)
    }

    /// All offered roles must still exist, and there must be no other pending invitation.
    pub(in crate::tests) fn can_reissue(&self, by: usize, index: usize) -> bool {
        let it = &self.invitations[index];
        let given: Roles = self.given_at(it.node).into_iter().collect();
        self.may_handle(by, index, Permission::InvitationsReissue)
            && it.roles.is_subset(&given)
            && self.can_give(by, it.node, &it.roles, None)
            && (it.stands == State::Pending
                || (it.stands == State::Expired && self.pending(it.person, it.node).is_none()))
    }

    /// The person who reissues becomes the inviter.
    pub(in crate::tests) fn reissue(&mut self, by: usize, index: usize) {
        let until = self.now + LINK_LIFE;
        let it = &mut self.invitations[index];
        (it.inviter, it.stands, it.until) = (by, State::Pending, until);
    }

    /// Revokes a person's pending invitations at an organisation and below, after they were removed or
    /// suspended.
    pub(in crate::tests) fn revoke_pending(&mut self, person: usize, node: usize) {
        let below = self.at_and_below(node);
        for it in &mut self.invitations {
            let concerns = it.person == person && below.contains(&it.node);
            if concerns && it.stands == State::Pending {
                it.stands = State::Revoked;
            }
        }
    }

    /// Revokes the invitations that would give a member back the permissions or the time that a change has taken.
    pub(in crate::tests) fn revoke_lost(
        &mut self,
        person: usize,
        node: usize,
        before: &Membership,
    ) {
        let after = &self.memberships[&(person, node)];
        let lost = self.all_of(&before.roles).without(self.all_of(&after.roles));
        let ends_earlier = after.until.is_some_and(|end| before.until.is_none_or(|old| end < old));
        let below = self.at_and_below(node);
        for index in 0..self.invitations.len() {
            let offer = &self.invitations[index];
            let returns_permission = below.contains(&offer.node)
                && [State::Pending, State::Expired].contains(&offer.stands)
                && self.all_of(&offer.roles).intersection(lost) != Permissions::NONE;
            let returns_time = ends_earlier && offer.node == node && offer.stands == State::Pending;
            if offer.person == person && (returns_permission || returns_time) {
                self.invitations[index].stands = State::Revoked;
            }
        }
    }

    /// Settles a member's invitations that offer no further roles.
    pub(in crate::tests) fn settle(&mut self, person: usize, node: usize) {
        let Some(member) = self.memberships.get(&(person, node)) else { return };
        for it in self.invitations.iter_mut().filter(|it| (it.person, it.node) == (person, node)) {
            let is_covered = !member.suspended
                && !member.lacks_consent
                && member.from.is_none_or(|start| start <= self.now)
                && member.until.is_none_or(|end| end >= it.until)
                && it.roles.is_subset(&member.roles);
            match it.stands {
                State::Pending if is_covered => it.stands = State::Accepted,
                State::Expired if is_covered => it.stands = State::Revoked,
                _ => {}
            }
        }
    }

    /// Returns a person's pending invitation to an organisation. There is at most one.
    pub(in crate::tests) fn pending(&self, person: usize, node: usize) -> Option<&Invitation> {
        let mut all = self.invitations.iter().filter(|it| it.stands == State::Pending);
        all.find(|it| (it.person, it.node) == (person, node))
    }
}
