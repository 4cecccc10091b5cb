//! Token exchange: an API calls the next one for the person (RFC 8693).

use api::{
    identity::v1::{IssueTokensResponse, TokenTarget},
    organisation::v1::GetClientRequest,
};
use kernel::{Fields, Malformed, parse_id};

use crate::{
    Identity,
    clients::openid::{
        access_token::{self, AccessToken},
        client::{self, Client},
        grant::Grant,
        keys,
        listed_apis::{self, ApiAccess, NOT_LISTED, Target},
        organisations_claim::NamedOrganisation,
        terms::GrantTerms,
    },
    entity::client_session,
    error::Error,
};

/// Token exchanges in a row, from one API to the next.
const MAX_TOKEN_EXCHANGES: usize = 4;

/// Exchanges a person's JWT for the caller for one to an API on the caller's list. It stores nothing.
///
/// The caller could introspect the presented token, and it must be active by the same rules.
pub(super) async fn issue(
    identity: &Identity,
    client_id: String,
    client_secret: String,
    subject_token: &str,
    wanted: TokenTarget,
    scope: &str,
) -> Result<IssueTokensResponse, Error> {
    let request =
        GetClientRequest { client_id, client_secret, access_only: true, ..Default::default() };
    let caller = client::authenticate_confidential(identity, request).await?;
    let presented = access_token::read(identity, subject_token).await?;
    let presented = presented.filter(|it| it.audience == Some(caller.id)).ok_or_else(inactive)?;
    let seconds = presented.expires_at.unwrap_or_default() - identity.clock.now().timestamp();
    if seconds <= 0 {
        return Err(inactive());
    }
    let mut actors = presented.actors.clone();
    actors.push(caller.application.client_id.clone());
    if actors.len() > MAX_TOKEN_EXCHANGES {
        return Err(Error::TargetInvalid("the token has passed through too many APIs"));
    }
    let requested = listed_apis::narrow(presented.requested_permissions.clone(), scope)?;
    let (session, caller) = find_sign_in(identity, &presented, &actors).await?;
    let (target, api) = find_target(identity, &caller, &session, wanted).await?;
    let access = ApiAccess::new(target, &caller, api, &session, requested);
    // All scopes but the permissions are rights in Usher.
    let scope = access.scope("");
    let key = keys::signing(identity, access.algorithm).await?;
    let claims = access_token::claims_for_api(identity, &caller, &session, &access, &scope);
    Ok(IssueTokensResponse {
        access_token: access_token::sign_exchanged(&key, &presented, &actors, claims)?,
        expires_in: Some(prost_types::Duration { seconds, nanos: 0 }),
        scope,
        ..Default::default()
    })
}

/// Returns the sign-in of an active token, and the last of `actors` with the access that it can pass on.
async fn find_sign_in(
    identity: &Identity,
    presented: &AccessToken,
    actors: &[String],
) -> Result<(client_session::Model, Client), Error> {
    let grant = Grant::find(identity, Some(presented.sealed)).await?;
    let session = grant.filter(|it| it.user.is_some()).ok_or_else(inactive)?.session;
    let first = client::find(identity, GrantTerms::of(&session).request()).await?;
    let first = first.filter(|it| it.admits(identity, &session)).ok_or_else(inactive)?;
    let has_list = presented.is_for_listed_api;
    let anywhere = NamedOrganisation::default();
    let last = listed_apis::follow(identity, first, &session, actors, has_list, anywhere).await?;
    Ok((session, last.ok_or_else(inactive)?))
}

/// Returns the API that the caller names, if it is on the caller's list and admits the sign-in.
async fn find_target(
    identity: &Identity,
    caller: &Client,
    session: &client_session::Model,
    wanted: TokenTarget,
) -> Result<(Target, Client), Error> {
    let TokenTarget { resource, audience, organisation_id } = wanted;
    let is_chosen = parse_id(&organisation_id).is_ok_and(|id| Some(id) == session.organisation_id);
    if !organisation_id.is_empty() && !is_chosen {
        return Err(Error::TargetInvalid("a token exchange cannot change the organisation"));
    }
    let name = listed_apis::parse_target(&resource, &audience)?;
    let name = name.ok_or(Error::TargetInvalid("name the next API in audience or resource"))?;
    // Here even the caller itself needs an entry.
    let listed = Target::named(identity, caller, &[name]).await?.and_then(|mut named| named.pop());
    let target = listed.and_then(|listed| Target::of_audience(caller, listed.id));
    let target = target.ok_or(Error::TargetInvalid(NOT_LISTED))?;
    let terms = GrantTerms { application: target.id, ..GrantTerms::of(session) };
    let request = GetClientRequest { access_only: false, ..terms.request() };
    let api = client::find(identity, request).await?.ok_or(Error::TargetInvalid(NOT_LISTED))?;
    match target.find_obstacle(&api, session) {
        Some(why) => Err(Error::TargetInvalid(why)),
        None => Ok((target, api)),
    }
}

/// The error for every unusable token, which becomes `invalid_request` (RFC 8693, 2.2.2).
fn inactive() -> Error {
    let expected = Malformed("a person's active JWT access token that names this client in aud");
    Fields::rejected("subject_token", expected).into()
}
