use api::{identity::v1::ApplicationLogoutDue, organisation::v1::GetClientRequest};
use kernel::{Duration, Uuid, parse_id};
use serde_json::json;
use url::Url;

use super::{client, jwt, keys};
use crate::{
    Identity,
    entity::{client_session, id_token_key::Algorithm},
    error::Error,
};

/// Lifetime of a back-channel logout token. Each delivery attempt has a new one.
const LOGOUT_TOKEN_LIFETIME: Duration = Duration::minutes(2);

/// The application that gets a logout token.
pub(crate) struct LogoutTarget {
    pub url: Url,
    /// The root of the application's organisation.
    pub root: Uuid,
    client_id: String,
    algorithm: Algorithm,
}

/// Finds the target of a logout. `None` if the application was removed, or has no URL for logout tokens.
pub(crate) async fn find_target(
    identity: &Identity,
    application: Uuid,
) -> Result<Option<LogoutTarget>, Error> {
    let request = GetClientRequest { client_id: application.to_string(), ..Default::default() };
    let Some(client) = client::find(identity, request).await? else { return Ok(None) };
    let root =
        client.root.ok_or_else(|| Error::Internal("an application without a root".to_owned()))?;
    let url = Url::parse(&client.application.backchannel_logout_url).ok();
    Ok(url.map(|url| LogoutTarget {
        url,
        root,
        client_id: client.application.client_id.clone(),
        algorithm: client.algorithm(),
    }))
}

/// Writes and signs a logout token (OpenID Connect Back-Channel Logout, section 2.4).
pub(crate) async fn write(
    identity: &Identity,
    target: &LogoutTarget,
    logout: ApplicationLogoutDue,
) -> Result<String, Error> {
    let subject = find_subject(identity, &logout).await?;
    let ApplicationLogoutDue { session_id, user_id: _, application_id: _ } = logout;
    let key = keys::signing(identity, target.algorithm).await?;
    let now = identity.clock.now().timestamp();
    let claims = json!({
        "iss": identity.public_url,
        "sub": subject,
        "aud": target.client_id,
        "iat": now,
        "exp": now + LOGOUT_TOKEN_LIFETIME.num_seconds(),
        "jti": identity.clock.new_id().to_string(),
        "sid": session_id,
        "events": { "http://schemas.openid.net/event/backchannel-logout": {} },
    });
    jwt::sign(&key, "logout+jwt", claims)
}

/// Returns the `sub` of the sign-in that has ended. Events hold no personal data, so they have no former subject.
async fn find_subject(identity: &Identity, logout: &ApplicationLogoutDue) -> Result<String, Error> {
    if let (Ok(sid), Ok(id)) = (parse_id(&logout.session_id), parse_id(&logout.application_id))
        && let Some(row) = client_session::find_by_sid(identity.database.read(), sid, id).await?
    {
        return Ok(row.subject());
    }
    // The sign-in was pruned. The organisation service keeps former subjects for longer, also after an erasure.
    let request = GetClientRequest {
        client_id: logout.application_id.clone(),
        user_id: logout.user_id.clone(),
        ..Default::default()
    };
    let former = client::find(identity, request).await?.map(|client| client.former_subject);
    Ok(former.filter(|it| !it.is_empty()).unwrap_or_else(|| logout.user_id.clone()))
}
