//! The rules that hold after every step. `docs/concepts.md` states them, with their exceptions.

use api::organisation::v1::{
    BatchCheckPermissionsRequest, CheckPermissionRequest, ExplainPermissionRequest,
};
use kernel::Uuid;

use super::{
    World,
    snapshot::{Held, Snapshot},
    steps::{Kind, Step},
};
use crate::{
    domain::permission::Permission,
    entity::{access_request, invitation::State, organisation::PLATFORM},
};

pub(super) type Outcome = Result<(), String>;

pub(super) fn require(holds: bool, why: impl FnOnce() -> String) -> Outcome {
    if holds { Ok(()) } else { Err(why()) }
}

impl World {
    pub(super) async fn check(
        &self,
        step: &Step,
        answer: &str,
        before: &Snapshot,
        after: &Snapshot,
    ) -> Outcome {
        require(!["Internal", "Unknown"].contains(&answer), || "the service failed".to_owned())?;
        if answer != "OK" {
            require(before.has_rights_of(after), || "a refused call changed rights".to_owned())?;
            require(before.offers() == after.offers(), || {
                "a refused call changed an offer".to_owned()
            })?;
        } else if step.kind.is_of_directory() {
            self.the_directory_changed_only_its_own(step, before, after)?;
        } else if step.kind != Kind::PassTime {
            super::reviews::a_decision_did_what_it_says(step, before, after)?;
            super::billing::a_suspended_root_gained_nothing(step, before, after)?;
            super::billing::nobody_got_what_is_not_booked(step, before, after)?;
            self.adopters_chose_what_they_revived(step, before, after)?;
            self.no_secret_gave_too_much(step, after)?;
            self.shown.nobody_got_more(step, before, after)?;
            self.nothing_is_left(step, before, after)?;
            super::removals::a_closed_organisation_gained_nothing(before, after)?;
            an_offer_without_dates_keeps_the_last_day(before, after)?;
            self.links.brought_nobody_back(step, before, after)?;
            self.no_group_was_overruled(step, before, after)?;
            self.nobody_gained_too_much(step, before, after)?;
            no_role_outlasts_its_invitation(step, before, after)?;
            no_older_offer_outlasts_a_last_day(step, before, after)?;
            self.no_stranger_was_affected(step, before, after)?;
        }
        self.ledger.nothing_returned(step, before, after)?;
        self.all_have_what_is_due(after)?;
        self.no_group_changed_a_suspension(step, before, after)?;
        self.all_checks_agree(step).await
    }

    /// Notes which memberships their people have wanted, or a manager of theirs.
    pub(super) fn note_consent(&mut self, step: &Step, before: &Snapshot, after: &Snapshot) {
        let key = (step.subject, step.at);
        let is_new = !before.memberships.contains_key(&key);
        let is_by_manager = self.consents.iter().any(|place @ (subject, at)| {
            *subject == step.subject
                && before.memberships.contains_key(place)
                && before.has(step.actor, *at, Permission::MembersCreate)
        });
        let request = before.requests.iter().find(|it| it.id == step.id);
        let is_wanted = request
            .is_some_and(|it| it.invitation_id.is_some() || is_new && it.proposed_by.is_none());
        match step.kind {
            Kind::Add if !is_by_manager => drop(self.consents.remove(&key)),
            Kind::Approve if !is_wanted => {}
            Kind::Add | Kind::Accept | Kind::Approve => drop(self.consents.insert(key)),
            _ => {}
        }
        self.note_consent_by_groups(before, after);
    }

    pub(super) fn note_consent_by_groups(&mut self, before: &Snapshot, after: &Snapshot) {
        let begun_by_group = after.memberships.iter().filter(|(key, held)| {
            !held.from_groups.is_empty()
                && before.memberships.get(*key).is_none_or(|earlier| earlier.id != held.id)
        });
        self.consents.extend(begun_by_group.map(|(key, _)| *key));
    }

    /// (a) Nobody has gained a role, or time with it, that the grantor could not grant.
    fn nobody_gained_too_much(&self, step: &Step, before: &Snapshot, after: &Snapshot) -> Outcome {
        // Those who accept an invitation get its rights from the inviter.
        let inviter =
            before.invitations.iter().find(|it| step.kind == Kind::Accept && it.id == step.id);
        let grantor = inviter.map_or(step.actor, |it| it.inviter_id);
        for (key @ (subject, at), held) in &after.memberships {
            let earlier = before.memberships.get(key);
            for role in held.roles.iter().filter(|role| is_gain(**role, earlier, held)) {
                require(self.may_grant(grantor, *key, *role, held, before, after), || {
                    let name = &self.accounts[subject].0;
                    format!("{name} gained {} at {}", after.roles[role].key, self.organisations[at])
                })?;
            }
        }
        for (id, role) in after.roles.iter().filter(|(id, _)| before.roles.contains_key(id)) {
            let added = role.role().permissions.without(before.roles[id].role().permissions);
            let is_held =
                || added.is_subset_of(before.permissions_until(grantor, role.owner_id, None));
            require(added.bits() == 0 || is_held(), || format!("{} gained {added}", role.key))?;
        }
        Ok(())
    }

