//! Under *Require SSO*, an account at a directory's domain has only sessions that began there.
//!
//! So the directory locks out even a leaver who has never used it. The first platform owner is exempt, so that they can fix
//! an unavailable identity provider.

use db::{Connection, DbErr};
use kernel::Uuid;
use sea_orm::{ColumnTrait as _, EntityTrait as _, ExprTrait as _, QueryFilter as _};

use super::consent;
use crate::{
    Identity,
    authentication::sign_in::Policy,
    entity::{client_session, directory, session, user},
    error::Error,
};

/// Returns true if a user with this policy must sign in with SSO. Only *Require SSO* costs a query.
pub(crate) async fn applies(
    connection: &Connection,
    policy: Policy,
    user: &user::Model,
) -> Result<bool, DbErr> {
    Ok(policy.requires_sso && is_in_reach(connection, user).await?)
}

/// Returns true if a user must sign in with SSO. It may ask for their policy, so no transaction may be open.
pub(crate) async fn fetch(identity: &Identity, user: &user::Model) -> Result<bool, Error> {
    Ok(is_in_reach(identity.database.read(), user).await?
        && Policy::fetch(identity, user.id, None).await?.requires_sso)
}

/// Returns true if a user gets no password reset link. One who can leave a root instead needs it to get that far.
pub(crate) async fn prevents_reset(identity: &Identity, user: &user::Model) -> Result<bool, Error> {
    Ok(fetch(identity, user).await?
        && !consent::is_free_to_leave(identity.database.read(), user).await?)
}

async fn is_in_reach(connection: &Connection, user: &user::Model) -> Result<bool, DbErr> {
    Ok(!user.is_platform_owner && directory::is_on_at(connection, user.domain()).await?)
}

/// Ends the sessions and tokens that a user has begun without SSO, if they must use it. Returns true in that case.
pub(crate) async fn enforce(identity: &Identity, user: Uuid) -> Result<bool, Error> {
    let found = user::Entity::find_by_id(user).one(identity.database.read()).await?;
    let Some(found) = found else { return Ok(false) };
    let is_required = fetch(identity, &found).await?;
    if is_required {
        end_other_sessions(identity, user).await?;
    }
    Ok(is_required)
}

/// Ends the sessions of a user that began without SSO, and the tokens that applications got in such sessions.
///
/// Event: `identity.session.logout.v1`, for each session and application.
pub(crate) async fn end_other_sessions(identity: &Identity, user: Uuid) -> Result<(), DbErr> {
    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    user::lock(&tx, user).await?;
    let sessions = session::Column::UserId.eq(user).and(session::Column::EndsAt.is_null());
    let ended = session::lock_and_end(&tx, session::open(now).filter(sessions), now).await?;
    let grants = client_session::Column::UserId.eq(user);
    client_session::revoke(&tx, grants.and(client_session::Column::EndsAt.is_null()), now).await?;
    identity.tell_applications(&tx, &ended).await?;
    tx.commit().await?;
    identity.log_sign_outs(user, &ended, "sso_required");
    identity.mark_ended(&ended).await;
    Ok(())
}
