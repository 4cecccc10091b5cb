use api::identity::v1::{RefreshSessionRequest, RefreshSessionResponse};

use super::{recent_factor_step_up::require_strength, sso::customer_limits};
use crate::{
    Identity, authentication::sessions::refresh_token_rotation::rotate, entity::session,
    error::Error,
};

/// Exchanges a refresh token for new tokens.
///
/// A client's refresh token can be used once ([`rotate`]), and that of a browser again and again. The session of a
/// suspended user is not refreshed.
///
/// If the person needs more than the session has proved, they get a challenge. The refresh token stays valid.
pub(crate) async fn refresh_session(
    identity: &Identity,
    request: RefreshSessionRequest,
) -> Result<RefreshSessionResponse, Error> {
    let RefreshSessionRequest { refresh_token } = request;
    let sealed = identity.refresh_key.open(&refresh_token).ok_or(Error::RefreshTokenInvalid)?;

    let signed_in = identity.find_signed_in(sealed.id).await?;
    let mut signed_in = signed_in.filter(|(session, _)| session.generation == sealed.generation);
    if let Some((session, user)) = &mut signed_in {
        customer_limits::recheck_mfa(identity, user.id, &mut session.methods).await?;
        require_strength(identity, session, user).await?;
    }
    if sealed.generation == session::BROWSER {
        let (session, user) = signed_in.ok_or(Error::RefreshTokenInvalid)?;
        identity.prolong(&session).await?;
        let tokens = Some(identity.session_tokens(&user, &session)?);
        return Ok(RefreshSessionResponse { tokens, user: Some(user.into()) });
    }

    let (session, user) = rotate(identity, sealed, signed_in).await?;
    let tokens = Some(identity.session_tokens(&user, &session)?);
    Ok(RefreshSessionResponse { tokens, user: Some(user.into()) })
}
