//! The rules about the roles that groups give. They hold when the reconciler has worked through its queue.

use std::collections::BTreeSet;

use api::organisation::v1::MappingImpact;
use kernel::Uuid;

use super::{
    World,
    invariants::{Outcome, require},
    snapshot::{Held, Snapshot},
    steps::{Kind, Step},
};

impl World {
    /// (d) Everybody holds the roles that their groups give, and no other role is marked as given by a group.
    pub(super) fn all_have_what_is_due(&self, now: &Snapshot) -> Outcome {
        let due = self.directory.due(now);
        for (key, roles) in &due {
            let has_all = now.memberships.get(key).is_some_and(|it| roles.is_subset(&it.roles));
            require(has_all || now.is_closed(key.1), || {
                format!("{} lacks a role of a group", self.member(key))
            })?;
        }
        for (key, held) in &now.memberships {
            let is_due = |role: &Uuid| due.get(key).is_some_and(|it| it.contains(role));
            require(held.from_groups.iter().all(is_due), || {
                format!("{} has a role from a group that does not give it", self.member(key))
            })?;
        }
        Ok(())
    }

    /// (e) A directory and its mappings change only the roles that they give, for the people whom it has provisioned.
    /// Only the operator changes mappings, and learns the effect beforehand.
    pub(super) fn the_directory_changed_only_its_own(
        &self,
        step: &Step,
        before: &Snapshot,
        after: &Snapshot,
    ) -> Outcome {
        require(!step.is_by_tenant(), || "a tenant has changed a mapping".to_owned())?;
        for key in before.memberships.keys().chain(after.memberships.keys()) {
            let earlier = before.memberships.get(key);
            let held = after.memberships.get(key);
            let is_about_them = step.kind.is_of_mapping() || key.0 == step.subject;
            let may_change = is_about_them && self.directory.people.contains_key(&key.0);
            let keeps_direct = match (earlier, held) {
                (Some(earlier), Some(held)) => {
                    let rest = |it: &Held| (it.id, it.direct(), it.valid_from, it.expires_at);
                    rest(earlier) == rest(held)
                }
                // Access to applications ends with the membership, and may return with it.
                (Some(earlier), None) => {
                    earlier.direct().iter().all(|id| before.roles[id].is_application_role)
                }
                (None, held) => {
                    let lapse = self.directory.lapses.get(key);
                    let may_return = |id: &Uuid| lapse.is_some_and(|it| it.1.contains(id));
                    held.is_some_and(|it| it.direct().iter().all(may_return))
                }
            };
            require(earlier == held || may_change && keeps_direct, || {
                format!("{} has changed from {earlier:?} to {held:?}", self.member(key))
            })?;
        }
        let gains_while_closed = after.memberships.iter().any(|(key, held)| {
            after.is_closed(key.1)
                && before.memberships.get(key).is_none_or(|it| !held.roles.is_subset(&it.roles))
        });
        require(!gains_while_closed, || {
            "a group has given a role in a closed organisation".to_owned()
        })?;
        let happened =
            MappingImpact { gaining: ahead(after, before), losing: ahead(before, after) };
        let foretold = &self.directory.impacts;
        require(!step.kind.is_of_mapping() || foretold.iter().all(|it| *it == happened), || {
            format!("{foretold:?} was foretold, but {happened:?} has happened")
        })
    }

    /// (f) No tenant ends a membership in which a group gives a role. Nor does such a role become direct.
    /// Only an invitation's end applies to it, and only if it has no direct role.
    pub(super) fn no_group_was_overruled(
        &self,
        step: &Step,
        before: &Snapshot,
        after: &Snapshot,
    ) -> Outcome {
        for (key, earlier) in before.memberships.iter().filter(|it| !it.1.from_groups.is_empty()) {
            let may_get_end = matches!(step.kind, Kind::Accept | Kind::Approve)
                && earlier.direct().iter().all(|id| before.roles[id].is_application_role);
            let stays = after.memberships.get(key).is_some_and(|held| {
                held.id == earlier.id
                    && (held.expires_at.is_none() || earlier.expires_at.is_some() || may_get_end)
                    // A direct role that is replaced by one from a group stays direct.
                    && (earlier.from_groups.is_disjoint(&held.direct()) || step.kind == Kind::ReplaceRole)
            });
            let root = |it: &Snapshot| it.organisations[&key.1].root_id;
            require(stays || root(before) != root(after), || {
                format!("{} no longer follows the groups", self.member(key))
            })?;
        }
        Ok(())
    }

    /// (g) A membership that a group changes or brings back is suspended if it was before, and only then.
    pub(super) fn no_group_changed_a_suspension(
        &self,
        step: &Step,
        before: &Snapshot,
        after: &Snapshot,
    ) -> Outcome {
        if !step.kind.is_of_directory()
            && !matches!(step.kind, Kind::Remove | Kind::RemoveFromAll | Kind::PassTime)
        {
            return Ok(());
        }
        for (key, held) in &after.memberships {
            let lapsed = self.directory.lapses.get(key).is_some_and(|it| it.0);
            let was_suspended = before.memberships.get(key).map_or(lapsed, |it| it.is_suspended);
            require(held.is_suspended == was_suspended, || {
                format!("the suspension of {} has changed", self.member(key))
            })?;
        }
        Ok(())
    }

    /// Notes what may return of the memberships of provisioned people that a step has ended.
    pub(super) fn note_lapses(&mut self, step: &Step, before: &Snapshot, after: &Snapshot) {
        let keeps_access = step.kind.is_of_directory() && step.kind != Kind::Deactivate;
        for (key, earlier) in &before.memberships {
            if !after.memberships.contains_key(key) && self.directory.people.contains_key(&key.0) {
                let roles = if keeps_access { earlier.direct() } else { BTreeSet::new() };
                self.directory.lapses.insert(*key, (earlier.is_suspended, roles));
            }
        }
    }

    fn member(&self, (subject, at): &(Uuid, Uuid)) -> String {
        format!("{} at {}", self.accounts[subject].0, self.organisations[at])
    }
}

/// Counts the people who have a role in one snapshot that they lack in the other.
fn ahead(one: &Snapshot, other: &Snapshot) -> i32 {
    let with_more = one.memberships.iter().filter(|(key, held)| {
        other.memberships.get(*key).is_none_or(|it| !held.roles.is_subset(&it.roles))
    });
    BTreeSet::from_iter(with_more.map(|(key, _)| key.0)).len() as i32
}
