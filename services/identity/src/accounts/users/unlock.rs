use api::identity::v1::{UnlockUserRequest, UnlockUserResponse, UserChange};
use cache::RateLimited;
use kernel::{Fields, Time, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _, sea_query::Expr};
use service::Caller;

use super::blocked_devices::next_attempts;
use crate::{
    Identity,
    entity::user::{self, Column},
    error::Error,
    foundation::{
        events::publish_names, permissions::require_support, rate_limits::UNLOCKS_PER_ACCOUNT,
    },
};

/// Lifts the lockouts of an account, after wrong passwords or MFA codes.
///
/// Each time allows more guesses, so it has a rate limit. The lockout of a whole network stays, but no longer applies
/// to this account.
///
/// Needs `users.support` or `users.manage` at the platform. Event: `identity.user.changed.v1`.
pub(crate) async fn unlock(
    identity: &Identity,
    caller: &Caller,
    request: UnlockUserRequest,
) -> Result<UnlockUserResponse, Error> {
    let UnlockUserRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    require_support(identity, caller).await?;
    if let Err(RateLimited::Exceeded(retry_after)) =
        UNLOCKS_PER_ACCOUNT.check(&identity.cache, id).await
    {
        return Err(Error::TooManyAttempts { retry_after });
    }

    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    user::Entity::update_many()
        .col_expr(Column::Unlocks, Expr::value(user.unlocks.saturating_add(1)))
        .col_expr(Column::WrongCodes, Expr::value(0))
        .col_expr(Column::CodesPausedUntil, Expr::value(None::<Time>))
        .filter(Column::Id.eq(id))
        .exec(&*tx)
        .await?;
    let fields = vec!["lockout".to_owned()];
    publish_names(identity, &tx, UserChange::Updated, id, fields, Some(caller)).await?;
    tx.commit().await?;

    for attempt in next_attempts(identity, &user).await? {
        attempt.exempt().await;
    }
    Ok(UnlockUserResponse {})
}
