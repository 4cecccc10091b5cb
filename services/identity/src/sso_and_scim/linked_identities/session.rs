//! The way from an identity to a session, through the MFA check.

use api::identity::v1::{
    CreateSessionResponse,
    SocialFailure::{AccountUnusable, SsoRequired},
    SocialSignIn,
};
use db::Transaction;

use super::failed;
use crate::{
    Identity,
    authentication::{
        sessions::methods::Method,
        sign_in::{
            Challenge, ChallengeProgress, Policy, authenticate, new_session::admit,
            only_active_users::require_usable, remembered_browsers, social_linking::SocialLogin,
        },
        sign_in_history::entries::outcome_of,
    },
    domain::required_factors::Goal,
    entity::user,
    error::Error,
    foundation::device::Device,
};

/// Signs in to the account that has an identity. A refusal goes into its sign-in history.
pub(super) async fn sign_in(
    identity: &Identity,
    login: SocialLogin,
    device: &Device,
) -> Result<SocialSignIn, Error> {
    let policy = Policy::fetch(identity, login.link.user_id, None).await?;
    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, login.link.user_id).await?.ok_or(Error::ChallengeInvalid)?;
    let error = match admit_if_usable(identity, tx, user.clone(), policy, login, device).await {
        Ok(result) => return Ok(result),
        Err(error) => error,
    };
    let Some(outcome) = outcome_of(&error, Some(&user)) else { return Err(error) };
    identity.record_failure(user.id, device, Some(Method::Social), outcome);
    Ok(failed(match error {
        Error::DirectoryRequired | Error::NoOwnWayIn => SsoRequired,
        _ => AccountUnusable,
    }))
}

async fn admit_if_usable(
    identity: &Identity,
    tx: Transaction,
    user: user::Model,
    policy: Policy,
    login: SocialLogin,
    device: &Device,
) -> Result<SocialSignIn, Error> {
    if user.status != user::Status::Active {
        return Err(Error::AccountSuspended);
    }
    let tx = require_usable(identity, tx, &user, false).await?;
    // A remembered browser counts only if no step is left, so the provider must count before it.
    let progress =
        ChallengeProgress::new(Goal::SignIn, policy, &[Method::Social], identity.clock.now());
    let mut challenge = Challenge::new(identity, user, progress);
    if !login.needs_factor {
        remembered_browsers::apply(identity, &tx, &mut challenge, device).await?;
    }
    admit_or_challenge(identity, tx, challenge, login, device).await
}

/// Counts the provider as one factor, even if it reports MFA. Returns a session, or the challenge that comes first.
pub(super) async fn admit_or_challenge(
    identity: &Identity,
    tx: Transaction,
    mut challenge: Challenge,
    login: SocialLogin,
    device: &Device,
) -> Result<SocialSignIn, Error> {
    challenge.progress.methods.add(Method::Social);
    challenge.progress.social_login = Some(login);
    let authenticated = match authenticate(identity, tx, challenge).await {
        Err(Error::SecondFactorRequired(challenge_token)) => {
            return Ok(SocialSignIn { challenge_token, ..Default::default() });
        }
        answer => answer?,
    };
    let CreateSessionResponse { tokens, user, device_token } =
        admit(identity, authenticated, device).await?;
    Ok(SocialSignIn { tokens, user, device_token, ..Default::default() })
}
