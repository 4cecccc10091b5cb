//! Warns about an email domain that is one typo away from one that the organisation uses.

use std::collections::BTreeSet;

use api::organisation::v1::{ListMembershipsRequest, MembershipState};
use gateway_web::{
    Form, FormErrors,
    http::clients::{Gateway, OPTIONAL_CALL_TIMEOUT},
    language::translate_with_all,
    request_context::user,
};
use kernel::{EmailAddress, Permission};
use service::{Auth, deadline};

use crate::tabs::Tabs;

/// The box of a form with which a person overrides the warning.
#[derive(Default)]
pub(super) struct Spelling {
    /// The domains that the warning is about, separated by spaces. Empty if the form has no such box.
    pub domains: String,
    pub is_confirmed: bool,
}

impl Spelling {
    pub fn read(form: &Form) -> Self {
        let domains = form.text("spelling").to_owned();
        Self { is_confirmed: !domains.is_empty(), domains }
    }

    /// Refuses addresses with a likely typo, unless the person has confirmed all these domains.
    pub async fn check(
        &mut self,
        gateway: &Gateway,
        person: &Auth,
        tabs: &Tabs,
        emails: &[&str],
    ) -> Result<(), FormErrors> {
        let typos = find(gateway, person, tabs, domains(emails.iter().copied())).await;
        if typos.iter().all(|typo| self.domains.split(' ').any(|it| it == typo.domain)) {
            return Ok(());
        }
        let domains: Vec<_> = typos.iter().map(|typo| typo.domain.as_str()).collect();
        *self = Self { domains: domains.join(" "), is_confirmed: false };
        let mut errors = FormErrors::default();
        for typo in typos {
            errors.add("email", typo.warning);
        }
        Err(errors)
    }
}

/// A domain that is probably mistyped.
pub(super) struct Typo {
    domain: String,
    pub warning: String,
}

/// Compares domains with those that the person may see: their own, the allowed ones, and those of the newest members.
///
/// Invited people do not count, because a typo would vouch for itself.
pub(super) async fn find(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    typed: BTreeSet<String>,
) -> Vec<Typo> {
    let mut known = domains(user().iter().map(|user| user.email.as_str()));
    let policy = tabs.organisation.effective_invitation_policy.iter();
    known.extend(policy.flat_map(|it| it.allowed_domains.iter().cloned()));
    if !typed.is_subset(&known) && tabs.may(Permission::MembersRead) {
        let request = ListMembershipsRequest {
            organisation_id: tabs.organisation.id.clone(),
            state: MembershipState::Active.into(),
            order_by: "created_at desc".to_owned(),
            page_size: 100,
            ..Default::default()
        };
        let mut memberships = gateway.memberships(person.clone());
        let listed = deadline::within(OPTIONAL_CALL_TIMEOUT, memberships.list_memberships(request));
        if let Some(Ok(listed)) = listed.await {
            known.extend(domains(listed.get_ref().memberships.iter().map(|it| it.email.as_str())));
        }
    }
    let typo = |domain: &String| {
        let meant = known.iter().find(|it| is_one_typo_apart(domain.as_bytes(), it.as_bytes()))?;
        let values = [("typed".to_owned(), domain.clone()), ("known".to_owned(), meant.clone())];
        let warning = translate_with_all("typo-warning", &values.into());
        Some(Typo { domain: domain.clone(), warning })
    };
    typed.difference(&known).filter_map(typo).collect()
}

fn domains<'a>(emails: impl Iterator<Item = &'a str>) -> BTreeSet<String> {
    let emails = emails.filter_map(|email| EmailAddress::parse(email).ok());
    emails.map(|email| email.domain().to_owned()).collect()
}

/// Returns true if one letter is added, missing or wrong, or if two neighbours are swapped.
fn is_one_typo_apart(a: &[u8], b: &[u8]) -> bool {
    match (a, b) {
        ([x, a @ ..], [y, b @ ..]) if x == y => is_one_typo_apart(a, b),
        ([x, y, a @ ..], [u, v, b @ ..]) if (x, y, a) == (v, u, b) => true,
        ([_, rest_a @ ..], [_, rest_b @ ..]) => rest_a == rest_b || rest_a == b || a == rest_b,
        _ => a.len() + b.len() == 1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typo_adds_drops_changes_or_swaps_one_letter() {
        let is_typo = |typed: &str| is_one_typo_apart(typed.as_bytes(), b"example.com");
        for typo in ["example.comm", "example.co", "xample.com", "example.con", "exmaple.com"] {
            assert!(is_typo(typo), "{typo}");
        }
        for other in ["example.com", "example.org", "exmaple.con", "example.c", "a.example.com"] {
            assert!(!is_typo(other), "{other}");
        }
    }
}
