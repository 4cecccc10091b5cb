use std::collections::BTreeSet;

use api::{
    Reason,
    organisation::v1::{
        ExistingAccountPolicy, GetOrganisationRequest, InvitationPolicy, Organisation,
        UpdateOrganisationRequest,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    Form, FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    language::translate_count,
    page, readable_domains, translate, translate_with,
};
use kernel::{MailDomain, Permission};
use prost_types::FieldMask;
use service::Auth;

use super::{Tabs, saved};
use crate::{organisation::invite::offers::Offers, rights::role_names};

/// The fields of an invitation that can be required, each with its message.
const FIELDS: [(&str, &str); 4] = [
    ("first_name", "first-name"),
    ("last_name", "last-name"),
    ("institution", "invitation-institution"),
    ("role", "role"),
];

#[derive(Template)]
#[template(path = "organisation/settings/invitations.html")]
struct Rules {
    tabs: Tabs,
    /// The policy in the form.
    typed: InvitationPolicy,
    /// The typed domains, one in each line.
    domains: String,
    /// The inherited policy. `None` for a root, and if the person may not see the organisation above.
    inherited: Option<InvitationPolicy>,
    offers: Offers,
    errors: FormErrors,
}

impl Rules {
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let (tabs, offers) = tokio::try_join!(
            Tabs::read(gateway, person, id, "settings"),
            Offers::read(gateway, person, id),
        )?;
        let parent = GetOrganisationRequest { id: tabs.organisation.parent_id.clone() };
        let inherited = if parent.id.is_empty() {
            None
        } else {
            let above = gateway.organisations(person.clone()).get_organisation(parent).await?;
            above.into_inner().organisation.and_then(|it| it.effective_invitation_policy)
        };
        let typed = tabs.organisation.invitation_policy.clone().unwrap_or_default();
        Ok(Self {
            domains: readable_domains::in_text(&typed.allowed_domains.join("\n")),
            typed,
            tabs,
            inherited,
            offers,
            errors: FormErrors::default(),
        })
    }

    /// Returns the effective invitation policy. `None` if the form shows the same: a root has only
    /// its own policy.
    fn effective(&self) -> Option<&InvitationPolicy> {
        let is_in_form =
            self.tabs.organisation.root && self.tabs.may(Permission::OrganisationsUpdate);
        let rules = self.tabs.organisation.effective_invitation_policy.as_ref();
        rules.filter(|_| !is_in_form)
    }

    fn role_name(&self, key: &str) -> String {
        role_names(&self.offers.roles, &[key.to_owned()])
    }

    /// Returns the roles to choose from: those that the person may grant, and the present one.
    fn choices(&self) -> Vec<(&str, String)> {
        let present = &*self.typed.default_role;
        let mut choices: Vec<_> =
            self.offers.roles.iter().map(|role| (&*role.key, role.display_name.clone())).collect();
        if !present.is_empty() && !choices.iter().any(|(key, _)| *key == present) {
            choices.push((present, self.role_name(present)));
        }
        choices
    }

    /// Names a default application. The organisation may no longer be able to use it.
    fn application_name(&self, id: &str) -> String {
        match self.offers.applications.iter().find(|application| application.id == id) {
            Some(application) => application.display_name.clone(),
            None if id.is_empty() => translate("none"),
            None => translate("rules-application.unavailable"),
        }
    }

    /// Returns the applications to choose from: those that an invitation gives access to, and the present one.
    fn application_choices(&self) -> Vec<&str> {
        let present = &*self.typed.default_application_id;
        let assigned =
            self.offers.invitable_applications().filter(|application| application.assign_on_invite);
        let mut ids = Vec::from_iter(assigned.map(|application| &*application.id));
        if !present.is_empty() && !ids.contains(&present) {
            ids.push(present);
        }
        ids
    }

    /// Says which application applies if the organisation chooses none.
    fn inherited_application(&self) -> String {
        match &self.inherited {
            Some(above) => {
                let name = self.application_name(&above.default_application_id);
                translate_with("rules-inherit", "value", &name)
            }
            None if self.tabs.organisation.root => translate("none"),
            None => translate("rules-inherited"),
        }
    }

    /// Says which addresses can be typed: any, or some of those that are allowed above.
    fn domains_hint(&self) -> String {
        match self.inherited.as_ref().filter(|above| !above.allowed_domains.is_empty()) {
            Some(above) => translate_with("rules-domains-above", "value", &domains_in_words(above)),
            None => translate("rules-domains-hint"),
        }
    }

    /// Says whether new members need an approval because of an organisation above.
    fn approval_hint(&self) -> String {
        let above = self.inherited.as_ref().filter(|above| above.approval_required);
        above.map(|_| translate("rules-approval-above")).unwrap_or_default()
    }

    /// Says what replies to the inviter disclose, or that an organisation above has chosen them.
    fn replies_hint(&self) -> String {
        let is_inherited = self.inherited.as_ref().is_some_and(|above| above.reply_to_inviter);
        translate(if is_inherited { "rules-approval-above" } else { "rules-replies-hint" })
    }

    /// Says which role applies if the organisation chooses none.
    fn inherited_role(&self) -> String {
        match &self.inherited {
            Some(above) => {
                translate_with("rules-inherit", "value", &self.role_name(&above.default_role))
            }
            None => translate("rules-usual-role"),
        }
    }

    /// Says what applies to people with an account if the organisation chooses nothing.
    fn inherited_accounts(&self) -> String {
        match &self.inherited {
            Some(above) => translate_with("rules-inherit", "value", &accounts_in_words(above)),
            None => translate("rules-usual-accounts"),
        }
    }

    /// Returns the hours to choose from: usual ones, and the present ones.
    fn lives(&self) -> BTreeSet<i32> {
        let usual = [1, 2, 3, 7, 14, 30, 90].map(|days| days * 24);
        usual.into_iter().chain([self.typed.life_hours]).filter(|hours| *hours > 0).collect()
    }

    /// Says how long links work if the organisation chooses nothing.
    fn inherited_life(&self) -> String {
        let effective = self.tabs.organisation.effective_invitation_policy.as_ref();
        let has_own =
            self.tabs.organisation.invitation_policy.as_ref().is_some_and(|it| it.life_hours > 0);
        match (&self.inherited, effective) {
            (Some(above), _) => {
                translate_with("rules-inherit", "value", &life_in_words(&above.life_hours))
            }
            (None, Some(usual)) if !has_own => {
                format!("{} ({})", translate("rules-usual-life"), life_in_words(&usual.life_hours))
            }
            (None, _) => translate("rules-usual-life"),
        }
    }

    /// Says beside each field what is saved at the moment, where that differs from the typed text.
    fn show_changes(&mut self) {
        let now = self.tabs.organisation.invitation_policy.clone().unwrap_or_default();
        let role = self.role_name(&now.default_role);
        for (field, is_same, value) in [
            (
                "allowed_domains",
                now.allowed_domains == self.typed.allowed_domains,
                domains_in_words(&now),
            ),
            (
                "approval_required",
                now.approval_required == self.typed.approval_required,
                approval_in_words(&now),
            ),
            (
                "default_role",
                now.default_role == self.typed.default_role,
                if role.is_empty() { translate("rules-inherited") } else { role },
            ),
            (
                "default_application",
                now.default_application_id == self.typed.default_application_id,
                self.application_name(&now.default_application_id),
            ),
            (
                "required_fields",
                now.required_fields == self.typed.required_fields,
                required_in_words(&now),
            ),
            (
                "reply_to_inviter",
                now.reply_to_inviter == self.typed.reply_to_inviter,
                replies_in_words(&now),
            ),
            ("life_hours", now.life_hours == self.typed.life_hours, life_in_words(&now.life_hours)),
            (
                "existing_account",
                now.existing_account == self.typed.existing_account,
                accounts_in_words(&now),
            ),
        ] {
            if !is_same {
                self.errors.add(field, translate_with("settings-changed", "value", &value));
            }
        }
    }
}

