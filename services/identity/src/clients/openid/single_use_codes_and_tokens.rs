//! An authorisation code is redeemed once. So is an application's refresh token, but for a short grace period.

use kernel::{Duration, Sealed};

use super::grant::Grant;
use crate::{
    Identity,
    domain::client_scope::OFFLINE,
    entity::client_session::{self, Model},
    error::Error,
};

/// Grace period in which an application's used refresh token returns the same successor. Tabs may refresh at once.
const REFRESH_REUSE_TIMEOUT: Duration = Duration::minutes(1);
/// Lifetime of a refresh token with the scope `offline_access`.
const OFFLINE_TOKEN_LIFETIME: Duration = Duration::days(90);

/// Replaces a code or refresh token by the next refresh token. `None` if it was used before.
pub(super) async fn replace(
    identity: &Identity,
    generation: i32,
    session: Model,
) -> Result<Option<Model>, Error> {
    let now = identity.clock.now();
    let expires_at = match session.ends_at {
        Some(end) => end,
        None if session.has_scope(OFFLINE) => now + OFFLINE_TOKEN_LIFETIME,
        None => session.signed_in_at + identity.session_life,
    };
    let generation = generation + 1;
    let next = Model { generation, refreshed_at: Some(now), expires_at, ..session };
    if client_session::advance(&identity.database, &next).await? {
        return Ok(Some(next));
    }
    // A code has no second use. For a refresh token, another call may have been faster.
    if generation == 1 {
        return Ok(None);
    }
    let current = Grant::find(identity, Some(Sealed { id: next.id, generation })).await?;
    let current = current.filter(|it| it.user.is_some()).map(|it| it.session);
    Ok(current.filter(|it| {
        it.generation == generation
            && it.refreshed_at.is_some_and(|at| now < at + REFRESH_REUSE_TIMEOUT)
    }))
}
