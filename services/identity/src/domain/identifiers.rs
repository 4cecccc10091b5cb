//! The identifiers by which a directory knows people: SSO subjects and SCIM `externalId`s.
//!
//! Only a UUID or a user ID of Okta is *stable*: no provider gives it to a second person. A number or a nickname says
//! nothing about who somebody is.

use kernel::parse_id;

/// Returns a stable identifier in the spelling in which it is compared, and `None` for any other.
pub(crate) fn stable(identifier: &str) -> Option<String> {
    let is_okta = identifier.strip_prefix("00u").is_some_and(|rest| {
        rest.len() == 17 && rest.bytes().all(|byte| byte.is_ascii_alphanumeric())
    });
    if is_okta { Some(identifier.to_owned()) } else { uuid(identifier) }
}

/// Returns true if both identifiers are stable, and equal.
pub(crate) fn are_equal(one: Option<&str>, other: Option<&str>) -> bool {
    one.and_then(stable).is_some_and(|one| Some(one) == other.and_then(stable))
}

/// Returns true if both identifiers are stable, and not equal.
pub(crate) fn differ(one: Option<&str>, other: Option<&str>) -> bool {
    one.and_then(stable).zip(other.and_then(stable)).is_some_and(|(one, other)| one != other)
}

/// Returns the spellings under which an identifier is looked up.
pub(crate) fn spellings(identifier: &str) -> Vec<String> {
    let mut all = vec![identifier.to_owned()];
    let others = uuid(identifier).into_iter().flat_map(|lower| [lower.to_ascii_uppercase(), lower]);
    all.extend(others.filter(|other| other != identifier));
    all
}

/// Returns true for a subject that is or contains an address, and so passes to the mailbox's next holder.
pub(crate) fn is_address(subject: &str) -> bool {
    subject.contains('@')
}

fn uuid(identifier: &str) -> Option<String> {
    Some(identifier.to_ascii_lowercase()).filter(|lower| parse_id(lower).is_ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    const UUID: &str = "0a21f0f2-8d2a-4f8e-bf98-7363c4aed4ef";
    const OKTA: &str = "00ub0oNGTSWTBKOLGLNR";

    #[test]
    fn only_a_uuid_or_an_okta_identifier_is_compared() {
        assert!(are_equal(Some(UUID), Some(&UUID.to_uppercase())));
        assert!(are_equal(Some(OKTA), Some(OKTA)));
        assert!(differ(Some(OKTA), Some(&OKTA.to_lowercase())) && differ(Some(OKTA), Some(UUID)));
        let almost_okta = ["00ub0oNGTSWTBKOLGLN", "00ub0oNGTSWTBKOLGLN.", "00ub0oNGTSWTBKOLGLNRX"];
        for reusable in ["", "jsmith", "10442", "ada@staff.example"].into_iter().chain(almost_okta)
        {
            assert!(!are_equal(Some(reusable), Some(reusable)), "{reusable}");
            assert!(!differ(Some(reusable), Some(UUID)), "{reusable}");
        }
        assert!(!are_equal(None, None) && !differ(None, Some(UUID)));
    }
}
