use api::identity::v1::{
    RemoveDirectoryIdentityRequest, RemoveDirectoryIdentityResponse, UserChange,
};
use kernel::{Fields, parse_id};
use sea_orm::ColumnTrait;
use service::Caller;

use crate::{
    Identity,
    entity::{ticket, user},
    error::Error,
    events::publish_names,
    permissions::require_manager,
};

/// Separates an account from its directory, and ends the sessions that began there. The person can ask for a password.
///
/// Needs `users.manage` at the platform. The call is idempotent. Event: `identity.user.changed.v1`.
pub(crate) async fn remove_identity(
    identity: &Identity,
    caller: &Caller,
    request: RemoveDirectoryIdentityRequest,
) -> Result<RemoveDirectoryIdentityResponse, Error> {
    let RemoveDirectoryIdentityRequest { user_id } = request;
    let id = Fields::only("user_id", parse_id(&user_id))?;
    require_manager(identity, caller).await?;

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    if user.is_platform_owner && caller.subject != id {
        return Err(Error::PlatformOwner);
    }
    if user::separate(&tx, user::Column::Id.eq(id), now).await?.is_empty() {
        return Ok(RemoveDirectoryIdentityResponse {});
    }
    // A sign-in that waits for its second factor would link the account again.
    ticket::end_purpose(&tx, id, ticket::Purpose::SecondFactor, now).await?;
    let ended = identity.end_directory_sessions(&tx, &[id]).await?;
    publish_names(
        identity,
        &tx,
        UserChange::Updated,
        id,
        vec!["directory_id".to_owned()],
        Some(caller),
    )
    .await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(RemoveDirectoryIdentityResponse {})
}
