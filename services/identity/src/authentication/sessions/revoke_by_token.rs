use api::identity::v1::{RevokeRefreshTokenRequest, RevokeRefreshTokenResponse};

use crate::{Identity, error::Error};

/// Ends the session of a refresh token. It asks no policy, so a session that cannot be refreshed can still end.
///
/// An earlier token of the session is enough, because using it would end the session, too.
pub(crate) async fn revoke_by_token(
    identity: &Identity,
    request: RevokeRefreshTokenRequest,
) -> Result<RevokeRefreshTokenResponse, Error> {
    let RevokeRefreshTokenRequest { refresh_token } = request;
    if let Some(sealed) = identity.refresh_key.open(&refresh_token) {
        let tx = identity.database.begin().await?;
        identity.end_session(&tx, sealed.id).await?;
        tx.commit().await?;
        identity.mark_ended(&[sealed.id]).await;
    }
    Ok(RevokeRefreshTokenResponse {})
}
