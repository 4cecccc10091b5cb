//! An application with the scope `api.manage` tries a person's step. If it is refused, the person takes the step.
//!
//! The application must do nothing beyond its limits, and only a limit may keep it from what the person can do.

use kernel::{Strength, Uuid};

use super::{
    World,
    invariants::{Outcome, is_gain, require},
    snapshot::Snapshot,
    steps::{Kind, Step},
};
use crate::{
    domain::role::BuiltIn,
    entity::{invitation::State, organisation::PLATFORM},
};

/// The steps that the scope allows.
const ADMITTED: [Kind; 11] = [
    Kind::SetRoles,
    Kind::SetValidity,
    Kind::Suspend,
    Kind::Resume,
    Kind::Remove,
    Kind::GrantAccess,
    Kind::WithdrawAccess,
    Kind::Invite,
    Kind::Reissue,
    Kind::Request,
    Kind::Approve,
];

/// The refusals that only the application gets, in the chosen organisation and below it.
const LIMITS: [&str; 5] = [
    "CONFIRMATION_REQUIRED",
    "OWNER_PROTECTED",
    "APPLICATION_NOT_FOUND",
    "INVITATION_NOT_FOUND",
    "ACCESS_REQUEST_NOT_FOUND",
];

/// The call of an application, with the reason of its answer.
pub(super) struct Attempt {
    application: Uuid,
    chosen: Uuid,
    pub answer: String,
}

impl World {
    /// Lets an application try most steps of people.
    pub(super) async fn try_as_application(
        &mut self,
        step: &Step,
        now: &Snapshot,
    ) -> Option<Attempt> {
        // The divisors are primes, so that these choices are independent of those of the step.
        if !ADMITTED.contains(&step.kind) || !self.is_person(step.actor) || step.number % 11 < 3 {
            return None;
        }
        let root = now.organisations[&step.at].root_id;
        let chosen = [root, step.at, step.other][step.number % 13 % 3];
        let run_by = if step.number % 17 < 6 { PLATFORM } else { root };
        let application = now.applications.iter().find(|it| it.organisation_id == run_by)?.id;
        let person = &self.accounts[&step.actor].1;
        let by = self.fixture.managing(
            &application.to_string(),
            person,
            &chosen.to_string(),
            Strength::Strong,
        );
        Some(Attempt { application, chosen, answer: self.call_as(&by, step, now).await })
    }
}

impl Attempt {
    /// Checks the limits. `last_answer` is the person's, if the application was refused.
    pub(super) fn check(
        &self,
        step: &Step,
        last_answer: &str,
        before: &Snapshot,
        after: &Snapshot,
    ) -> Outcome {
        let answer = self.answer.as_str();
        if !before.path(step.at).contains(&self.chosen) {
            let is_hidden = answer.ends_with("_NOT_FOUND");
            return require(is_hidden, || {
                format!("an application got {answer} outside its subtree")
            });
        }
        if answer != "OK" {
            // A person needs no right to leave, but an application needs one to remove them.
            let is_leaving = step.kind == Kind::Remove && step.subject == step.actor;
            let lacks_right = matches!(answer, "PERMISSION_MISSING" | "ORGANISATION_ARCHIVED");
            let is_due =
                last_answer != "OK" || LIMITS.contains(&answer) || is_leaving && lacks_right;
            return require(is_due, || format!("only the application got {answer}"));
        }
        self.granted_only_what_it_may(before, after)?;
        self.took_only_what_it_may(before, after)
    }

    fn granted_only_what_it_may(&self, before: &Snapshot, after: &Snapshot) -> Outcome {
        for (key, held) in &after.memberships {
            let earlier = before.memberships.get(key);
            for id in held.roles.iter().filter(|id| is_gain(**id, earlier, held)) {
                let role = &after.roles[id];
                let may_grant = match role.is_application_role {
                    true => role.owner_id == self.application,
                    false => role.role().invitable,
                };
                require(may_grant, || format!("an application granted {}", role.key))?;
            }
        }
        for offer in after.invitations.iter().filter(|it| it.state == State::Pending) {
            let is_old = before.invitations.iter().any(|it| {
                it.id == offer.id
                    && it.issue == offer.issue
                    && it.application_roles == offer.application_roles
            });
            let may_offer = ["user", "helper"].contains(&offer.roles.as_str())
                && offer.application_id.is_none_or(|id| id == self.application);
            require(is_old || may_offer, || format!("an application offered {}", offer.roles))?;
        }
        Ok(())
    }

    fn took_only_what_it_may(&self, before: &Snapshot, after: &Snapshot) -> Outcome {
        let owner = BuiltIn::Owner.id();
        for (key, earlier) in &before.memberships {
            let held = after.memberships.get(key);
            let stays_owner = held
                .is_some_and(|it| it.roles.contains(&owner) && !is_gain(owner, Some(it), earlier));
            require(stays_owner || !earlier.direct().contains(&owner), || {
                "an application took from an owner".to_owned()
            })?;
            let Some(held) = held else { continue };
            for role in earlier.roles.difference(&held.roles).map(|id| &before.roles[id]) {
                require(!role.is_application_role || role.owner_id == self.application, || {
                    "an application withdrew access to another".to_owned()
                })?;
            }
        }
        Ok(())
    }
}
