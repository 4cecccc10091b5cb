use api::{
    Reason,
    organisation::v1::{Organisation, SignInPolicy, UpdateOrganisationRequest},
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page, translate,
};
use kernel::Permission;
use prost_types::FieldMask;
use service::Auth;

use super::saved;
use crate::{
    form_messages,
    second_factor::{ReturnTo, step_up},
    tabs::Tabs,
};

#[derive(Template)]
#[template(path = "organisation/settings/sign_in.html")]
struct SignInRules {
    tabs: Tabs,
    chosen: SignInPolicy,
    /// The limit for the age of sign-ins, as it is typed. Only a root has one.
    max_sign_in_hours: String,
    errors: FormErrors,
}

/// One of the rules, as the form shows it.
struct Rule {
    /// The name of its field.
    field: &'static str,
    /// The message of its question. Its attributes are named after the values.
    message: &'static str,
    /// The values, in the order of their numbers in the API, which begin at 1.
    values: &'static [&'static str],
    chosen: i32,
    inherited: i32,
    /// The value that was set from above.
    minimum: i32,
}

const HOURS: &str = "max_sign_in_hours";
const FACTORS: &[&str] = &["inherit", "none", "code", "strong"];
const PHONES: &[&str] = &["inherit", "optional", "required"];
const PASSWORDS: &[&str] = &["inherit", "allowed", "refused"];

impl SignInRules {
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let tabs = Tabs::read(gateway, person, id, "settings").await?;
        tabs.require(Permission::OrganisationsUpdate)?;
        let chosen = shown(&tabs.organisation);
        let hours = tabs.organisation.max_sign_in_hours;
        let max_sign_in_hours = if hours > 0 { hours.to_string() } else { String::new() };
        Ok(Self { tabs, chosen, max_sign_in_hours, errors: FormErrors::default() })
    }

    fn rules(&self) -> [Rule; 3] {
        let inherited = self.tabs.organisation.inherited_sign_in_policy.unwrap_or_default();
        let minimum = self.tabs.organisation.minimum_sign_in_policy.unwrap_or_default();
        [
            Rule {
                field: "sign_in_factor",
                message: "sign-in-rule-factor",
                values: FACTORS,
                chosen: self.chosen.sign_in_factor,
                inherited: inherited.sign_in_factor,
                minimum: minimum.sign_in_factor,
            },
            Rule {
                field: "phone_number",
                message: "sign-in-rule-phone",
                values: PHONES,
                chosen: self.chosen.phone_number,
                inherited: inherited.phone_number,
                minimum: minimum.phone_number,
            },
            Rule {
                field: "password_accounts",
                message: "sign-in-rule-passwords",
                values: PASSWORDS,
                chosen: self.chosen.password_accounts,
                inherited: inherited.password_accounts,
                minimum: minimum.password_accounts,
            },
        ]
    }

    /// Returns the options of a rule: the value, its words, a line about it, and whether it is chosen.
    fn options(&self, rule: &Rule) -> Vec<(&'static str, String, String, bool)> {
        let words = |value: &str| translate(&format!("{}.{value}", rule.message));
        let inherited = (1..).zip(rule.values).find(|(number, _)| *number == rule.inherited.max(2));
        let option = |(number, value): (i32, &&'static str)| {
            let lowest =
                if rule.chosen > 1 { rule.chosen.min(rule.inherited) } else { rule.inherited };
            // Inheriting counts as the loosest value, because the value above can fall.
            let is_lower = (2..lowest).contains(&number) || number.max(2) < rule.minimum;
            let is_looser = is_lower && !self.tabs.organisation.may_loosen_sign_in_policy;
            let (label, about) = match number {
                1 if is_looser => {
                    (translate("sign-in-rule-inherit"), translate("sign-in-rule-looser"))
                }
                1 => (
                    translate("sign-in-rule-inherit"),
                    inherited.map(|(_, it)| words(it)).unwrap_or_default(),
                ),
                _ if is_looser => (words(value), translate("sign-in-rule-looser")),
                _ => (words(value), words(&format!("{value}-about"))),
            };
            (*value, label, about, number == rule.chosen.max(1))
        };
        (1..).zip(rule.values).map(option).collect()
    }
}

