//! Join links. The model notes each loss of a membership or a role, and no link may ever return one.

use std::collections::BTreeSet;

use api::organisation::v1::{CreateJoinLinkRequest, JoinLink};
use kernel::Uuid;

use super::{
    World,
    invariants::{Outcome, require},
    snapshot::Snapshot,
    steps::{Kind, Step, Target},
};
use crate::{
    domain::permission::Permission,
    entity::invitation,
    invitations::join_links::tests::{create, revoke, use_link},
    testing::{Account, reason},
};

#[derive(Default)]
pub(super) struct Links {
    pub all: Vec<JoinLink>,
    /// Those that were revoked, or whose organisation was archived or moved.
    ended: BTreeSet<String>,
    /// The subject and the organisation of each loss, with the role. `None` stands for the whole membership.
    losses: BTreeSet<(Uuid, Uuid, Option<Uuid>)>,
    /// The number of uses by people who had lost their membership there, above or below.
    pub tries_to_return: usize,
}

impl Links {
    /// Returns the newest link of an organisation.
    fn at(&self, organisation: Uuid) -> Option<&JoinLink> {
        self.all.iter().rfind(|link| link.organisation_id == organisation.to_string())
    }

    pub(super) fn organisations(&self) -> impl Iterator<Item = Uuid> {
        let active = self.all.iter().filter(|link| !self.ended.contains(&link.id));
        active.map(|link| link.organisation_id.parse().unwrap())
    }

    fn has_lost(&self, now: &Snapshot, subject: Uuid, at: Uuid, role: Option<Uuid>) -> bool {
        let below = now.organisations.keys().copied().filter(|id| now.path(*id).contains(&at));
        now.path(at).into_iter().chain(below).any(|place| {
            let is_held_again = now
                .memberships
                .get(&(subject, place))
                .is_some_and(|held| role.is_some_and(|id| held.roles.contains(&id)));
            self.losses.contains(&(subject, place, role)) && !is_held_again
        })
    }

    /// (l) A link invites only while it is active and its creator may invite. It returns nothing that was lost.
    pub(super) fn brought_nobody_back(
        &self,
        step: &Step,
        before: &Snapshot,
        after: &Snapshot,
    ) -> Outcome {
        let is_from_link = |offer: &&invitation::Model| offer.join_link_id.is_some();
        for offer in after.invitations.iter().filter(is_from_link) {
            let earlier = before.invitations.iter().find(|earlier| earlier.id == offer.id);
            if earlier.is_none_or(|earlier| earlier.issue != offer.issue) {
                let link = offer.join_link_id.unwrap().to_string();
                require(!self.ended.contains(&link), || {
                    "an ended link has sent an email".to_owned()
                })?;
            }
            if earlier.is_none() {
                let may_invite =
                    before.has(offer.inviter_id, step.at, Permission::InvitationsCreate);
                require(may_invite, || "a link has outlived its creator's rights".to_owned())?;
                require(!self.has_lost(before, step.subject, step.at, None), || {
                    "a link has invited an excluded mailbox".to_owned()
                })?;
                let rights = before.permissions_until(step.subject, step.at, None);
                let can_read = offer.application_id.is_none()
                    && rights.contains(Permission::InvitationsRead)
                    && rights.contains(Permission::InvitationsCreate);
                require(!can_read, || "a link has invited its reader".to_owned())?;
            }
            if step.kind != Kind::Accept || step.id != offer.id {
                continue;
            }
            let key = (offer.invitee_id, offer.organisation_id);
            require(!self.has_lost(before, key.0, key.1, None), || {
                "a removed account has returned".to_owned()
            })?;
            let roles_in =
                |now: &Snapshot| now.memberships.get(&key).map(|held| held.roles.clone());
            let gained =
                &roles_in(after).unwrap_or_default() - &roles_in(before).unwrap_or_default();
            for id in gained {
                let role = after.roles[&id].role();
                require(
                    !self.has_lost(before, key.0, key.1, Some(id)) && !role.is_administrative(),
                    || format!("a link has given {}", role.key),
                )?;
            }
        }
        Ok(())
    }
}

impl World {
    /// Makes the call of a step, and returns the reason of the answer.
    pub(super) async fn call_link(&mut self, by: &Account, step: &Step, now: &Snapshot) -> String {
        if step.kind == Kind::CreateLink {
            let application =
                step.application(now).filter(|_| step.choose(2, &[true, true, false]));
            let names_role = application.is_some() && step.number % 23 > 11;
            let request = CreateJoinLinkRequest {
                organisation_id: step.at.to_string(),
                roles: vec![
                    step.choose(0, &["user", "user", "user", "user", "helper", "admin"]).to_owned(),
                ],
                application_id: api::optional_id(application.map(|application| application.id)),
                application_roles: Vec::from_iter(
                    names_role.then(|| step.application_role().to_owned()),
                ),
                allowed_domains: vec!["example.com".to_owned()],
                ..Default::default()
            };
            return reason(create(by, request).await.map(|link| self.links.all.push(link)));
        }
        let Some(link) = self.links.at(step.at).cloned() else { return "no link".to_owned() };
        if step.kind == Kind::RevokeLink {
            let answer = revoke(by, &link, step.choose(0, &[true, false])).await;
            return reason(answer.map(|link| self.links.ended.insert(link.id)));
        }
        let gateway = self.fixture.account("gateway", "sessions.forward");
        let has_lost = self.links.has_lost(now, step.subject, step.at, None);
        let mut email = self.accounts[&step.subject].1.email.clone();
        if has_lost && step.choose(1, &[true, false]) {
            email = email.replace('@', "+2@");
        }
        let answer = reason(use_link(&gateway, &link, &email, "").await);
        self.links.tries_to_return += usize::from(answer == "OK" && has_lost);
        answer
    }

    /// Records the rights that a step has ended, and plans that the person tries a link and accepts.
    pub(super) fn note_for_links(&mut self, step: &Step, before: &Snapshot, after: &Snapshot) {
        for link in &self.links.all {
            let at = link.organisation_id.parse().unwrap();
            if before.path(at) != after.path(at) || after.organisations[&at].archived_by.is_some() {
                self.links.ended.insert(link.id.clone());
            }
        }
        for offer in after.invitations.iter().skip(before.invitations.len()) {
            if offer.join_link_id.is_some() && step.choose(3, &[true, true, false]) {
                self.tries.push_front((
                    Kind::Accept,
                    (offer.id, offer.invitee_id, offer.organisation_id),
                ));
            }
        }
        // These steps decide about roles and organisations, and about no person.
        if step.kind.is_redefinition() || step.kind == Kind::Move {
            return;
        }
        let known = self.links.losses.len();
        for (&(subject, at), earlier) in &before.memberships {
            match after.memberships.get(&(subject, at)).filter(|held| !held.is_suspended) {
                Some(held) => {
                    let lost = &earlier.roles - &held.roles;
                    self.links.losses.extend(lost.into_iter().map(|id| (subject, at, Some(id))));
                }
                None => drop(self.links.losses.insert((subject, at, None))),
            }
        }
        if self.links.losses.len() > known
            && self.is_person(step.subject)
            && step.number.is_multiple_of(2)
        {
            let is_related = after.path(step.other).contains(&step.at)
                || after.path(step.at).contains(&step.other);
            let place = if is_related { step.other } else { step.at };
            let target: Target = (Uuid::nil(), step.subject, place);
            self.tries.extend([(Kind::CreateLink, target), (Kind::UseLink, target)]);
        }
    }
}
