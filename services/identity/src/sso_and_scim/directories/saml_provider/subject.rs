//! A person's lasting ID. It has one source, and no fallback.
//!
//! By default, providers send an address or a user name. Both pass to their next holder, who would get the account.

use api::identity::v1::DirectoryFailure::AnswerInvalid;
use saml::Assertion;

use crate::{entity::directory, sso_and_scim::directories::failure::Failure};

/// The length from which an ID counts as generated. Okta's have 20 characters.
const GENERATED_LENGTH: usize = 16;

/// Returns the subject of an assertion. `login_names` are the person's addresses and user names.
pub(super) fn read<'a>(
    row: &directory::Model,
    assertion: &'a Assertion,
    mut login_names: impl Iterator<Item = &'a str>,
) -> Result<&'a str, Failure> {
    let refuse =
        |why: String| Failure::new(AnswerInvalid, format!("{why}. {}", advice(row.issuer())));
    let (source, subject) = match row.saml_subject_attribute.as_str() {
        "" => match assertion.name_id.as_ref().filter(|name| name.is_persistent()) {
            Some(name) => ("the NameID", &name.value),
            None => return Err(refuse("the assertion has no persistent NameID".to_owned())),
        },
        name => match assertion.attributes.get(name).map(Vec::as_slice) {
            Some([subject]) => (name, subject),
            _ => {
                return Err(refuse(format!(
                    "the attribute {name} does not have exactly one value"
                )));
            }
        },
    };
    let is_subject =
        |name: &str| name.split(['@', '\\']).any(|part| part.eq_ignore_ascii_case(subject));
    if !is_generated(subject) || login_names.any(is_subject) {
        return Err(refuse(format!(
            "{source} looks like an address or a user name, which may pass to another person"
        )));
    }
    Ok(subject)
}

/// Returns true for a long text that has none of the signs of a login name.
fn is_generated(subject: &str) -> bool {
    subject.len() >= GENERATED_LENGTH
        && subject.bytes().all(|byte| byte.is_ascii_graphic() && !b"@.\\".contains(&byte))
        && !subject.bytes().all(|byte| byte.is_ascii_lowercase())
}

/// Says what to set. The entity ID only chooses the words.
fn advice(entity_id: &str) -> &'static str {
    if entity_id.starts_with("https://sts.windows.net/") {
        "Choose the object ID of Entra ID as the lasting ID"
    } else if entity_id.starts_with("http://www.okta.com/") {
        "In Okta, add the attribute statement user.id with the value user.id, and choose it as the lasting ID"
    } else if entity_id.ends_with("/adfs/services/trust") {
        "In AD FS, send the LDAP attribute objectGUID as the claim objectGUID, and choose it as the lasting ID"
    } else if entity_id.starts_with("https://accounts.google.com/") {
        "Google sends no lasting ID by SAML, so connect it with OpenID Connect"
    } else if entity_id.contains("/realms/") {
        "In Keycloak, set the client's Name ID format to persistent, and choose the NameID as the lasting ID"
    } else {
        "Have the provider send an ID that it generates and never reuses, as a persistent NameID or in an attribute"
    }
}
