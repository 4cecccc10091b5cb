use api::identity::v1::{
    RemoveDirectoryIdentityRequest, RemoveDirectoryIdentityResponse, UserChange,
};
use kernel::{Fields, parse_id};
use sea_orm::{ActiveModelTrait as _, ColumnTrait, IntoActiveModel as _};
use service::Caller;

use crate::{
    Identity,
    entity::{directory, directory_binding, directory_conflict::vouches, ticket, user},
    error::Error,
    foundation::{
        bindings, events::publish_names, links::revocation, permissions::require_manager,
    },
};

/// Separates an account from its directory, and ends the sessions that began there.
///
/// An account that a directory provisions stays provisioned. It gets no password, and needs a new binding for SSO.
/// The provisioning ends too if the directory is a root's own, or the address is outside its domains.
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
    let mut user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    if user.is_platform_owner && caller.subject != id {
        return Err(Error::PlatformOwner);
    }
    // A vouch would bind the account again.
    vouches::withdraw(&tx, id).await?;
    bindings::keep_leaver_out(identity, &tx, &user).await?;
    if let Some(directory) = user.provisioned_by
        && directory::owner_of_domain(&tx, user.domain()).await? != Some((directory, None))
    {
        directory_binding::release(&mut user);
        user.updated_at = user.next_update(now);
        user.into_active_model().reset_all().update(&*tx).await?;
        let fields = vec!["provisioned_by_id".to_owned()];
        publish_names(identity, &tx, UserChange::Updated, id, fields, Some(caller)).await?;
    }
    if directory_binding::unlink(&tx, user::Column::Id.eq(id), now).await?.is_empty() {
        tx.commit().await?;
        return Ok(RemoveDirectoryIdentityResponse {});
    }
    // A sign-in that waits for its second factor would link the account again.
    revocation::end_purpose(&tx, id, ticket::Purpose::SecondFactor, now).await?;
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
