//! The person in a verified assertion, as the claims that OpenID Connect would have.

use std::collections::{BTreeSet, HashMap};

use api::identity::v1::DirectoryFailure::{AnswerInvalid, Denied};
use saml::{Assertion, Refusal};
use serde_json::{Value, json};

use super::{provider_hash, subject};
use crate::{
    domain::issuer::IssuerKind,
    entity::directory,
    sso_and_scim::directories::{
        claims::{self, Claims},
        failure::Failure,
        pending_authorisation::PendingAuthorisation,
        provider::round_trip::require_recent,
    },
};

// The usual names of each attribute, which are compared without case.
const EMAIL: &[&str] = &[
    "http://schemas.xmlsoap.org/ws/2005/05/identity/claims/emailaddress",
    "urn:oid:0.9.2342.19200300.100.1.3",
    "urn:oid:1.2.840.113549.1.9.1",
    "email",
    "emailAddress",
    "mail",
];
const GIVEN_NAME: &[&str] = &[
    "http://schemas.xmlsoap.org/ws/2005/05/identity/claims/givenname",
    "urn:oid:2.5.4.42",
    "firstName",
    "givenName",
    "given_name",
];
const FAMILY_NAME: &[&str] = &[
    "http://schemas.xmlsoap.org/ws/2005/05/identity/claims/surname",
    "urn:oid:2.5.4.4",
    "family_name",
    "lastName",
    "sn",
    "surname",
];
const DISPLAY_NAME: &[&str] = &[
    "http://schemas.microsoft.com/identity/claims/displayname",
    "urn:oid:2.16.840.1.113730.3.1.241",
    "displayName",
];
const USER_NAME: &[&str] = &[
    "http://schemas.xmlsoap.org/ws/2005/05/identity/claims/name",
    "http://schemas.xmlsoap.org/ws/2005/05/identity/claims/upn",
    "http://schemas.microsoft.com/ws/2008/06/identity/claims/windowsaccountname",
    "urn:oid:0.9.2342.19200300.100.1.1",
    "login",
    "sAMAccountName",
    "uid",
    "username",
];

const MICROSOFT_METHODS: &str = "http://schemas.microsoft.com/claims/authnmethodsreferences";
const MICROSOFT_MFA: &str = "http://schemas.microsoft.com/claims/multipleauthn";
const REFEDS_MFA: &str = "https://refeds.org/profile/mfa";

/// Returns the person of the response that a sign-in has received.
pub(crate) fn read(
    row: &directory::Model,
    pending: &PendingAuthorisation,
) -> Result<Claims, Failure> {
    let Some(answer) = &pending.saml_answer else {
        return Err(Failure::new(
            AnswerInvalid,
            "no response has come to the directory's reply URL",
        ));
    };
    // Otherwise a dropped key would still sign people in, and a trial would pass for metadata that it has not tried.
    if answer.provider_hash != provider_hash(row) {
        return Err(Failure::new(AnswerInvalid, "the metadata has changed during the sign-in"));
    }
    let assertion = answer.outcome.as_ref().map_err(|refusal| {
        let cause = if let Refusal::Denied(_) = refusal { Denied } else { AnswerInvalid };
        Failure::new(cause, refusal.to_string())
    })?;
    require_recent(row.into(), pending, of_assertion(row, assertion)?)
}

/// Returns the NameID and each attribute, as a trial sign-in shows them.
pub(crate) fn shown(assertion: &Assertion) -> HashMap<String, String> {
    let mut all = json!(assertion.attributes);
    if let Some(name) = &assertion.name_id {
        all["NameID"] = json!(name.value);
        all["NameID Format"] = json!(name.format);
    }
    all["AuthnContextClassRef"] = json!(assertion.context);
    claims::show(&all)
}

fn of_assertion(row: &directory::Model, assertion: &Assertion) -> Result<Claims, Failure> {
    let name_id = assertion.name_id.as_ref();
    // Several addresses count as none, and then the NameID does not take their place.
    let mut addresses = values(assertion, EMAIL);
    if addresses.is_empty() {
        // Another format may hold a user name that only looks like an address.
        addresses.extend(name_id.filter(|name| name.is_email()).map(|name| name.value.as_str()));
    }
    let user_names = values(assertion, USER_NAME);
    let login_names = addresses.iter().chain(&user_names).copied();
    let subject = subject::read(row, assertion, login_names)?;
    let claims: Value = json!({
        "sub": subject,
        "email": BTreeSet::from_iter(addresses.iter().map(|address| address.to_lowercase())),
        // Like any verified address, it counts only at the directory's domains.
        "email_verified": true,
        "given_name": values(assertion, GIVEN_NAME),
        "family_name": values(assertion, FAMILY_NAME),
        "name": values(assertion, DISPLAY_NAME),
        "auth_time": assertion.authenticated_at.timestamp(),
        "amr": if has_mfa(assertion) { "mfa" } else { "other" },
    });
    Claims::read(IssuerKind::Standard, &claims)
}

fn has_mfa(assertion: &Assertion) -> bool {
    matches!(assertion.context.as_deref(), Some(MICROSOFT_MFA | REFEDS_MFA))
        || values(assertion, &[MICROSOFT_METHODS]).contains(MICROSOFT_MFA)
        || values(assertion, &["amr"]).contains("mfa")
}

/// Returns the values of all attributes with one of these names.
fn values<'a>(assertion: &'a Assertion, names: &[&str]) -> BTreeSet<&'a str> {
    let is_named = |name: &str| names.iter().any(|usual| usual.eq_ignore_ascii_case(name));
    let named = assertion.attributes.iter().filter(|(name, _)| is_named(name));
    named.flat_map(|(_, values)| values).map(String::as_str).collect()
}
