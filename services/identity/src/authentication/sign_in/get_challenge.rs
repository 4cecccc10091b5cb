use api::identity::v1::{GetFactorChallengeRequest, GetFactorChallengeResponse};

use super::{Challenge, view::describe};
use crate::{Identity, error::Error};

/// Returns a challenge with its next step. This changes nothing.
pub(crate) async fn get_challenge(
    identity: &Identity,
    request: GetFactorChallengeRequest,
) -> Result<GetFactorChallengeResponse, Error> {
    let GetFactorChallengeRequest { challenge_token } = request;
    let challenge = Challenge::find(identity, &challenge_token).await?;
    Ok(GetFactorChallengeResponse { challenge: Some(describe(identity, &challenge).await?) })
}