/// Returns the organisation's own policy. A value that has given way to a stricter rule above is shown as inherited.
fn shown(organisation: &Organisation) -> SignInPolicy {
    let own = organisation.sign_in_policy.unwrap_or_default();
    let effective = organisation.effective_sign_in_policy.unwrap_or(own);
    let shown = |own: i32, effective: i32| if own == effective { own } else { 1 };
    SignInPolicy {
        sign_in_factor: shown(own.sign_in_factor, effective.sign_in_factor),
        phone_number: shown(own.phone_number, effective.phone_number),
        password_accounts: shown(own.password_accounts, effective.password_accounts),
    }
}

/// `GET /organisations/{id}/settings/sign-in`: shows the sign-in policy. The platform has one, too.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not change the organisation.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, SignInRules::read(&gateway, &person, &id).await?))
}

/// `POST /organisations/{id}/settings/sign-in`: saves the policy, and leads back to the page (303).
///
/// A session that is weaker than the present policy is asked for its second factor first.
///
/// Errors: 422 with the page if a rule is looser than the person may set it.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let number = |field: &str, values: &[&str]| {
        let found = (1..).zip(values).find(|(_, value)| **value == form.text(field));
        found.map(|(number, _)| number).ok_or_else(|| {
            Problem::malformed("The form is damaged. Open the page again and fill it in once more.")
        })
    };
    let chosen = SignInPolicy {
        sign_in_factor: number("sign_in_factor", FACTORS)?,
        phone_number: number("phone_number", PHONES)?,
        password_accounts: number("password_accounts", PASSWORDS)?,
    };
    // A manager from above makes an exception of each value that they save. So only changed ones are saved.
    let before = SignInRules::read(&gateway, &person, &id).await?;
    let changed = before
        .rules()
        .into_iter()
        .filter(|rule| number(rule.field, rule.values).is_ok_and(|it| it != rule.chosen));
    let mut paths = Vec::from_iter(changed.map(|rule| format!("sign_in_policy.{}", rule.field)));
    let typed_hours =
        form.texts(HOURS).next().map_or(&*before.max_sign_in_hours, str::trim).to_owned();
    paths.extend((typed_hours != before.max_sign_in_hours).then(|| HOURS.to_owned()));
    // The service refuses -1, and names the range.
    let max_sign_in_hours =
        if typed_hours.is_empty() { 0 } else { typed_hours.parse().unwrap_or(-1) };
    if paths.is_empty() {
        return Ok(saved(&id, "sign-in"));
    }
    let request = UpdateOrganisationRequest {
        organisation: Some(Organisation {
            id: id.clone(),
            sign_in_policy: Some(chosen),
            max_sign_in_hours,
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths }),
        request_id: String::new(),
        ..Default::default()
    };
    let mut organisations = gateway.organisations(person.clone());
    let Err(rejection) = form.submit(organisations.update_organisation(request)).await else {
        return Ok(saved(&id, "sign-in"));
    };
    if let FormRejection::Service(problem) = &rejection
        && rejection.is(Reason::SecondFactorRequired)
    {
        let path = format!("/organisations/{id}/settings/sign-in");
        let keep =
            |return_to: ReturnTo, rule: &Rule| return_to.with(rule.field, form.text(rule.field));
        let return_to =
            before.rules().iter().fold(ReturnTo::page(&path), keep).with(HOURS, &typed_hours);
        return step_up(&gateway, &person, Problem::clone(problem), return_to).await;
    }
    let errors = rejection.explain(form_messages::SIGN_IN_POLICY)?;
    Ok(page(
        errors.status(),
        SignInRules { chosen, max_sign_in_hours: typed_hours, errors, ..before },
    ))
}
