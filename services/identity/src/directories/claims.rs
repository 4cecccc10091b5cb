use api::identity::v1::DirectoryFailure::AnswerInvalid;
use kernel::{DisplayName, EmailAddress, Time};
use serde_json::Value;

use super::failure::Failure;
use crate::domain::issuer::IssuerKind;

/// A person, as a verified token of their directory describes them.
pub(super) struct Claims {
    pub subject: String,
    /// The address, or else a user name that looks like one.
    pub email: Option<EmailAddress>,
    /// True if the directory vouches for the address. `None` if it has left the claim out.
    pub is_verified: Option<bool>,
    pub name: Option<DisplayName>,
    /// The time at which the person has signed in there, if the directory says it.
    pub authenticated_at: Option<Time>,
    /// True if `amr` has `mfa` (RFC 8176).
    pub has_mfa: bool,
}

impl Claims {
    pub(super) fn read(kind: IssuerKind, claims: &Value) -> Result<Self, Failure> {
        let text = |name: &str| claims[name].as_str().unwrap_or_default();
        let subject = text(kind.subject_claim());
        if !(1..=255).contains(&subject.len()) || subject.contains(char::is_control) {
            return Err(Failure::new(
                AnswerInvalid,
                format!("the token has no usable claim {}", kind.subject_claim()),
            ));
        }
        let email = EmailAddress::parse(text("email")).ok();
        // A private Google account can have an employer's address. Only those of a Workspace have `hd`.
        let is_managed = kind != IssuerKind::Google || !text("hd").is_empty();
        let vouches = match &claims[kind.address_claim()] {
            Value::Null => None,
            value => Some(*value == true || *value == "true" || *value == "1" || *value == 1),
        };
        let full_name = format!("{} {}", text("given_name"), text("family_name"));
        Ok(Self {
            subject: subject.to_owned(),
            is_verified: vouches.map(|it| it && is_managed && email.is_some()),
            email: email.or_else(|| EmailAddress::parse(text("preferred_username")).ok()),
            name: DisplayName::parse(text("name"))
                .or_else(|_| DisplayName::parse(full_name.trim()))
                .ok(),
            authenticated_at: claims["auth_time"]
                .as_f64()
                .and_then(|seconds| Time::from_timestamp(seconds as i64, 0)),
            has_mfa: claims["amr"]
                .as_array()
                .is_some_and(|methods| methods.iter().any(|it| it == "mfa")),
        })
    }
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
