use super::{Hours, Membership, Model, Role, State};
use crate::domain::{permission::Permission, role::BuiltIn};

impl Membership {
    /// Returns true if the membership gives rights at a given time.
    pub(super) fn is_active(&self, now: Hours) -> bool {
        !self.suspended
            && self.from.is_none_or(|from| from <= now)
            && self.until.is_none_or(|until| until > now)
    }

    fn is_permanent_owner(&self, now: Hours) -> bool {
        let owner = Role::BuiltIn(BuiltIn::Owner);
        self.is_active(now) && self.until.is_none() && self.roles.contains(&owner)
    }
}

impl Model {
    pub(super) fn has_permanent_owner(&self, node: usize) -> bool {
        let mut here = self.memberships.iter().filter(|((_, at), _)| *at == node);
        here.any(|(_, it)| it.is_permanent_owner(self.now))
    }

    /// Returns true if a root would have no permanent owner after this change to a membership.
    fn orphans(&self, person: usize, node: usize, after: Option<Membership>) -> bool {
        let mut then = self.clone();
        then.memberships.remove(&(person, node));
        then.memberships.extend(after.map(|after| ((person, node), after)));
        self.nodes[node].parent.is_none() && !then.has_permanent_owner(node)
    }

    pub(in crate::tests) fn can_add(
        &self,
        by: usize,
        node: usize,
        person: usize,
        new: &Membership,
    ) -> bool {
        let root = self.root_of(node);
        let mut places = self.memberships.keys();
        by != person
            && self.may(by, node, Permission::MembersCreate)
            && self.can_give(by, node, &new.roles, new.until)
            && places.any(|(member, at)| *member == person && self.root_of(*at) == root)
            && !self.memberships.contains_key(&(person, node))
    }

    pub(in crate::tests) fn add(&mut self, person: usize, node: usize, new: Membership) {
        self.memberships.insert((person, node), new);
        for it in &mut self.invitations {
            if (it.person, it.node, it.stands) == (person, node, State::Expired) {
                it.stands = State::Revoked;
            }
        }
        self.settle(person, node);
    }

    /// Nobody can add permissions to their own membership or prolong it.
    pub(in crate::tests) fn can_change(
        &self,
        by: usize,
        (person, node): (usize, usize),
        after: &Membership,
    ) -> bool {
        let had = &self.memberships[&(person, node)];
        let raises = !self.all_of(&after.roles).is_subset_of(self.all_of(&had.roles));
        let waits = had.from.filter(|from| *from > self.now);
        let earlier = waits.is_some_and(|from| after.from.is_none_or(|new| new < from));
        let longer = had.until.is_some_and(|until| after.until.is_none_or(|new| new > until));
        let given = match earlier || longer {
            true => after.roles.clone(),
            false => after.roles.difference(&had.roles).copied().collect(),
        };
        self.may(by, node, Permission::MembersUpdate)
            && self.covers(by, node, &had.roles)
            && self.can_give(by, node, &given, after.until)
            && (by != person || !(raises || earlier || longer))
            && !self.orphans(person, node, Some(after.clone()))
    }

    /// To resume a member is to grant their roles again, so nobody can resume themselves.
    pub(in crate::tests) fn can_suspend(
        &self,
        by: usize,
        (person, node): (usize, usize),
        suspended: bool,
    ) -> bool {
        let had = &self.memberships[&(person, node)];
        let after = Membership { suspended, ..had.clone() };
        let resumes_oneself = by == person && had.suspended && !suspended;
        self.may(by, node, Permission::MembersSuspend)
            && self.covers(by, node, &had.roles)
            && (suspended || self.can_give(by, node, &had.roles, had.until))
            && !resumes_oneself
            && !self.orphans(person, node, Some(after))
    }

    /// Leaving needs no permission.
    pub(in crate::tests) fn can_remove(&self, by: usize, (person, node): (usize, usize)) -> bool {
        let had = &self.memberships[&(person, node)];
        let may =
            self.may(by, node, Permission::MembersRemove) && self.covers(by, node, &had.roles);
        (by == person || may) && !self.orphans(person, node, None)
    }
}
