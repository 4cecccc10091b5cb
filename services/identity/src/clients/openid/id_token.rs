use api::identity::v1::GetUserInfoResponse;
use kernel::{Uuid, parse_id};
use serde_json::{Value, json};

use super::{claims_by_scope, client::Client, jwt, keys::Key};
use crate::{
    Identity,
    entity::{client_session, profile::Profile},
    error::Error,
};

const TYPE: &str = "JWT";

/// Builds and signs the ID token of a sign-in (OpenID Connect Core, section 2).
///
/// Only the first ID token of a sign-in has the request's `nonce`. Those from a refresh do not (section 12.2).
///
/// The token has the claims that the application requested in the `claims` parameter. If the application has the
/// setting `id_token_claims`, the token also has the roles, and the claims of the granted scopes.
///
/// The token never lists the person's organisations. It must stay small, because applications send it back in the URL
/// of a sign-out.
pub(super) fn write(
    identity: &Identity,
    key: &Key,
    client: &Client,
    session: &client_session::Model,
    user: Profile,
) -> Result<String, Error> {
    let mut token = jwt::claims_of(identity, session);
    token["aud"] = json!(client.application.client_id);
    if session.generation == 1 && !session.nonce.is_empty() {
        token["nonce"] = json!(session.nonce);
    }
    let has_all = client.application.id_token_claims;
    let scope = if has_all { &*session.scope } else { "" };
    add_person(
        &mut token,
        claims_by_scope::of_person(user, session, scope, &session.id_token_claims),
    );
    if has_all || claims_by_scope::contain(scope, &session.id_token_claims, "roles") {
        token["roles"] = json!(client.roles);
    }
    jwt::sign(key, TYPE, token)
}

/// Adds the person's claims to the token, under the same names as in a userinfo response. Empty ones are left out.
fn add_person(token: &mut Value, person: GetUserInfoResponse) {
    if !person.email.is_empty() {
        token["email_verified"] = json!(true);
    }
    if !person.phone_number.is_empty() {
        token["phone_number_verified"] = json!(person.phone_number_verified);
    }
    if let Some(at) = person.updated_at {
        token["updated_at"] = json!(at.seconds);
    }
    let texts = [
        ("name", person.name),
        ("given_name", person.given_name),
        ("family_name", person.family_name),
        ("preferred_username", person.preferred_username),
        ("locale", person.locale),
        ("zoneinfo", person.zoneinfo),
        ("email", person.email),
        ("phone_number", person.phone_number),
    ];
    for (claim, text) in texts.into_iter().filter(|(_, text)| !text.is_empty()) {
        token[claim] = json!(text);
    }
}

/// The contents of an ID token that an application has sent back.
pub(super) struct Hint {
    pub client_id: String,
    /// The `sub` claim: the user id, or the `sub` that an imported person had at their previous provider. An imported
    /// value identifies a person only together with `client_id`.
    pub subject: String,
    /// The `sid` claim: the session in which the person signed in to the application.
    pub session: Uuid,
}

/// Reads an ID token that Usher has signed, even if it has expired. Returns `None` if `token` is anything else.
pub(super) async fn read(identity: &Identity, token: &str) -> Result<Option<Hint>, Error> {
    Ok(jwt::read(identity, TYPE, token).await?.and_then(|claims| {
        let client_id = claims["aud"].as_str()?.to_owned();
        let subject = claims["sub"].as_str()?.to_owned();
        Some(Hint { client_id, subject, session: parse_id(claims["sid"].as_str()?).ok()? })
    }))
}
