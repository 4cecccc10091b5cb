use api::identity::v1::{
    DeleteSocialProviderRequest, DeleteSocialProviderResponse, SocialProviderChanged,
};
use kernel::{Fields, parse_id};
use sea_orm::EntityTrait as _;
use service::Caller;

use super::{publish_change, unlink_notices};
use crate::{
    Identity,
    entity::{session, social_provider},
    error::Error,
    foundation::permissions::require_owner,
};

/// Deletes a social provider with its linked identities. Only the platform owner may do this.
///
/// The provider may be compromised, so the social sessions of its people end. They get an email later.
///
/// The call is idempotent. Events: `identity.social_provider.changed.v1`, `identity.session.logout.v1`.
pub(crate) async fn delete(
    identity: &Identity,
    caller: &Caller,
    request: DeleteSocialProviderRequest,
) -> Result<DeleteSocialProviderResponse, Error> {
    let DeleteSocialProviderRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    require_owner(identity, caller).await?;

    identity.end_full_batches(session::of_social_provider(id, identity.clock.now())).await?;
    let tx = identity.database.begin().await?;
    let Some(provider) = social_provider::lock(&tx, id).await? else {
        return Ok(DeleteSocialProviderResponse {});
    };
    // The replay after a restore emails nobody, because the addresses may be outdated too.
    if !caller.is_usher() {
        unlink_notices::queue(&tx, &provider, identity.clock.now()).await?;
    }
    let ended = session::end_of_social_provider(&tx, id, identity.clock.now()).await?;
    identity.tell_applications(&tx, &ended).await?;
    social_provider::Entity::delete_by_id(id).exec(&*tx).await?;
    db::resource_keys::release(&tx, id).await?;
    let change = SocialProviderChanged { is_deleted: true, ..Default::default() };
    publish_change(identity, &tx, caller, id, change).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(DeleteSocialProviderResponse {})
}
