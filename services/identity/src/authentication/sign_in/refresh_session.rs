use api::identity::v1::{RefreshSessionRequest, RefreshSessionResponse};

use sea_orm::{ExprTrait as _, entity::prelude::*, sea_query::Expr};

use super::step_up::require_strength;
use crate::{
    Identity, authentication::sessions::tokens::CLIENT_IDLE_TIMEOUT, entity::session, error::Error,
};

/// Exchanges a refresh token for new tokens.
///
/// Each refresh token can be used once. A second use means that somebody has a copy, and nobody can tell who
/// is the right user. So the session ends for both. The refresh token of a browser can be used again and
/// again. The session of a suspended user is not refreshed.
///
/// If the person needs more than the session has proved, they get a challenge. The refresh token stays valid.
pub(crate) async fn refresh_session(
    identity: &Identity,
    request: RefreshSessionRequest,
) -> Result<RefreshSessionResponse, Error> {
    let RefreshSessionRequest { refresh_token } = request;
    let sealed = identity.refresh_key.open(&refresh_token).ok_or(Error::RefreshTokenInvalid)?;

    let signed_in = identity.find_signed_in(sealed.id).await?;
    let signed_in = signed_in.filter(|(session, _)| session.generation == sealed.generation);
    if let Some((session, user)) = &signed_in {
        require_strength(identity, session, user).await?;
    }
    if sealed.generation == session::BROWSER {
        let (session, user) = signed_in.ok_or(Error::RefreshTokenInvalid)?;
        identity.prolong(&session).await?;
        let tokens = Some(identity.session_tokens(&user, &session)?);
        return Ok(RefreshSessionResponse { tokens, user: Some(user.into()) });
    }

    let now = identity.clock.now();
    let until =
        signed_in.as_ref().map_or(now, |(session, _)| session.limit(now + CLIENT_IDLE_TIMEOUT));
    let tx = identity.database.begin().await?;
    let rotated = session::Entity::update_many()
        .col_expr(session::Column::Generation, Expr::col(session::Column::Generation).add(1))
        .col_expr(session::Column::LastUsedAt, Expr::value(now))
        .col_expr(session::Column::ExpiresAt, Expr::value(until))
        .filter(session::Column::Id.eq(sealed.id))
        .filter(session::Column::Generation.eq(sealed.generation))
        .filter(session::Column::RevokedAt.is_null())
        .filter(session::Column::ExpiresAt.gt(now))
        .exec(&*tx)
        .await?;
    if rotated.rows_affected == 0 {
        let session = session::Entity::find_by_id(sealed.id).one(&*tx).await?;
        let session = session.ok_or(Error::RefreshTokenInvalid)?;
        if session.generation <= sealed.generation || session.revoked_at.is_some() {
            return Err(Error::RefreshTokenInvalid);
        }
        identity.end_session(&tx, session.id).await?;
        tx.commit().await?;
        identity.mark_ended(&[session.id]).await;
        return Err(Error::RefreshTokenReused);
    }
    // A suspension since the read above has ended the session, and so has prevented the update.
    let (session, user) = signed_in.ok_or(Error::RefreshTokenInvalid)?;
    let session = session::Model { generation: sealed.generation + 1, ..session };
    tx.commit().await?;
    let tokens = Some(identity.session_tokens(&user, &session)?);
    Ok(RefreshSessionResponse { tokens, user: Some(user.into()) })
}
