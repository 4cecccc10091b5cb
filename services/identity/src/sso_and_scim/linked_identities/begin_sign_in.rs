use api::identity::v1::{BeginSocialSignInRequest, BeginSocialSignInResponse};
use kernel::{Fields, Malformed, parse_id};
use sea_orm::{ColumnTrait as _, QueryFilter as _};
use service::Caller;

use super::linking;
use crate::{
    Identity,
    authentication::{
        sessions::own_session,
        sign_in::{Challenge, recent_factor_step_up::require_recent_factor},
    },
    entity::social_provider,
    error::Error,
    foundation::{
        device::Device,
        links::parse_token,
        rate_limits::{SSO_SIGN_INS, lockout_duration::count_anonymous},
    },
    sso_and_scim::{
        directories::pending_authorisation::AuthorisationRequest, social_providers::protocol,
    },
};

/// Returns the URL at which a person signs in at a social provider.
///
/// A person who connects their account proves its factors first: otherwise a stolen session could add a stranger's
/// identity. The provider gets no `login_hint`, because the account's address may be unknown to it.
pub(crate) async fn begin_sign_in(
    identity: &Identity,
    caller: Option<Caller>,
    device: Device,
    request: BeginSocialSignInRequest,
) -> Result<BeginSocialSignInResponse, Error> {
    let BeginSocialSignInRequest {
        provider_id,
        link_token,
        connect,
        password,
        browser_token,
        return_state,
        application_id,
        prompt_login,
        max_age,
        locale,
        challenge_token,
        device: _,
    } = request;
    let mut fields = Fields::default();
    let provider_id = fields.read("provider_id", parse_id(&provider_id));
    if connect && !link_token.is_empty() {
        fields.reject("link_token", Malformed("either link_token or connect"));
    }
    let max_age_seconds = max_age.map(|it| it.seconds);
    let wanted = AuthorisationRequest {
        application_id,
        prompt_login,
        max_age_seconds,
        locale,
        return_state,
    };
    let pending = wanted.read(identity, &mut fields);
    let (Some(provider_id), Some(mut pending), true) =
        (provider_id, pending, fields.violations().is_empty())
    else {
        return Err(Error::Invalid(fields));
    };
    let provider = social_provider::active()
        .filter(social_provider::Column::Id.eq(provider_id))
        .one(identity.database.read())
        .await?
        .ok_or(Error::SocialProviderNotFound)?;

    if !challenge_token.is_empty() {
        Challenge::find(identity, &challenge_token).await?;
        pending.challenge_token = challenge_token;
    } else if connect {
        let caller = caller.ok_or(Error::TokenInvalid)?;
        pending.session = Some(own_session(&caller)?);
        linking::find_target(identity, &pending).await?;
        identity.require_presence(&caller, device.from, &password).await?;
        require_recent_factor(identity, &caller).await?;
    } else if !link_token.is_empty() {
        pending.link_token = Fields::only("link_token", parse_token(link_token))?;
        linking::find_target(identity, &pending).await?;
    }
    count_anonymous(identity, SSO_SIGN_INS, device.from).await?;
    let redirect = protocol::begin(identity, &provider, pending, browser_token).await?;
    Ok(BeginSocialSignInResponse { url: redirect.url, browser_token: redirect.browser_token })
}