    fn may_grant(
        &self,
        grantor: Uuid,
        (subject, at): (Uuid, Uuid),
        role: Uuid,
        held: &Held,
        before: &Snapshot,
        after: &Snapshot,
    ) -> bool {
        let role = after.roles[&role].role();
        if !self.is_person(grantor) && !role.invitable {
            return false;
        }
        let owner = after.roles[&role.id].owner_id;
        let Some(application) = before.applications.iter().find(|it| it.id == owner) else {
            let lasting = before.permissions_until(grantor, at, held.expires_at);
            return role.permissions.is_subset_of(lasting);
        };
        let run_by = application.organisation_id;
        let is_for_all = role.given_below.unwrap_or(role.id == application.default_role_id);
        let root = before.path(at).into_iter().rfind(|id| *id != PLATFORM);
        let managed_at = root.filter(|_| is_for_all && run_by == PLATFORM).unwrap_or(run_by);
        before.has(grantor, if is_for_all { at } else { run_by }, Permission::ApplicationsGrant)
            && (subject != grantor
                || before.has(grantor, managed_at, Permission::ApplicationsManage))
    }

    /// (b) An actor changes nothing for the people of an organisation where they have no rights.
    fn no_stranger_was_affected(
        &self,
        step: &Step,
        before: &Snapshot,
        after: &Snapshot,
    ) -> Outcome {
        let has_rights = |at: Uuid| before.active_at(step.actor, at).next().is_some();
        for key @ (subject, at) in before.memberships.keys().chain(after.memberships.keys()) {
            let is_unchanged = before.memberships.get(key) == after.memberships.get(key);
            require(is_unchanged || *subject == step.actor || has_rights(*at), || {
                format!("the membership of {} has changed", self.accounts[subject].0)
            })?;
        }
        for (id, name) in &self.organisations {
            let is_unchanged = before.organisations[id] == after.organisations[id];
            require(is_unchanged || has_rights(*id), || format!("{name} has changed"))?;
        }
        for (person, policy) in &before.policies {
            let own = Vec::from_iter(self.consents.iter().filter(|(subject, _)| subject == person));
            if *person == step.actor || own.iter().any(|(_, at)| has_rights(*at)) {
                continue;
            }
            // The root's own policy binds a person without another membership in that root.
            let root = &before.organisations[&before.organisations[&step.at].root_id];
            let belongs_to_root = own.iter().any(|key @ (_, at)| {
                let place = &before.organisations[at];
                let held = before.memberships.get(key);
                place.root_id == root.id
                    && place.archived_by.is_none()
                    && held.is_some_and(|it| !it.is_suspended && it.valid_from.is_none())
            });
            let may_change = !belongs_to_root
                && (root.sign_in_factor > 1 || root.phone_number > 1 || has_rights(root.id));
            require(may_change || after.policies[person] == *policy, || {
                format!("the sign-in of {} has changed", self.accounts[person].0)
            })?;
        }
        Ok(())
    }

    /// (c) The single check, the batch check and the explanation give the same answer. So do both checks for an
    /// application that acts for the subject.
    async fn all_checks_agree(&self, step: &Step) -> Outcome {
        let permission = Permission::CATALOGUE[step.number % Permission::CATALOGUE.len()].1;
        let subject = self.account(step.subject);
        let check = CheckPermissionRequest {
            subject_id: String::new(),
            organisation_id: step.at.to_string(),
            permission: permission.to_owned(),
        };
        let mut callers = vec![subject.clone()];
        if self.is_person(step.subject) {
            callers.push(self.fixture.application_for(&subject, &step.other.to_string()));
        }
        let mut answers = Vec::new();
        for caller in callers {
            let single = caller.permissions().check_permission(check.clone()).await.unwrap();
            let batch = BatchCheckPermissionsRequest { checks: vec![check.clone()] };
            let batch = caller.permissions().batch_check_permissions(batch).await.unwrap();
            answers.push(single.into_inner().allowed);
            require(batch.into_inner().allowed.last() == answers.last(), || {
                format!("the batch check differs about {permission}")
            })?;
        }
        let CheckPermissionRequest { subject_id, organisation_id, permission } = check;
        let request = ExplainPermissionRequest { subject_id, organisation_id, permission };
        let explained = subject.permissions().explain_permission(request).await.unwrap();
        require(explained.into_inner().allowed == answers[0], || {
            "the explanation differs".to_owned()
        })
    }
}

