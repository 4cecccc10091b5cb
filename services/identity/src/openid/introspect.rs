use api::{
    identity::v1::{IntrospectTokenRequest, IntrospectTokenResponse},
    organisation::v1::GetClientRequest,
};
use kernel::Duration;
use service::LIFETIME_SECONDS;

use super::{client, grant::Grant};
use crate::{Identity, error::Error};

/// Says whether a token of the application is valid (RFC 7662).
///
/// About a token of another application, the answer is the same as about nonsense. A public
/// application cannot prove who it is, so it gets no answer.
pub(crate) async fn introspect(
    identity: &Identity,
    request: IntrospectTokenRequest,
) -> Result<IntrospectTokenResponse, Error> {
    let IntrospectTokenRequest { client_id, client_secret, token } = request;
    let asked = GetClientRequest { client_id, client_secret, ..Default::default() };
    let client = client::authenticate(identity, asked).await?;
    if client.application.public {
        return Err(Error::ClientInvalid);
    }
    let (openid, now) = (&identity.openid, identity.clock.now());
    let access = openid.access_tokens.open(&token);
    let is_refresh_token = access.is_none();
    let sealed = access.or_else(|| openid.refresh_tokens.open(&token));
    let grant = Grant::find(identity, sealed).await?;
    let grant = grant.filter(|it| it.user.is_some() && it.session.application_id == client.id);
    let Some(grant) = grant else { return Ok(IntrospectTokenResponse::default()) };

    let (issued_at, expires_at, is_current) = if is_refresh_token {
        let is_current = grant.generation == grant.session.generation;
        (grant.session.refreshed_at, grant.session.expires_at, is_current)
    } else {
        let end = grant.access_expires_at();
        (Some(end - Duration::seconds(LIFETIME_SECONDS)), end, now < end)
    };
    if !is_current {
        return Ok(IntrospectTokenResponse::default());
    }
    Ok(IntrospectTokenResponse {
        active: true,
        sub: grant.session.user_id.to_string(),
        scope: grant.session.scope,
        issued_at: issued_at.map(api::timestamp),
        expires_at: Some(api::timestamp(expires_at)),
        is_refresh_token,
    })
}