/// Says which addresses can be invited.
fn domains_in_words(policy: &InvitationPolicy) -> String {
    match policy.allowed_domains.as_slice() {
        [] => translate("rules-every-domain"),
        // The lists of two organisations have no domain in common.
        [none] if none == "invalid" => translate("rules-no-domain"),
        domains => domains.join(", "),
    }
}

/// Says which fields invitations must have.
fn required_in_words(policy: &InvitationPolicy) -> String {
    let required = FIELDS.iter().filter(|(field, _)| is_required(policy, field));
    let names: Vec<_> = required.map(|(_, message)| translate(message)).collect();
    if names.is_empty() { translate("none") } else { names.join(", ") }
}

fn is_required(policy: &InvitationPolicy, field: &str) -> bool {
    policy.required_fields.iter().any(|it| it == field)
}

fn life_in_words(hours: &i32) -> String {
    match usize::try_from(*hours).unwrap_or_default() {
        0 => translate("rules-inherited"),
        hours if hours % 24 == 0 => translate_count("rules-days", hours / 24),
        hours => translate_count("rules-hours", hours),
    }
}

/// Says whether new members need an approval.
fn approval_in_words(policy: &InvitationPolicy) -> String {
    translate(if policy.approval_required {
        "rules-approval-needed"
    } else {
        "rules-approval-none"
    })
}

