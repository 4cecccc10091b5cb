//! The audience and the contents of the access token for a code or a refresh token.

use api::{identity::v1::TokenTarget, organisation::v1::GetClientRequest};

use crate::{
    Identity,
    clients::openid::{
        access_token,
        client::Client,
        keys,
        listed_apis::{self, ApiAccess, NOT_LISTED, Target},
    },
    domain::{
        client_scope::{self, OPENID, without_permissions},
        grant_refusal::GrantRefusal,
    },
    entity::client_session,
    error::Error,
};

const NO_CONSENT: &str = "the API was listed after the person's consent; sign in again";
const ONE_API: &str =
    "the sign-in is only for the API that it has named; sign in again with this one";

/// An access token, and the scopes that it has.
pub(super) struct ScopedToken {
    pub token: String,
    pub scope: String,
}

/// Writes the access token of a sign-in that `client` admits. `wanted` is the `scope` of a refresh.
///
/// A client without a list of APIs cannot choose a target.
pub(super) async fn write(
    identity: &Identity,
    key: &keys::Key,
    client: &Client,
    session: &client_session::Model,
    target: TokenTarget,
    wanted: &str,
) -> Result<ScopedToken, Error> {
    let narrowed = client_scope::narrow(&session.scope, wanted);
    let narrowed = narrowed.as_deref();
    let granted = narrowed.unwrap_or(&session.scope);
    let audience = access_token::audience(client, session, narrowed);
    if client.lists_apis() {
        let name = listed_apis::parse_target(&target.resource, &target.audience)?;
        let named = Target::named(identity, client, name.as_slice()).await?;
        let named = named.ok_or(Error::TargetInvalid(NOT_LISTED))?.pop();
        if let Some(target) = named.map(Some).or(audience.map(|id| Target::of_audience(client, id)))
        {
            let target = target.ok_or(Error::TargetInvalid(NOT_LISTED))?;
            if session.access_api_id.is_some_and(|only| only != target.id) {
                return Err(Error::TargetInvalid(ONE_API));
            }
            if target.id != client.id && !session.has_consent_for(target.id) {
                // Clients begin a new sign-in after `invalid_grant`. One that names no API has no other way on.
                return Err(name.map_or(Error::GrantInvalid(GrantRefusal::NoConsent), |_| {
                    Error::TargetInvalid(NO_CONSENT)
                }));
            }
            let access = find_access(identity, client, session, target, wanted).await?;
            let key = keys::signing(identity, access.algorithm).await?;
            let scope = access.scope(granted);
            let claims = access_token::claims_for_api(identity, client, session, &access, &scope);
            return Ok(ScopedToken {
                token: access_token::sign(identity, &key, session, claims)?,
                scope,
            });
        }
    }
    let token = access_token::write(identity, key, client, session, narrowed).await?;
    Ok(ScopedToken { token, scope: without_permissions(granted) })
}

async fn find_access(
    identity: &Identity,
    client: &Client,
    session: &client_session::Model,
    target: Target,
    wanted: &str,
) -> Result<ApiAccess, Error> {
    let request =
        GetClientRequest { access_only: false, ..target.terms(client, session).request() };
    let api = target.read(identity, client, request).await?;
    let api = api.ok_or(Error::TargetInvalid(NOT_LISTED))?;
    if let Some(why) = target.find_obstacle(&api, session) {
        // Such a sign-in has lost its purpose, and clients begin a new one only after `invalid_grant`.
        let is_only_for_api = session.access_api_id.is_some()
            || !session.has_scope(OPENID) && session.api_id == Some(target.id);
        return Err(if is_only_for_api {
            GrantRefusal::AccessLost.into()
        } else {
            Error::TargetInvalid(why)
        });
    }
    let requested = listed_apis::narrow(listed_apis::requested_by(session), wanted)?;
    Ok(ApiAccess::new(target, client, api, session, requested))
}
