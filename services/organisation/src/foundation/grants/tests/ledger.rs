//! A right that was taken away returns only through a later decision by somebody entitled.
//!
//! The ledger does not know where rights wait. It dates each loss and each offer, and compares the dates at each gain.

use std::collections::{BTreeMap, BTreeSet};

use kernel::Uuid;

use super::{
    World,
    invariants::{Outcome, require},
    snapshot::Snapshot,
    steps::{Kind, Step, Target},
};
use crate::{
    domain::permission::Permissions,
    entity::{access_request, invitation::State},
};

/// All times are numbers of successful steps.
#[derive(Default)]
pub(super) struct Ledger {
    time: usize,
    losses: Vec<Loss>,
    /// The time at which somebody last chose what an invitation or a request offers.
    offered_at: BTreeMap<Uuid, usize>,
    /// The time at which each membership last ended. What returns with it is no newer.
    ended_at: BTreeMap<(Uuid, Uuid), usize>,
    /// The time at which a role last got another meaning, in all offers at once.
    redefined_at: usize,
}

struct Loss {
    time: usize,
    subject: Uuid,
    places: BTreeSet<Uuid>,
    /// The root in all of which the loss counts for an undo.
    root: Option<Uuid>,
    permissions: Permissions,
    application_roles: BTreeSet<Uuid>,
    /// True for a removal or a suspension.
    is_whole: bool,
}

impl Ledger {
    /// (i) No gain rests on a decision that is older than a loss of the same right.
    pub(super) fn nothing_returned(
        &self,
        step: &Step,
        before: &Snapshot,
        after: &Snapshot,
    ) -> Outcome {
        for (key @ (subject, at), held) in &after.memberships {
            let earlier = before.memberships.get(key);
            let decided_at = match step.kind {
                Kind::Accept | Kind::Approve => self.offered_at.get(&step.id),
                Kind::Add => None,
                _ => self.ended_at.get(key).filter(|_| earlier.is_none()),
            };
            let Some(decided_at) = decided_at else { continue };
            let later = self.losses.iter().filter(|loss| {
                // An undo is a decision about removals.
                let is_undone = loss.is_whole && step.kind == Kind::Restore;
                let is_undo_in_root = step.kind == Kind::Restore
                    && loss.root == Some(after.organisations[at].root_id);
                loss.time > self.redefined_at.max(*decided_at)
                    && loss.subject == *subject
                    && (loss.places.contains(at) || is_undo_in_root)
                    && !is_undone
            });
            let gained =
                &held.direct() - &earlier.map(|held| held.roles.clone()).unwrap_or_default();
            for loss in later {
                let is_clean = loss.application_roles.is_disjoint(&gained)
                    && loss.permissions.intersection(permissions(after, &gained)).bits() == 0;
                require(is_clean, || format!("a right that step {} took has returned", loss.time))?;
            }
        }
        Ok(())
    }

    /// Notes a successful step. Returns true if it has taken something from its subject.
    pub(super) fn note(&mut self, step: &Step, before: &Snapshot, after: &Snapshot) -> bool {
        self.time += 1;
        let edits =
            matches!(step.kind, Kind::Reissue | Kind::Edit | Kind::TakeOver | Kind::GrantAccess);
        for offer in &after.invitations {
            let earlier = before.invitations.iter().find(|earlier| earlier.id == offer.id);
            if earlier.is_none_or(|earlier| edits && earlier != offer) {
                self.offered_at.insert(offer.id, self.time);
            }
        }
        for request in &after.requests {
            let time = request.invitation_id.map_or(self.time, |id| self.offered_at[&id]);
            self.offered_at.entry(request.id).or_insert(time);
        }
        for key in before.memberships.keys().filter(|key| !after.memberships.contains_key(key)) {
            self.ended_at.insert(*key, self.time);
        }
        let known = self.losses.len();
        match step.kind {
            Kind::ChangeRole | Kind::ReplaceRole => self.redefined_at = self.time,
            Kind::SetRoles | Kind::GrantAccess | Kind::Suspend | Kind::Remove | Kind::Review => {
                self.note_loss(step, before, after);
            }
            Kind::RemoveFromAll => {
                let below =
                    before.organisations.keys().filter(|id| before.path(**id).contains(&step.at));
                below.for_each(|&at| self.note_loss(&Step { at, ..*step }, before, after));
            }
            Kind::WithdrawAccess => {
                self.note_loss(step, before, after);
                self.note_withdrawal(step, before);
            }
            _ => {}
        }
        self.losses.len() > known
    }

