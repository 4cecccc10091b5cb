use api::identity::v1::{
    CreateSocialProviderRequest, CreateSocialProviderResponse, SocialProvider,
    SocialProviderChanged,
};
use kernel::{Fields, Malformed, Mask, parse_key};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, IntoActiveModel as _, QueryFilter as _, QuerySelect as _,
    sea_query::LockType,
};
use service::Caller;

use super::{describe, publish_change, settings};
use crate::{
    Identity,
    entity::{
        resource_key,
        social_provider::{Entity, Model},
        user,
    },
    error::Error,
    foundation::{idempotency::request_key, permissions::require_operator},
};

/// Social providers of the platform.
const MAX_SOCIAL_PROVIDERS: usize = 10;

/// Creates a social provider, without calling it. Only the operator may do this.
///
/// Event: `identity.social_provider.changed.v1`.
pub(crate) async fn create(
    identity: &Identity,
    caller: &Caller,
    request: CreateSocialProviderRequest,
) -> Result<CreateSocialProviderResponse, Error> {
    let mut fields = Fields::default();
    let key = request_key(identity, caller, &request, &request.request_id, &mut fields);
    let CreateSocialProviderRequest { social_provider, request_id: _, resource_key, as_draft } =
        request;
    let resource_key = fields.read_optional("resource_key", &resource_key, parse_key).flatten();
    require_operator(identity, caller).await?;
    let wanted = social_provider.unwrap_or_default();
    if wanted.preset != i32::from(wanted.preset()) {
        fields.reject("social_provider.preset", Malformed("google, microsoft or none"));
    }
    let issuer = settings::parse_issuer(identity, wanted.preset(), wanted.issuer.trim());
    let mut row = Model {
        id: identity.clock.new_id(),
        version: 1,
        preset: wanted.preset,
        issuer: fields.read("social_provider.issuer", issuer).unwrap_or_default(),
        is_draft: as_draft,
        created_at: identity.clock.now(),
        ..Default::default()
    };
    settings::apply(
        identity,
        &mut row,
        &wanted,
        &Mask::of(&SocialProvider::CHANGEABLE),
        &mut fields,
    )?;
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }

    let tx = identity.database.begin().await?;
    if let Some(first) = key.claim(&tx, identity.clock.now()).await? {
        return Ok(first);
    }
    // There is one owner, so this lock lets one call count at a time.
    let owner = user::Entity::find().filter(user::Column::IsPlatformOwner.eq(true));
    owner.lock(LockType::Update).one(&*tx).await?;
    resource_key::claim(&tx, resource_key::SOCIAL_PROVIDER, resource_key.as_deref(), row.id)
        .await?;
    let others = Entity::find().all(&*tx).await?;
    if others.iter().any(|it| it.issuer == row.issuer) {
        return Err(Error::SocialProviderExists);
    }
    if others.len() >= MAX_SOCIAL_PROVIDERS {
        return Err(Error::TooManySocialProviders);
    }
    Entity::insert(row.clone().into_active_model()).exec_without_returning(&*tx).await?;
    publish_change(identity, &tx, caller, row.id, SocialProviderChanged::default()).await?;
    let social_provider = Some(describe(identity, row));
    Ok(key.commit(tx, CreateSocialProviderResponse { social_provider }).await?)
}
