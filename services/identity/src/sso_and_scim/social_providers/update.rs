use api::identity::v1::{
    SocialProvider, UpdateSocialProviderRequest, UpdateSocialProviderResponse,
};
use kernel::{Fields, Mask, parse_id};
use service::Caller;

use super::{describe, save_change, settings};
use crate::{
    Identity,
    entity::social_provider,
    error::Error,
    foundation::permissions::require_operator,
    sso_and_scim::directories::{provider::Client, secret_health},
};

/// Changes the fields of a social provider that the mask names. Only the operator may do this.
///
/// Event: `identity.social_provider.changed.v1`.
pub(crate) async fn update(
    identity: &Identity,
    caller: &Caller,
    request: UpdateSocialProviderRequest,
) -> Result<UpdateSocialProviderResponse, Error> {
    let UpdateSocialProviderRequest { social_provider, update_mask, validate_only } = request;
    let wanted = social_provider.unwrap_or_default();
    let mut fields = Fields::default();
    let id = fields.read("social_provider.id", parse_id(&wanted.id));
    let mask =
        Mask::read(&mut fields, update_mask.unwrap_or_default().paths, &SocialProvider::CHANGEABLE);
    let Some(id) = id else { return Err(Error::Invalid(fields)) };
    require_operator(identity, caller).await?;

    let tx = identity.database.begin().await?;
    let before = social_provider::lock(&tx, id).await?.ok_or(Error::SocialProviderNotFound)?;
    if !db::etag_matches(&wanted.etag, before.version) {
        return Err(Error::EtagMismatch);
    }
    let mut row = before.clone();
    settings::apply(identity, &mut row, &wanted, &mask, &mut fields)?;
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    if row.is_draft {
        row.has_sent_token &= row.client_id == before.client_id
            && row.client_secret == before.client_secret
            && row.authorities == before.authorities
            && Client::from(&row).has_request_of(Client::from(&before));
    }
    // A dry run must not compare secrets, or its caller could guess the stored one without a limit.
    if !validate_only {
        row.is_secret_refused =
            secret_health::stays_refused(identity, Client::from(&before), Client::from(&row));
    }
    let named =
        Vec::from_iter(SocialProvider::CHANGEABLE.into_iter().filter(|name| mask.has(name)));
    save_change(identity, &tx, caller, &mut row, &named).await?;
    if !validate_only {
        tx.commit().await?;
    }
    Ok(UpdateSocialProviderResponse { social_provider: Some(describe(identity, row)) })
}
