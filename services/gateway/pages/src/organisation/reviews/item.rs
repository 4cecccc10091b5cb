//! The display text of a review item.

use api::organisation::v1::{AccessReviewDecision as Decision, AccessReviewItem, Membership};
use gateway_web::translate;

use crate::{
    organisation::members::{access_in_words, sign_in, state_in_words},
    rights::role_list,
    role_origins::RoleOrigins,
    tabs::{Tabs, name_or_address},
};

pub(super) struct Row {
    pub item: AccessReviewItem,
    pub member: Membership,
}

impl Row {
    pub fn of(mut item: AccessReviewItem) -> Self {
        Self { member: item.membership.take().unwrap_or_default(), item }
    }

    /// Identifies the item in a form, together with the rights that the form has shown.
    pub fn key(&self) -> String {
        format!("{} {}", self.item.id, self.item.etag)
    }

    pub fn name(&self) -> String {
        or_unnamed(name_or_address(&self.member.display_name, &self.member.email))
    }

    pub fn roles(&self) -> String {
        role_list(&self.member.role_display_names)
    }

    pub fn applications(&self) -> String {
        applications_of(&self.member)
    }

    /// Returns the roles and the state at closing, or why there were none. Empty if they are unknown.
    pub fn closing_roles(&self) -> String {
        match &self.item.closing_membership {
            Some(member) => roles_and_state(member),
            None if !self.item.is_closing_recorded => String::new(),
            None if self.item.is_moved => translate("review-decision.moved"),
            None => translate("review-closing.none"),
        }
    }

    pub fn closing_applications(&self) -> String {
        self.item.closing_membership.as_ref().map(applications_of).unwrap_or_default()
    }

    pub fn origins(&self, tabs: &Tabs) -> RoleOrigins {
        RoleOrigins::of(std::slice::from_ref(&self.member), tabs)
    }

    /// Empty for a service account, and for an item that has only the recorded rights.
    pub fn last_sign_in(&self) -> String {
        let is_shown =
            (self.item.is_pending || self.item.may_keep) && !self.member.is_service_account;
        if is_shown { sign_in::last_sign_in(&self.member) } else { String::new() }
    }

    /// Says what is unusual about the member. Empty if nothing is.
    pub fn mark(&self) -> String {
        let has_left = matches!(self.item.decision(), Decision::Remove | Decision::Gone);
        match state_in_words(&self.member) {
            _ if self.item.is_moved && !has_left => translate("review-decision.moved"),
            state if !state.is_empty() && (!has_left || self.item.is_pending) => state,
            _ if self.member.is_service_account => translate("review.service-account"),
            _ if self.item.is_inactive => translate("members-inactive"),
            _ => String::new(),
        }
    }

    pub fn decision(&self) -> String {
        translate(match self.item.decision() {
            Decision::Undecided | Decision::Unspecified => "review-decision.undecided",
            Decision::Keep => "review-decision.kept",
            Decision::Remove => "review-decision.removed",
            Decision::Suspend => "review-decision.suspended",
            Decision::NotReviewable => "review-decision.not-reviewable",
            Decision::Gone if self.item.is_moved => "review-decision.moved",
            Decision::Gone => "review-decision.gone",
        })
    }

    pub fn decider(&self) -> String {
        self.item.decided_at.map_or(String::new(), |_| or_unnamed(&self.item.decider_display_name))
    }

    /// Says whether the decision is still valid, or was at closing. Empty without a decision.
    pub fn stands(&self) -> String {
        match self.item.is_outdated {
            _ if self.item.decided_at.is_none() => String::new(),
            _ if self.item.is_not_renewable => translate("review-stands.not-renewable"),
            true => translate("review-stands.no"),
            false => translate("review-stands.yes"),
        }
    }
}

fn applications_of(member: &Membership) -> String {
    member.applications.iter().map(access_in_words).collect::<Vec<_>>().join("; ")
}

pub(super) fn roles_and_state(member: &Membership) -> String {
    let roles = role_list(&member.role_display_names);
    let state = state_in_words(member);
    if state.is_empty() { roles } else { format!("{roles} ({state})") }
}

/// Replaces the empty name of a person who was erased, or whom the reader may no longer see.
pub(super) fn or_unnamed(name: &str) -> String {
    if name.is_empty() { translate("review.unnamed") } else { name.to_owned() }
}
