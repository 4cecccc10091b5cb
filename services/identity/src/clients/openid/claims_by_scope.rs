use api::{identity::v1::GetUserInfoResponse, organisation::v1::Application};
use serde_json::Value;

use super::client::Client;
use crate::{
    domain::client_scope::has,
    entity::{
        client_session,
        profile::{Profile, is_confirmed},
    },
};

/// The claims that an application can ask for by name, and the scopes that each belongs to.
const CLAIMS: [(&str, &[&str]); 10] = [
    ("preferred_username", &["profile"]),
    ("name", &["profile"]),
    ("given_name", &["profile"]),
    ("family_name", &["profile"]),
    ("locale", &["profile"]),
    ("zoneinfo", &["profile"]),
    ("updated_at", &["profile"]),
    ("email", &["email"]),
    ("phone_number", &["phone"]),
    // Most ready-made programs ask for `profile`, and know nothing of `organisations`.
    ("roles", &["profile", "organisations"]),
];

/// The parameter `claims` of an authorisation request (OpenID Connect Core, section 5.5).
///
/// An application can ask for single claims instead of whole scopes. Unknown claims are ignored, as the
/// standard demands. An application must expect that any claim is missing, even an essential one.
#[derive(Default)]
pub(super) struct ClaimsRequest(Value);

impl ClaimsRequest {
    /// Parses the parameter. It can be empty. `None` if it is not the JSON that the standard describes.
    pub(super) fn parse(text: &str) -> Option<Self> {
        if text.is_empty() {
            return Some(Self::default());
        }
        let claims: Value = serde_json::from_str(text).ok()?;
        let is_valid_at = |place: &str| claims[place].is_null() || claims[place].is_object();
        let is_valid = claims.is_object() && is_valid_at("userinfo") && is_valid_at("id_token");
        is_valid.then_some(Self(claims))
    }

    /// Returns the claims that `userinfo` or the `id_token` must contain, separated by spaces. `allowed` are the
    /// scopes that the application may ask for.
    pub(super) fn named(&self, place: &str, allowed: &[String]) -> String {
        // `email_verified` comes with `email`, and says nothing without it.
        let is_named = |claim: &str| {
            let is_there = |name: &str| self.0[place].get(name).is_some();
            is_there(claim) || claim == "email" && is_there("email_verified")
        };
        let names = CLAIMS.iter().filter(|(claim, of)| is_named(claim) && is_allowed(of, allowed));
        names.map(|(claim, _)| *claim).collect::<Vec<_>>().join(" ")
    }

    /// Returns the only person who may sign in, if the application names one (`sub`).
    pub(super) fn subject(&self) -> Option<&str> {
        let places = ["id_token", "userinfo"];
        places.into_iter().find_map(|place| self.0[place]["sub"]["value"].as_str())
    }

    /// Returns the values of `acr` that the application accepts, if it names some (5.5.1.1).
    pub(super) fn acr_values(&self) -> impl Iterator<Item = &str> {
        let acr = &self.0["id_token"]["acr"];
        let values = acr["values"].as_array().into_iter().flatten();
        values.chain([&acr["value"]]).filter_map(Value::as_str)
    }
}

/// Returns true if an application may still ask for all these claims.
pub(super) fn are_allowed(claims: &str, allowed: &[String]) -> bool {
    let mut named = CLAIMS.iter().filter(|(claim, _)| has(claims, claim));
    named.all(|(_, scopes)| is_allowed(scopes, allowed))
}

fn is_allowed(scopes: &[&str], allowed: &[String]) -> bool {
    allowed.iter().any(|it| scopes.contains(&it.as_str()))
}

/// Returns true if userinfo has the claim `organisations`.
///
/// An application that names attributes wants the claim, but most libraries ask only for the standard scopes.
fn has_organisations(session: &client_session::Model, application: &Application) -> bool {
    let wants_attributes = !application.attribute_keys.is_empty()
        && is_allowed(&["organisations"], &application.scopes);
    session.has_scope("organisations") || wants_attributes && session.has_scope("profile")
}

/// Returns true if the scopes or the single claims of a sign-in contain a claim.
pub(super) fn contain(scope: &str, claims: &str, claim: &str) -> bool {
    let by_scope =
        CLAIMS.iter().any(|(name, of)| *name == claim && of.iter().any(|it| has(scope, it)));
    by_scope || has(claims, claim)
}

/// Returns the answer of userinfo. `client` has the access that counts for the sign-in, if that includes `roles`.
pub(super) fn user_info(
    user: Profile,
    session: &client_session::Model,
    client: Option<&Client>,
) -> GetUserInfoResponse {
    let mut known = of_person(user, session, &session.scope, &session.claims);
    if let Some(client) = client {
        known.roles = client.roles.clone();
        known.has_roles = true;
        if has_organisations(session, &client.application) {
            known.organisations = client.organisations();
            known.has_organisations = true;
            known.has_more_organisations = client.has_more_access;
        }
    }
    known
}

/// Returns the claims about a person that these scopes and single claims contain, except the roles and the
/// organisations.
pub(super) fn of_person(
    user: Profile,
    session: &client_session::Model,
    scope: &str,
    claims: &str,
) -> GetUserInfoResponse {
    let may_know = |claim: &str| contain(scope, claims, claim);
    let text = |claim: &str, value: String| if may_know(claim) { value } else { String::new() };
    // The user name is the address, so `profile` alone must not reveal it.
    let has_user_name = may_know("preferred_username")
        && session.has_scope("profile")
        && session.has_scope("email");
    GetUserInfoResponse {
        sub: session.subject(),
        phone_number_verified: may_know("phone_number")
            && is_confirmed(&user.phone, &user.confirmed_phone),
        name: text("name", user.display_name),
        given_name: text("given_name", user.given_name),
        family_name: text("family_name", user.family_name),
        locale: text("locale", user.locale),
        zoneinfo: text("zoneinfo", user.time_zone),
        updated_at: may_know("updated_at").then(|| api::timestamp(user.updated_at)),
        preferred_username: if has_user_name { user.email.clone() } else { String::new() },
        email: text("email", user.email),
        phone_number: text("phone_number", user.phone),
        ..Default::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_known_and_allowed_claims_are_selected() {
        let text = r#"{
            "userinfo": {"name": {"essential": true}, "email": null, "phone_number": null, "zip": null},
            "id_token": {"auth_time": {"essential": true}, "sub": {"value": "ada"}},
            "more": 1
        }"#;
        let claims = ClaimsRequest::parse(text).unwrap();
        let allowed = ["profile", "email"].map(str::to_owned);
        assert_eq!(claims.named("userinfo", &allowed), "name email");
        assert_eq!(claims.subject(), Some("ada"));
        assert!(contain("openid", "name email", "name"));
        assert!(contain("openid profile", "", "name"));
        assert!(!contain("openid profile", "name", "email"));

        let none = ClaimsRequest::parse("").unwrap();
        assert_eq!((none.named("userinfo", &allowed).as_str(), none.subject()), ("", None));
        for wrong in ["name", "[]", r#"{"userinfo": ["name"]}"#, "1"] {
            assert!(ClaimsRequest::parse(wrong).is_none(), "{wrong}");
        }
    }
}