/// Says who gets the replies to invitation emails.
fn replies_in_words(policy: &InvitationPolicy) -> String {
    translate(if policy.reply_to_inviter {
        "rules-replies-inviter"
    } else {
        "rules-replies-sender"
    })
}

/// Says what happens to an invitation of somebody who has an account.
fn accounts_in_words(policy: &InvitationPolicy) -> String {
    translate(match policy.existing_account() {
        ExistingAccountPolicy::Refuse => "rules-accounts-refuse",
        ExistingAccountPolicy::Associate => "rules-accounts-invite",
        ExistingAccountPolicy::Unspecified => "rules-inherited",
    })
}

/// `GET /organisations/{id}/settings/invitations`: shows the invitation policy, the inherited one and
/// the effective one.
///
/// Errors: 303 to the sign-in page without a session; 404 for an organisation that the person may not see.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    let rules = Rules::read(&gateway, &person, &id).await?;
    Ok(page(StatusCode::OK, rules))
}

/// `POST /organisations/{id}/settings/invitations`: changes the policy, and leads back to the page (303).
///
/// Errors: 422 with the page, the typed text and all errors. If somebody else has changed the policy in the
/// meantime, the page shows their values beside the typed ones.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let typed = read_rules(&form);
    let organisation = Organisation {
        id: id.clone(),
        invitation_policy: Some(typed.clone()),
        etag: form.text("etag").to_owned(),
        ..Default::default()
    };
    let request = UpdateOrganisationRequest {
        organisation: Some(organisation),
        update_mask: Some(FieldMask { paths: vec!["invitation_policy".to_owned()] }),
        request_id: String::new(),
        ..Default::default()
    };
    let mut organisations = gateway.organisations(person.clone());
    let Err(rejection) = form.submit(organisations.update_organisation(request)).await else {
        return Ok(saved(&id, "invitations"));
    };
    let domains = form.text("allowed_domains").to_owned();
    let mut rules = Rules { typed, domains, ..Rules::read(&gateway, &person, &id).await? };
    if rejection.is(Reason::EtagMismatch) {
        rules.show_changes();
        if rules.errors.is_empty() {
            // Somebody else has just saved the same policy.
            return Ok(saved(&id, "invitations"));
        }
    } else {
        rules.errors = rejection
            .explain_with(&[], |problem, errors| add_errors(problem, &rules.typed, errors))?;
    }
    Ok(page(rules.errors.status(), rules))
}

/// Adds a sentence for each wrong rule. That for a domain quotes it.
fn add_errors(problem: &Problem, typed: &InvitationPolicy, errors: &mut FormErrors) {
    for wrong in &problem.errors {
        let field = wrong.field.trim_start_matches("organisation.invitation_policy.");
        match field.split_once('[') {
            Some((field, index)) => {
                let index = index.trim_end_matches(']').parse().unwrap_or(0_usize);
                let domain = typed.allowed_domains.get(index).map_or("", String::as_str);
                errors.add(field, translate_with("rules-wrong-domain", "domain", domain));
            }
            None if field == "allowed_domains" => {
                errors.add(field, translate("rules-many-domains"))
            }
            None if field == "life_hours" => errors.add(field, translate("invitation-wrong-life")),
            None if field == "default_application_id" => {
                errors.add("default_application", translate("invite-wrong-application"));
            }
            None => errors.add("default_role", translate("invite-wrong-role")),
        }
    }
}

/// Reads the field `allowed_domains`.
pub(in super::super) fn read_domains(form: &Form) -> Vec<String> {
    let domains = form.text("allowed_domains").split([',', ';']).flat_map(str::split_whitespace);
    // People copy domains from addresses.
    let domains = domains.map(|it| it.trim_start_matches('@').to_lowercase());
    let domains = domains.map(|it| MailDomain::parse(&it).map_or(it, |normal| normal.to_string()));
    Vec::from_iter(BTreeSet::from_iter(domains))
}

fn read_rules(form: &Form) -> InvitationPolicy {
    let existing = match form.text("existing_account") {
        "associate" => ExistingAccountPolicy::Associate,
        "refuse" => ExistingAccountPolicy::Refuse,
        _ => ExistingAccountPolicy::Unspecified,
    };
    InvitationPolicy {
        allowed_domains: read_domains(form),
        approval_required: !form.text("approval_required").is_empty(),
        reply_to_inviter: !form.text("reply_to_inviter").is_empty(),
        default_role: form.text("default_role").to_owned(),
        default_application_id: form.text("default_application").to_owned(),
        existing_account: existing.into(),
        life_hours: form.text("life_hours").parse().unwrap_or_default(),
        required_fields: form.texts("required_fields").map(str::to_owned).collect(),
    }
}
