use std::collections::HashMap;

use api::identity::v1::DirectoryFailure::AnswerInvalid;
use kernel::{DisplayName, EmailAddress, PersonName, Time};
use serde_json::Value;

use super::{failure::Failure, provider::json};
use crate::domain::{issuer::IssuerKind, name_parts};

/// A greater `auth_time` is in milliseconds. Read as seconds, it would make every sign-in look recent.
const LAST_PLAUSIBLE_SECOND: i64 = 100_000_000_000;

/// A person, as a verified token of their directory describes them.
pub(crate) struct Claims {
    pub subject: String,
    /// The address, or else a user name that looks like one.
    pub email: Option<EmailAddress>,
    /// The user names that look like addresses. Nothing vouches for them.
    pub user_names: Vec<EmailAddress>,
    /// True if the directory vouches for the address. `None` if it has left the claim out.
    pub is_verified: Option<bool>,
    pub name: Option<PersonName>,
    /// The time at which the person has signed in there, if the directory says it.
    pub authenticated_at: Option<Time>,
    /// True if `amr` has `mfa` (RFC 8176).
    pub has_mfa: bool,
    /// The reason why userinfo was needed, but not used.
    pub user_info_failure: Option<String>,
    /// All claims, for a trial sign-in.
    pub all: Value,
}

impl Claims {
    pub(super) fn read(kind: IssuerKind, claims: &Value) -> Result<Self, Failure> {
        let text = |name: &str| json::text(&claims[name]);
        let exact = |name: &str| claims[name].as_str().unwrap_or_default();
        let subject = exact(kind.subject_claim());
        if !(1..=255).contains(&subject.len()) || subject.contains(char::is_control) {
            return Err(Failure::new(
                AnswerInvalid,
                format!("the token has no usable claim {}", kind.subject_claim()),
            ));
        }
        let email = EmailAddress::parse(text("email")).ok();
        // A private Google account can have an employer's address. Only those of a Workspace have `hd`.
        let is_managed = kind != IssuerKind::Google || !exact("hd").is_empty();
        let vouches = match &claims[kind.address_claim()] {
            Value::Null => None,
            value if kind == IssuerKind::Entra && (*value == "1" || *value == 1) => Some(true),
            value => Some(*value == true || *value == "true"),
        };
        let user_names = ["preferred_username", "upn"].map(|it| EmailAddress::parse(text(it)));
        let user_names = Vec::from_iter(user_names.into_iter().flatten());
        Ok(Self {
            subject: subject.to_owned(),
            is_verified: vouches.map(|it| it && is_managed && email.is_some()),
            email: email.or_else(|| user_names.first().cloned()),
            user_names,
            name: read_name(claims),
            authenticated_at: json::time(&claims["auth_time"])
                .filter(|at| at.timestamp() <= LAST_PLAUSIBLE_SECOND),
            has_mfa: json::has(&claims["amr"], "mfa"),
            user_info_failure: None,
            all: claims.clone(),
        })
    }

    /// Returns the claims as a trial sign-in shows them.
    pub(crate) fn shown(&self) -> HashMap<String, String> {
        show(&self.all)
    }

    pub(super) fn verified_email(&self) -> Option<&EmailAddress> {
        self.email.as_ref().filter(|_| self.is_verified == Some(true))
    }

    pub(super) fn has_unusable_email(&self) -> bool {
        let email = &self.all["email"];
        !json::list(email).is_empty() && EmailAddress::parse(json::text(email)).is_err()
    }

    pub(super) fn has_amr(&self) -> bool {
        !json::list(&self.all["amr"]).is_empty()
    }
}

/// Returns the members of an object as a trial sign-in shows them.
pub(super) fn show(claims: &Value) -> HashMap<String, String> {
    let cut = |text: &str| String::from_iter(text.chars().take(500));
    let shown = claims.as_object().into_iter().flatten().filter(|(name, value)| {
        !value.is_null() && !matches!(name.as_str(), "nonce" | "at_hash" | "c_hash")
    });
    shown.take(100).map(|(name, value)| (cut(name), cut(&value.to_string()))).collect()
}

/// Prefers the two parts of a name to `name`, which is often written for an address book.
pub(super) fn read_name(claims: &Value) -> Option<PersonName> {
    let [given, family] =
        ["given_name", "family_name"].map(|part| json::text(&claims[part]).trim());
    let joined = DisplayName::parse(&kernel::full_name(given, family)).ok();
    let whole = DisplayName::parse(json::text(&claims["name"])).ok();
    let name =
        if given.is_empty() || family.is_empty() { whole.or(joined) } else { joined.or(whole) };
    Some(name_parts::from_directory(name?, given, family))
}

/// Adds the claims of userinfo to those of an ID token with the same subject.
pub(super) fn add_user_info(claims: &mut Value, info: &Value) -> Result<(), Failure> {
    let address = |of: &Value| EmailAddress::parse(json::text(&of["email"])).ok();
    let has_email = |of: &Value| !json::list(&of["email"]).is_empty();
    if has_email(info) {
        if has_email(claims) && address(claims) != address(info) {
            return Err(Failure::new(
                AnswerInvalid,
                "userinfo names another email address than the ID token",
            ));
        }
        // The address and its verdict must come from the same place.
        for name in ["email", "email_verified"] {
            claims[name] = info[name].clone();
        }
    }
    for name in ["name", "given_name", "family_name", "preferred_username"] {
        if !json::text(&info[name]).is_empty() {
            claims[name] = info[name].clone();
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_the_claim_of_its_kind_vouches_for_an_address() {
        let verdict = |kind, mut claims: Value| {
            claims["sub"] = json!("1");
            claims["oid"] = json!("2");
            Claims::read(kind, &claims).unwrap().is_verified
        };
        let ada = "ada@staff.example";
        assert_eq!(
            verdict(IssuerKind::Standard, json!({"email": ada, "email_verified": "true"})),
            Some(true)
        );
        assert_eq!(
            verdict(IssuerKind::Standard, json!({"email": ada, "email_verified": "false"})),
            Some(false)
        );
        assert_eq!(verdict(IssuerKind::Standard, json!({"email": ada, "xms_edov": true})), None);
        assert_eq!(
            verdict(
                IssuerKind::Standard,
                json!({"preferred_username": ada, "email_verified": true})
            ),
            Some(false)
        );
        assert_eq!(verdict(IssuerKind::Entra, json!({"email": ada, "email_verified": true})), None);
        assert_eq!(verdict(IssuerKind::Entra, json!({"email": ada, "xms_edov": "1"})), Some(true));
        assert_eq!(
            verdict(IssuerKind::Google, json!({"email": ada, "email_verified": true})),
            Some(false)
        );
        assert_eq!(
            verdict(
                IssuerKind::Google,
                json!({"email": ada, "email_verified": true, "hd": "staff.example"})
            ),
            Some(true)
        );
    }
}