/// The roles from an invitation count only within its dates.
fn no_role_outlasts_its_invitation(step: &Step, before: &Snapshot, after: &Snapshot) -> Outcome {
    let id = match step.kind {
        Kind::Accept => Some(step.id),
        Kind::Approve => {
            let request = before.requests.iter().find(|request| request.id == step.id);
            request.and_then(|request| request.invitation_id)
        }
        _ => None,
    };
    let Some(offer) = before.invitations.iter().find(|offer| Some(offer.id) == id) else {
        return Ok(());
    };
    let key = (offer.invitee_id, offer.organisation_id);
    let Some(held) = after.memberships.get(&key) else { return Ok(()) };
    let earlier = before.memberships.get(&key);
    let has_gained = held.direct().into_iter().any(|role| is_gain(role, earlier, held));
    let starts_in_time = offer.membership_valid_from <= held.valid_from.max(Some(after.now));
    let ends_in_time = offer
        .membership_expires_at
        .is_none_or(|offered_end| held.expires_at.is_some_and(|end| end <= offered_end));
    require(!has_gained || starts_in_time && ends_in_time, || {
        "a role outlasts its invitation".to_owned()
    })
}

/// After a member has got an earlier end, no invitation can make them a member beyond it, with or without an approval.
fn no_older_offer_outlasts_a_last_day(step: &Step, before: &Snapshot, after: &Snapshot) -> Outcome {
    let key = (step.subject, step.at);
    let end_in = |now: &Snapshot| now.memberships.get(&key).and_then(|held| held.expires_at);
    let is_earlier = |end: &_| end_in(before).is_none_or(|former| *end < former);
    let end = end_in(after)
        .filter(is_earlier)
        .filter(|_| matches!(step.kind, Kind::SetValidity | Kind::Add));
    let Some(end) = end else { return Ok(()) };
    for offer in
        after.invitations.iter().filter(|offer| (offer.invitee_id, offer.organisation_id) == key)
    {
        let awaits_approval = after.requests.iter().any(|request| {
            request.invitation_id == Some(offer.id)
                && request.state_at(after.now) == access_request::State::Pending
        });
        let is_open = awaits_approval || offer.state_at(after.now) == State::Pending;
        require(!is_open || !offer.validity().lasts_beyond(end), || {
            "an invitation outlasts a last day".to_owned()
        })?;
    }
    Ok(())
}

/// A new invitation has an end if its invitee has one there. One from a link ends with each membership above, too.
fn an_offer_without_dates_keeps_the_last_day(before: &Snapshot, after: &Snapshot) -> Outcome {
    for offer in after.invitations.iter().skip(before.invitations.len()) {
        let end_at = |at: Uuid| before.memberships.get(&(offer.invitee_id, at))?.expires_at;
        let is_kept = match offer.join_link_id {
            Some(_)
                if !before.memberships.contains_key(&(offer.invitee_id, offer.organisation_id)) =>
            {
                let mut ends = before.path(offer.organisation_id).into_iter().filter_map(end_at);
                ends.all(|end| !offer.validity().lasts_beyond(end))
            }
            _ => offer.membership_expires_at.is_some() || end_at(offer.organisation_id).is_none(),
        };
        require(is_kept, || "a new invitation drops a last day".to_owned())?;
    }
    Ok(())
}

/// Returns true if a member has a role that they did not have, or has it at a time at which they did not.
pub(super) fn is_gain(role: Uuid, earlier: Option<&Held>, held: &Held) -> bool {
    let was_from_group =
        earlier.is_some_and(|it| it.id == held.id && it.from_groups.contains(&role));
    // A group steps in when a direct grant ends. A role that becomes direct outlives the group.
    if was_from_group != held.from_groups.contains(&role) {
        return was_from_group;
    }
    let Some(earlier) = earlier.filter(|it| it.roles.contains(&role)) else { return true };
    let ends_later = earlier.expires_at.is_some()
        && held.expires_at.is_none_or(|end| Some(end) > earlier.expires_at);
    held.valid_from < earlier.valid_from || ends_later || earlier.is_suspended && !held.is_suspended
}
