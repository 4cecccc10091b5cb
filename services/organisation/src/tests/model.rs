//! A model of the rules in their simplest form, which the service is compared with.
//!
//! Functions that begin with `can_` say if a person can do something. A function whose name is only a verb
//! makes the change in the model.

mod invitations;
mod memberships;
mod organisations;
mod roles;

use std::collections::{BTreeMap, BTreeSet};

use crate::domain::{
    permission::{Permission, Permissions},
    role::BuiltIn,
};

/// The platform owner. People are numbers, and this is the first.
pub(super) const OWNER: usize = 0;
pub(super) const PEOPLE: usize = 5;
/// The provisioning account, which is the one exception: it has the owner's rights without any membership, and gives
/// roles that are not invitable. Its invitations never give `approver`.
pub(super) const PROVISIONING: usize = PEOPLE;
pub(super) const MAX_DEPTH: usize = 4;
/// How long an invitation can be accepted.
const LINK_LIFE: Hours = 48;

/// Hours since the beginning of the life.
pub(super) type Hours = i64;

pub(super) type Roles = BTreeSet<Role>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Role {
    BuiltIn(BuiltIn),
    /// A custom role by its number. Numbers are never reused.
    Custom(usize),
}

#[derive(Clone, Debug, Default)]
pub(super) struct Model {
    pub now: Hours,
    pub nodes: Vec<Node>,
    /// The existing custom roles by number.
    pub custom: BTreeMap<usize, Custom>,
    /// The memberships by person and organisation.
    pub memberships: BTreeMap<(usize, usize), Membership>,
    pub invitations: Vec<Invitation>,
}

#[derive(Clone, Debug)]
pub(super) struct Node {
    pub id: String,
    pub parent: Option<usize>,
    pub archived_by: Option<usize>,
}

#[derive(Clone, Debug)]
pub(super) struct Custom {
    pub id: String,
    pub root: usize,
    pub permissions: Permissions,
}

#[derive(Clone, Debug)]
pub(super) struct Membership {
    pub roles: Roles,
    pub suspended: bool,
    /// Read from the service after an addition: the model does not predict it.
    pub lacks_consent: bool,
    pub from: Option<Hours>,
    pub until: Option<Hours>,
}

#[derive(Clone, Debug)]
pub(super) struct Invitation {
    pub id: String,
    pub node: usize,
    pub person: usize,
    pub inviter: usize,
    pub roles: Roles,
    pub stands: State,
    pub until: Hours,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Pending,
    Accepted,
    Declined,
    Revoked,
    Expired,
}

impl Role {
    pub(super) fn key(self) -> String {
        match self {
            Self::BuiltIn(role) => role.key().to_owned(),
            Self::Custom(number) => format!("custom-{number}"),
        }
    }
}

impl Model {
    /// Returns a person's permissions at an organisation, from their roles there and above.
    ///
    /// At an archived organisation, people who could restore it can still read it. Nobody else has
    /// permissions there.
    pub(super) fn rights(&self, person: usize, node: usize) -> Permissions {
        let held = self.held(person, node);
        if self.nodes[node].archived_by.is_none() {
            return held;
        }
        if !held.contains(Permission::OrganisationsArchive) {
            return Permissions::NONE;
        }
        held.intersection(Permissions::of(&[
            Permission::OrganisationsRead,
            Permission::OrganisationsArchive,
            Permission::MembersRead,
            Permission::InvitationsRead,
            Permission::RequestsRead,
            Permission::DeliveriesRead,
            Permission::TemplatesRead,
            Permission::AuditRead,
        ]))
    }

    fn held(&self, person: usize, node: usize) -> Permissions {
        self.held_until(person, node, Some(self.now))
    }

    /// Returns the permissions that a person has now and keeps at least until a time. `None` means without an
    /// end.
    fn held_until(&self, person: usize, node: usize, until: Option<Hours>) -> Permissions {
        if person == OWNER || person == PROVISIONING {
            return Permissions::all();
        }
        let lasts = |end: Option<Hours>| end.is_none_or(|end| until.is_some_and(|it| it <= end));
        let at = |node| {
            let member = self.memberships.get(&(person, node));
            member.filter(|it| it.is_active(self.now) && lasts(it.until))
        };
        let above = self.chain(node).into_iter().filter_map(at);
        above.fold(Permissions::NONE, |all, it| all.union(self.all_of(&it.roles)))
    }

    /// Returns true if a person sees the organisation and has the permission there.
    pub(super) fn may(&self, person: usize, node: usize, it: Permission) -> bool {
        let rights = self.rights(person, node);
        rights.contains(Permission::OrganisationsRead) && rights.contains(it)
    }

    /// Checks the grant ceiling for changing and removing roles: the person needs all permissions of
    /// the roles.
    fn covers(&self, person: usize, node: usize, roles: &Roles) -> bool {
        self.all_of(roles).is_subset_of(self.rights(person, node))
    }

    /// Checks the grant ceiling for giving roles: the person also needs the permissions for as long.
    fn can_give(&self, person: usize, node: usize, roles: &Roles, until: Option<Hours>) -> bool {
        self.covers(person, node, roles)
            && !(person == PROVISIONING && roles.contains(&Role::BuiltIn(BuiltIn::Approver)))
            && self.all_of(roles).is_subset_of(self.held_until(person, node, until))
    }

    /// Returns the next time at which a membership begins or ends, or an invitation expires.
    pub(super) fn next_moment(&self) -> Option<Hours> {
        let members = self.memberships.values().flat_map(|it| [it.from, it.until]).flatten();
        let offers = self.invitations.iter().map(|it| it.until);
        members.chain(offers).filter(|at| *at > self.now).min()
    }

    /// Lets time pass: memberships begin and end, and invitations expire.
    pub(super) fn pass(&mut self, hours: Hours) {
        self.now += hours;
        let now = self.now;
        self.memberships.retain(|_, it| it.until.is_none_or(|until| until > now));
        for it in self.invitations.iter_mut().filter(|it| it.stands == State::Pending) {
            if it.until <= now {
                it.stands = State::Expired;
            }
        }
        for ((person, node), member) in self.memberships.clone() {
            if member.from.is_some_and(|from| now - hours < from && from <= now) {
                self.settle(person, node);
            }
        }
    }
}
