//! A removal from all is about a person and a subtree. A closed organisation loses rights, and gains none.

use kernel::Uuid;

use super::{
    World,
    invariants::{Outcome, is_gain, require},
    snapshot::{Held, Snapshot},
    steps::{Kind, Step},
};
use crate::{
    domain::{permission::Permissions, role::BuiltIn},
    entity::invitation::State,
};

/// Nobody gains a permission or a membership in an organisation that stays archived.
pub(super) fn a_closed_organisation_gained_nothing(before: &Snapshot, after: &Snapshot) -> Outcome {
    let is_archived =
        |at: &Uuid| [before, after].iter().all(|now| now.organisations[at].archived_by.is_some());
    let permissions = |now: &Snapshot, held: &Held| {
        let each = held.roles.iter().map(|id| now.roles[id].role().permissions);
        each.fold(Permissions::NONE, Permissions::union)
    };
    for (key, held) in after.memberships.iter().filter(|((_, at), _)| is_archived(at)) {
        let earlier = before.memberships.get(key);
        let has_no_more = before.roles != after.roles
            || earlier.is_some_and(|earlier| {
                let mut kept = held.roles.intersection(&earlier.roles);
                permissions(after, held).is_subset_of(permissions(before, earlier))
                    && !kept.any(|role| is_gain(*role, Some(earlier), held))
            });
        require(has_no_more, || "an archived organisation has granted a right".to_owned())?;
    }
    Ok(())
}

impl World {
    /// (n) After an owner's removal from all, the person has no invitation in the subtree, and only memberships of groups.
    /// If groups give all their memberships, the removal is refused everywhere, and changes nothing.
    pub(super) fn nothing_is_left(
        &self,
        step: &Step,
        before: &Snapshot,
        after: &Snapshot,
    ) -> Outcome {
        let is_by_owner = before
            .active_at(step.actor, step.at)
            .any(|held| held.roles.contains(&BuiltIn::Owner.id()));
        if step.kind != Kind::RemoveFromAll || !is_by_owner || step.actor == step.subject {
            return Ok(());
        }
        let is_meant =
            |subject: Uuid, at: Uuid| subject == step.subject && after.path(at).contains(&step.at);
        let count_in = |now: &Snapshot| {
            now.memberships.keys().filter(|(subject, at)| is_meant(*subject, *at)).count()
        };
        let due = self.directory.due(after);
        let mut memberships =
            after.memberships.keys().filter(|(subject, at)| is_meant(*subject, *at));
        require(memberships.all(|key| due.contains_key(key)), || {
            "a membership has outlived a removal from all".to_owned()
        })?;
        if count_in(after) > 0 && count_in(after) == count_in(before) {
            return require(before.offers() == after.offers(), || {
                "a removal that was refused everywhere has changed an offer".to_owned()
            });
        }
        let mut invitations =
            after.invitations.iter().filter(|offer| offer.state_at(after.now) == State::Pending);
        require(!invitations.any(|offer| is_meant(offer.invitee_id, offer.organisation_id)), || {
            "an invitation has outlived a removal from all".to_owned()
        })
    }

    /// After an organisation was archived, plans that one of its members is removed from the whole root.
    pub(super) fn plan_after_closing(&mut self, before: &Snapshot, after: &Snapshot) {
        let is_closed = |now: &Snapshot, at: &Uuid| now.organisations[at].archived_by.is_some();
        let members = after
            .memberships
            .keys()
            .filter(|(_, at)| is_closed(after, at) && !is_closed(before, at));
        let member = members
            .min_by_key(|(subject, at)| (&self.accounts[subject].0, &self.organisations[at]));
        if let Some((subject, at)) = member {
            let root = after.organisations[at].root_id;
            self.tries.push_back((Kind::RemoveFromAll, (Uuid::nil(), *subject, root)));
        }
    }

    /// After a person has lost their last membership in a root, plans that they are invited, and removed from all.
    pub(super) fn plan_after_leaving(&mut self, step: &Step, before: &Snapshot, after: &Snapshot) {
        let root = after.organisations[&step.at].root_id;
        let is_theirs = |(subject, at): &&(Uuid, Uuid)| {
            *subject == step.subject && after.organisations[at].root_id == root
        };
        if let Some(&(subject, at)) = before.memberships.keys().find(is_theirs)
            && !after.memberships.keys().any(|key| is_theirs(&key))
        {
            let invite = (Kind::Invite, (Uuid::nil(), subject, at));
            self.tries.extend([invite, (Kind::RemoveFromAll, (Uuid::nil(), subject, root))]);
        }
    }
}
