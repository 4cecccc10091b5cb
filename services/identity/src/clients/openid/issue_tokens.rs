mod client_credentials;
mod device_code;
mod grant_type;
mod single_use_codes_and_tokens;
mod token_contents;
mod token_exchange;

use api::{
    identity::v1::{DeviceLoginState, IssueTokensRequest, IssueTokensResponse, TokenTarget},
    organisation::v1::GetClientRequest,
};
use kernel::{Sealed, Time, Uuid, parse_client_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, ExprTrait as _};

use self::{
    grant_type::{GrantType, Proof, TokenRequest},
    single_use_codes_and_tokens::{Redemption, replace},
};
use super::{client, grant::Grant, id_token, keys, pkce, terms::GrantTerms};
use crate::{
    Identity,
    domain::{client_scope::OPENID, grant_refusal::GrantRefusal},
    entity::{
        client_session::{self, Column},
        session,
    },
    error::Error,
};

/// Answers a token request. A refused code or refresh token is logged and counted, with its cause.
pub(crate) async fn issue_tokens(
    identity: &Identity,
    request: IssueTokensRequest,
) -> Result<IssueTokensResponse, Error> {
    let TokenRequest { client_id, client_secret, target, grant } = TokenRequest::parse(request)?;
    match grant {
        GrantType::ClientCredentials { assertion } => {
            client_credentials::issue(identity, client_id, client_secret, &assertion, target).await
        }
        GrantType::TokenExchange { subject_token, scope } => {
            let exchange = token_exchange::issue(
                identity,
                client_id,
                client_secret,
                &subject_token,
                target,
                &scope,
            );
            Box::pin(exchange).await
        }
        GrantType::SignIn(proof) => {
            let answer = redeem(identity, &client_id, client_secret, proof, target).await;
            // Only an authenticated client gets this error, so `client_id` is a real id and safe to log.
            if let Err(Error::GrantInvalid(cause)) = &answer {
                tracing::warn!(client_id, cause = cause.as_str(), "a grant was refused");
                identity.openid.refused_grants.count(&[("cause", cause.as_str())]);
            }
            answer
        }
    }
}

/// Exchanges a code, a device code or a refresh token for tokens (RFC 6749, 4.1.3 and 6; RFC 8628, 3.4).
///
/// A conditional update allows each of them once. If a code or an old refresh token is used again, somebody may
/// have a copy. Then all tokens of the sign-in are revoked, and the person must sign in again.
/// [`single_use_codes_and_tokens`] has the exceptions.
///
/// The person must still have access to the application. This takes one query, one call to the organisation
/// service and one update. Every few minutes, two more statements prolong the session of the person. A listed API
/// takes another call.
async fn redeem(
    identity: &Identity,
    client_id: &str,
    client_secret: String,
    proof: Proof,
    target: TokenTarget,
) -> Result<IssueTokensResponse, Error> {
    let sealed = match &proof {
        Proof::Code { code, .. } => identity.openid.codes.open(code),
        Proof::RefreshToken { token, .. } => identity.openid.refresh_tokens.open(token),
        Proof::DeviceCode(code) => {
            match Box::pin(device_code::poll(identity, client_id, &client_secret, code)).await? {
                // The approval stored a sign-in under the device login's id. Redeem it like an authorisation code.
                (DeviceLoginState::Approved, id) => Some(Sealed { id, generation: 0 }),
                (state, _) => {
                    return Ok(IssueTokensResponse {
                        device_state: state.into(),
                        ..Default::default()
                    });
                }
            }
        }
    };
    let grant = match Grant::find(identity, sealed).await? {
        Some(grant) if parse_client_id(client_id) == Ok(grant.session.application_id) => Ok(grant),
        Some(_) => Err(GrantRefusal::WrongClient),
        None => Err(GrantRefusal::Unknown),
    };
    let grant_request = grant.as_ref().map(|grant| GrantTerms::of(&grant.session).request());
    let client_request = GetClientRequest {
        client_id: client_id.to_owned(),
        client_secret,
        access_only: false,
        ..grant_request.unwrap_or_default()
    };
    let mut client = client::authenticate(identity, client_request).await?;
    let Grant { generation, session, user, last_used_at } = grant?;
    if let Proof::Code { redirect_url, verifier, .. } = &proof {
        pkce::require_same_request(&session, redirect_url, verifier)?;
    }
    // Load the signing key before the code is used up, so that the code stays valid if there is no key.
    let key = keys::signing(identity, client.algorithm()).await?;
    let id = session.id;
    let Some(user) = user else {
        return end_grant(identity, id, why_ended(&session, identity.clock.now())).await;
    };
    if !client.admits(&session) {
        return end_grant(identity, id, GrantRefusal::AccessLost).await;
    }
    // Write the access token before the code is used up, too: the target may be refused, or a lookup may fail.
    let requested_scope =
        if let Proof::RefreshToken { scope, .. } = &proof { scope.as_str() } else { "" };
    let access =
        token_contents::write(identity, &key, &mut client, &session, target, requested_scope)
            .await?;
    let session = match replace(identity, generation, session).await? {
        Redemption::Successor(session) => *session,
        // A client with a list of APIs refreshes the tokens for all of them concurrently, so one refresh can overtake
        // another. The client would treat `invalid_grant` as the end of the sign-in, so answer the overtaken request
        // with the newest refresh token instead.
        Redemption::Stale(session) if client.lists_apis() => *session,
        Redemption::Stale(_) => return Err(GrantRefusal::Overtaken.into()),
        Redemption::Invalid => return end_grant(identity, id, GrantRefusal::Reused).await,
    };
    if last_used_at.is_some_and(|at| identity.is_due_to_prolong(at))
        && let Some(signed_in) =
            session::Entity::find_by_id(session.session_id).one(identity.database.read()).await?
    {
        identity.prolong(&signed_in).await?;
    }
    let refresh = Sealed { id, generation: session.generation };
    let now = identity.clock.now();
    Ok(IssueTokensResponse {
        access_token: access.token,
        expires_in: Some(prost_types::Duration {
            seconds: (session.token_end(now) - now).num_seconds(),
            nanos: 0,
        }),
        refresh_token: identity.openid.refresh_tokens.seal(refresh),
        id_token: if session.has_scope(OPENID) {
            id_token::write(identity, &key, &client, &session, user)?
        } else {
            String::new()
        },
        sid: session.sid.to_string(),
        scope: access.scope,
        device_state: DeviceLoginState::Unspecified.into(),
    })
}

/// Returns why all tokens of a sign-in are invalid.
fn why_ended(session: &client_session::Model, now: Time) -> GrantRefusal {
    if session.access_lost_at.is_some() {
        GrantRefusal::AccessLost
    } else if session.revoked_at.is_some() {
        GrantRefusal::Revoked
    } else if session.expires_at <= now {
        GrantRefusal::Expired
    } else {
        GrantRefusal::SignedOut
    }
}

/// Refuses a code or a refresh token, and revokes all tokens that its sign-in has got.
async fn end_grant(
    identity: &Identity,
    id: Uuid,
    cause: GrantRefusal,
) -> Result<IssueTokensResponse, Error> {
    let used = Column::Id.eq(id).and(Column::Generation.gt(0));
    client_session::revoke(identity.database.write(), used, identity.clock.now()).await?;
    Err(cause.into())
}
