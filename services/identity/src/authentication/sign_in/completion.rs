//! The end of a challenge.

use api::identity::v1::{
    CompleteFactorChallengeRequest, CompleteFactorChallengeResponse, CreateSessionResponse,
};

use super::{
    Authenticated, Challenge, authenticate, grounds,
    new_session::admit,
    only_active_users::{may_email_link, require_usable},
    recent_factor_step_up, remembered_browsers,
    sso::customer_limits,
};
use crate::{
    Identity,
    domain::required_factors::{Goal, Step},
    error::Error,
    foundation::device::Device,
};

/// Ends a challenge in which no step is missing: begins a session, or strengthens the one that it is for.
///
/// Of several simultaneous calls, one succeeds. The challenge of a link is refused: only the link's own call ends it.
///
/// Events: `identity.user.changed.v1` and `identity.account.mail.v1`, if the factors change or a browser is new.
pub(crate) async fn end(
    identity: &Identity,
    device: Device,
    request: CompleteFactorChallengeRequest,
    found: Challenge,
) -> Result<CompleteFactorChallengeResponse, Error> {
    let CompleteFactorChallengeRequest { challenge_token, device: _, remember } = request;
    if found.progress.goal == Goal::UseLink {
        return Err(Error::ChallengeInvalid);
    }
    if found.step(identity) != Step::Done {
        return Err(Error::StepWrong);
    }
    customer_limits::require_to_end(identity, &found).await?;
    grounds::require_link(identity, &found).await?;
    // A person who comes from their directory needs no password.
    let needs_password = found.progress.federated_login.is_none();
    let may_email = needs_password && may_email_link(identity, &found.user, &device).await;

    let tx = identity.database.begin().await?;
    let challenge = Challenge::lock(identity, &tx, &challenge_token).await?;
    let tx = if needs_password {
        require_usable(identity, tx, &challenge.user, may_email).await?
    } else {
        tx
    };
    let authenticated = authenticate(identity, tx, challenge).await?;
    let remembered_token = match remember && device.is_browser {
        true => {
            remembered_browsers::remember(
                identity,
                &authenticated.tx,
                authenticated.user.id,
                &authenticated.proof,
            )
            .await?
        }
        false => String::new(),
    };
    let Some(session) = found.row.session_id else {
        let CreateSessionResponse { tokens, user, device_token } =
            admit(identity, authenticated, &device).await?;
        return Ok(CompleteFactorChallengeResponse {
            tokens,
            user,
            device_token,
            remembered_token,
        });
    };
    let Authenticated { tx, user, proof, ended, .. } = authenticated;
    recent_factor_step_up::add_proof(&tx, session, &proof).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(CompleteFactorChallengeResponse {
        user: Some(user.into()),
        remembered_token,
        ..Default::default()
    })
}
