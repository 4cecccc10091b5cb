use api::{identity::v1::ApplicationLogoutDue, organisation::v1::GetClientRequest};
use kernel::{Duration, Uuid};
use serde_json::json;
use url::Url;

use super::{client, jwt, keys};
use crate::{Identity, error::Error};

/// Lifetime of a back-channel logout token. Each delivery attempt has a new one.
const LOGOUT_TOKEN_LIFETIME: Duration = Duration::minutes(2);

/// A logout token, and the URL of the application that gets it.
pub(crate) struct LogoutToken {
    pub url: Url,
    pub token: String,
    /// The root of the application's organisation.
    pub root: Uuid,
}

/// Writes the logout token that tells an application to sign a person out (OpenID Connect Back-Channel
/// Logout, section 2.4).
///
/// `None` if the application was removed, or has no URL for logout tokens.
pub(crate) async fn write(
    identity: &Identity,
    logout: ApplicationLogoutDue,
) -> Result<Option<LogoutToken>, Error> {
    let ApplicationLogoutDue { session_id, user_id, application_id } = logout;
    let client_request =
        GetClientRequest { client_id: application_id.clone(), ..Default::default() };
    let Some(client) = client::find(identity, client_request).await? else { return Ok(None) };
    let Ok(url) = Url::parse(&client.application.backchannel_logout_url) else { return Ok(None) };
    let key = keys::signing(identity, client.algorithm()).await?;
    let now = identity.clock.now().timestamp();
    let claims = json!({
        "iss": identity.public_url,
        "sub": user_id,
        "aud": application_id,
        "iat": now,
        "exp": now + LOGOUT_TOKEN_LIFETIME.num_seconds(),
        "jti": identity.clock.new_id().to_string(),
        "sid": session_id,
        "events": { "http://schemas.openid.net/event/backchannel-logout": {} },
    });
    Ok(Some(LogoutToken { url, root: client.root, token: jwt::sign(&key, "logout+jwt", claims)? }))
}
