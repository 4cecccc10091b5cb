//! The JWT with which a service account calls an application's API (RFC 9068).
//!
//! Usher's own API refuses it, because it has another key, issuer and audience. Userinfo refuses it, because it names
//! no sign-in (`grant`).

use kernel::Uuid;
use sea_orm::EntityTrait as _;
use serde::Deserialize;
use serde_json::json;
use service::ACCESS_TOKEN_SECONDS;

use super::{
    access_token::TYPE, client::Client, jwt, keys::Key, organisations_claim::OrganisationsClaim,
};
use crate::{Identity, entity::service_account, error::Error};

/// The claim `kind`, as in the tokens for Usher's own API. A person's token for an application has none.
const KIND: &str = "service";

/// The claims that introspection needs.
#[derive(Deserialize)]
pub(super) struct ServiceToken {
    pub sub: Uuid,
    pub aud: String,
    pub iat: i64,
    pub exp: i64,
    pub organisation_id: Option<Uuid>,
    /// The session of the account. Usher's own services have none.
    sid: Option<Uuid>,
}

/// Writes a token that is valid for ten minutes. `client` must hold the access of the account.
pub(super) fn write(
    identity: &Identity,
    key: &Key,
    client: &Client,
    account: &service_account::Model,
    organisation: Option<Uuid>,
) -> Result<String, Error> {
    let now = identity.clock.now().timestamp();
    let mut claims = json!({
        "iss": identity.public_url,
        "sub": account.id,
        "client_id": account.id,
        "aud": client.application.client_id,
        "iat": now,
        "exp": now + ACCESS_TOKEN_SECONDS,
        "jti": identity.clock.new_id(),
        "kind": KIND,
        "roles": client.roles,
    });
    OrganisationsClaim::of(client).add_to(&mut claims);
    if let Some(id) = organisation {
        claims["organisation_id"] = json!(id);
    }
    if let Some(id) = account.session_id {
        claims["sid"] = json!(id);
    }
    jwt::sign(key, TYPE, claims)
}

/// Reads a token that has not expired, and whose account still has the same session. `None` for all other texts.
///
/// Disabling the account replaces its session, as does revoking its secret or one of its scopes.
pub(super) async fn find_valid(
    identity: &Identity,
    token: &str,
) -> Result<Option<ServiceToken>, Error> {
    let claims = jwt::read(identity, TYPE, token).await?.filter(|claims| claims["kind"] == KIND);
    let token = claims.and_then(|claims| serde_json::from_value::<ServiceToken>(claims).ok());
    let now = identity.clock.now().timestamp();
    let Some(token) = token.filter(|it| now < it.exp) else { return Ok(None) };
    let account = service_account::Entity::find_by_id(token.sub);
    let account = account.one(identity.database.read()).await?;
    Ok(account.is_some_and(|it| it.session_id == token.sid).then_some(token))
}
