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
use kernel::{Fields, Malformed, Sealed, Time, Uuid, parse_client_id, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, ExprTrait as _};

use self::{
    grant_type::{GrantType, Proof, TokenRequest},
    single_use_codes_and_tokens::{Redemption, replace},
};
use super::{client, grant::Grant, id_token, keys, pkce, terms::GrantTerms};
use crate::{
    Identity,
    authentication::sign_in::sso,
    domain::{client_scope::OPENID, grant_refusal::GrantRefusal},
    entity::{
        client_session::{self, Column},
        session,
    },
    error::Error,
    foundation::security_log::Addresses,
};

/// Answers a token request. A refused code or refresh token is logged and counted, with its cause.
pub(crate) async fn issue_tokens(
    identity: &Identity,
    from: Addresses,
    request: IssueTokensRequest,
) -> Result<IssueTokensResponse, Error> {
    let TokenRequest { client_id, client_secret, target, grant } = TokenRequest::parse(request)?;
    let log_failure = |error: &Error| identity.log_client_failure(error, None, from);
    match grant {
        GrantType::ClientCredentials { assertion } => {
            client_credentials::issue(identity, from, client_id, client_secret, &assertion, target)
                .await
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
            Box::pin(exchange).await.inspect_err(log_failure)
        }
        GrantType::SignIn(proof) => {
            let answer = redeem(identity, &client_id, client_secret, proof, target).await;
            // Only an authenticated client gets `GrantInvalid`. So `client_id` is a real id here, and safe to log.
            if let Err(Error::GrantInvalid(cause)) = &answer {
                tracing::warn!(client_id, cause = cause.as_str(), "a grant was refused");
                identity.openid.refused_grants.count(&[("cause", cause.as_str())]);
            }
            answer.inspect_err(log_failure)
        }
    }
}

/// Exchanges a code, a device code or a refresh token for tokens (RFC 6749, 4.1.3 and 6; RFC 8628, 3.4).
///
/// A code or refresh token can be used only once. If one is used again, somebody may have stolen a copy. All tokens of
/// that sign-in are then revoked, and the person must sign in again. [`single_use_codes_and_tokens`] has the
/// exceptions.
///
/// The person must still have access to the application.
///
/// The whole exchange usually takes one query, one call to the organisation service and one update. A token for another
/// application takes one more call. Every few minutes, two more statements keep the person's session from expiring.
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
                // Approving the device has stored a sign-in with this id. Redeem it like an authorisation code, which
                // is generation 0 of a sign-in's tokens.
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
    // `sign_in` is the person's sign-in to this application. It is separate from their session at Usher.
    let Grant { generation, session: mut sign_in, user, last_used_at } = grant?;
    if let Proof::Code { redirect_url, verifier, .. } = &proof {
        pkce::require_same_request(&sign_in, redirect_url, verifier)?;
    }
    // Load the signing key before the code is used up, so that the code stays valid if there is no key.
    let key = keys::signing(identity, client.algorithm()).await?;
    let id = sign_in.id;
    // `Grant::find` leaves out the user if the sign-in has ended, or if the account is no longer active.
    let Some(user) = user else {
        return end_grant(identity, id, why_ended(&sign_in, identity.clock.now())).await;
    };
    Box::pin(sso::customer_limits::recheck_mfa(identity, sign_in.user_id, &mut sign_in.methods))
        .await?;
    if !client.admits(identity, &sign_in) {
        return end_grant(identity, id, GrantRefusal::AccessLost).await;
    }
    if client.policy.requires_sso
        && sign_in.ends_at.is_none()
        && Box::pin(sso::required::enforce(identity, sign_in.user_id)).await?
    {
        return end_grant(identity, id, GrantRefusal::SignedOut).await;
    }
    let named = &target.organisation_id;
    if !named.is_empty() && !parse_id(named).is_ok_and(|id| Some(id) == sign_in.organisation_id) {
        let expected =
            Malformed("the organisation of the sign-in; to switch, sign in with the other one");
        return Err(Fields::rejected("organisation", expected).into());
    }
    // Build the access token before the code is used up, too. This step can fail, for example if the client may not get
    // a token for the API that it asks for (`target`).
    let requested_scope =
        if let Proof::RefreshToken { scope, .. } = &proof { scope.as_str() } else { "" };
    let access =
        token_contents::write(identity, &key, &client, &sign_in, target, requested_scope).await?;
    let sign_in = match replace(identity, generation, sign_in).await? {
        Redemption::Successor(sign_in) => *sign_in,
        // A client that calls several APIs refreshes their tokens concurrently, so one refresh can overtake another.
        // The client would treat `invalid_grant` as the end of the sign-in. So the overtaken request succeeds, and gets
        // the newest refresh token.
        Redemption::Stale(sign_in) if client.lists_apis() => *sign_in,
        Redemption::Stale(_) => return Err(GrantRefusal::Overtaken.into()),
        Redemption::Invalid => return end_grant(identity, id, GrantRefusal::Reused).await,
    };
    if last_used_at.is_some_and(|at| identity.is_due_to_prolong(at))
        && let Some(usher_session) =
            session::Entity::find_by_id(sign_in.session_id).one(identity.database.read()).await?
    {
        identity.prolong(&usher_session).await?;
    }
    // An open application admits a sign-in that is too old for its roles, so the ID token must leave those out.
    client.retain_access_of(&sign_in);
    let refresh = Sealed { id, generation: sign_in.generation };
    let now = identity.clock.now();
    Ok(IssueTokensResponse {
        access_token: access.token,
        expires_in: Some(prost_types::Duration {
            seconds: (sign_in.token_end(now) - now).num_seconds(),
            nanos: 0,
        }),
        refresh_token: identity.openid.refresh_tokens.seal(refresh),
        id_token: if sign_in.has_scope(OPENID) {
            id_token::write(identity, &key, &client, &sign_in, user)?
        } else {
            String::new()
        },
        sid: sign_in.sid.to_string(),
        scope: access.scope,
        device_state: DeviceLoginState::Unspecified.into(),
    })
}

/// Returns the reason why a sign-in has ended.
fn why_ended(sign_in: &client_session::Model, now: Time) -> GrantRefusal {
    if sign_in.access_lost_at.is_some() {
        GrantRefusal::AccessLost
    } else if sign_in.revoked_at.is_some() {
        GrantRefusal::Revoked
    } else if sign_in.expires_at <= now {
        GrantRefusal::Expired
    } else {
        GrantRefusal::SignedOut
    }
}

/// Refuses a code or a refresh token, and revokes all tokens that were issued for the same sign-in.
async fn end_grant(
    identity: &Identity,
    id: Uuid,
    cause: GrantRefusal,
) -> Result<IssueTokensResponse, Error> {
    let used = Column::Id.eq(id).and(Column::Generation.gt(0));
    client_session::revoke(identity.database.write(), used, identity.clock.now()).await?;
    Err(cause.into())
}