    /// Notes what a member had before a step, and lacks after it. It counts at the organisation and below it.
    fn note_loss(&mut self, step: &Step, before: &Snapshot, after: &Snapshot) {
        let key = (step.subject, step.at);
        let Some(earlier) = before.memberships.get(&key) else { return };
        let held =
            after.memberships.get(&key).filter(|held| !held.is_suspended || earlier.is_suspended);
        let kept = held.map(|held| held.roles.clone()).unwrap_or_default();
        let kept_roles = Vec::from_iter(kept.iter().map(|id| &after.roles[id]));
        let is_chief_of =
            |id| kept_roles.iter().any(|role| role.owner_id == id && role.key == "chief");
        let mut application_roles = &earlier.roles - &kept;
        application_roles.retain(|id| {
            before.roles[id].is_application_role && !is_chief_of(before.roles[id].owner_id)
        });
        let permissions = permissions(before, &earlier.roles).without(permissions(after, &kept));
        if permissions.bits() != 0 || !application_roles.is_empty() {
            let places = before.organisations.keys().copied();
            self.losses.push(Loss {
                time: self.time,
                subject: step.subject,
                places: places.filter(|id| before.path(*id).contains(&step.at)).collect(),
                root: Some(before.organisations[&step.at].root_id),
                permissions,
                application_roles,
                is_whole: held.is_none(),
            });
        }
    }

    /// A withdrawal says that the person gets no role in the application there, whatever they had.
    fn note_withdrawal(&mut self, step: &Step, now: &Snapshot) {
        let application = step.application(now).unwrap_or(&now.applications[0]).id;
        let roles = now.roles.values().filter(|role| role.owner_id == application);
        self.losses.push(Loss {
            time: self.time,
            subject: step.subject,
            places: BTreeSet::from([step.at]),
            root: None,
            permissions: Permissions::NONE,
            application_roles: roles.map(|role| role.id).collect(),
            is_whole: false,
        });
    }
}

fn permissions(now: &Snapshot, roles: &BTreeSet<Uuid>) -> Permissions {
    let each = roles.iter().map(|id| now.roles[id].role().permissions);
    each.fold(Permissions::NONE, Permissions::union)
}

impl World {
    /// After a loss, plans a try at all that waited for its subject or rested on their rights.
    pub(super) fn plan_tries(&mut self, subject: Uuid, before: &Snapshot) {
        let mut plan = |kind, target: Target| self.tries.push_back((kind, target));
        for offer in &before.invitations {
            let target = (offer.id, offer.invitee_id, offer.organisation_id);
            let kinds: &[_] = match offer.state_at(before.now) {
                State::Pending if offer.invitee_id == subject => &[Kind::Accept],
                State::Expired if offer.invitee_id == subject => &[Kind::Renew, Kind::Accept],
                State::Pending if offer.inviter_id == subject => {
                    &[Kind::Edit, Kind::Edit, Kind::TakeOver]
                }
                _ => &[],
            };
            kinds.iter().for_each(|kind| plan(*kind, target));
        }
        for request in before.requests.iter().filter(|request| request.requester_id == subject) {
            if request.state_at(before.now) == access_request::State::Pending {
                plan(Kind::Approve, (request.id, subject, request.organisation_id));
            }
        }
        for removal in before.removals.iter().filter(|removal| removal.subject_id == subject) {
            plan(Kind::Restore, (Uuid::nil(), subject, removal.organisation_id));
        }
        for (group, _) in self.directory.left.iter().filter(|(_, person)| *person == subject) {
            plan(Kind::JoinGroup, (*group, subject, self.credential.1));
        }
        if subject == self.credential.0 {
            plan(Kind::Rotate, (Uuid::nil(), subject, self.credential.1));
        }
    }
}
