use api::identity::v1::{PreparePasskeyRequest, PreparePasskeyResponse};

use super::{Challenge, ChallengeProgress};
use crate::{
    Identity,
    authentication::authenticators::passkey,
    domain::required_factors::Step,
    entity::factor,
    error::Error,
    foundation::{
        device::Device,
        rate_limits::{PASSKEY_SIGN_INS, lockout_duration::count_anonymous},
    },
};

/// Returns the options with which a browser uses or creates a passkey. Without a challenge, it begins a sign-in.
pub(crate) async fn prepare_passkey(
    identity: &Identity,
    device: Device,
    request: PreparePasskeyRequest,
) -> Result<PreparePasskeyResponse, Error> {
    let PreparePasskeyRequest { challenge_token, device: _ } = request;
    if challenge_token.is_empty() {
        return begin_sign_in(identity, &device).await;
    }

    let tx = identity.database.begin().await?;
    let mut challenge = Challenge::lock(identity, &tx, &challenge_token).await?;
    let present = factor::of_user(&tx, challenge.user.id).await?;
    let (ceremony, options) = match challenge.step(identity) {
        Step::Strong | Step::Holder => passkey::begin_use(identity, &present)?,
        Step::SetUp => {
            let may_stand_alone = challenge.is_enrolment() || challenge.user.is_passwordless();
            passkey::begin_creation(identity, &challenge.user, &present, may_stand_alone)?
        }
        _ => return Err(Error::StepWrong),
    };
    challenge.progress.ceremony = Some(ceremony);
    challenge.save(&tx).await?;
    tx.commit().await?;
    Ok(PreparePasskeyResponse { challenge_token, options: options.to_string() })
}

/// Stores a challenge without a user. The passkey will name them.
async fn begin_sign_in(
    identity: &Identity,
    device: &Device,
) -> Result<PreparePasskeyResponse, Error> {
    let (ceremony, options) = passkey::begin_use(identity, &[])?;
    count_anonymous(identity, PASSKEY_SIGN_INS, device.from).await?;
    let mut row = Challenge::new_row(identity);
    let progress = ChallengeProgress { ceremony: Some(ceremony), ..ChallengeProgress::default() };
    let tx = identity.database.begin().await?;
    Challenge::save_row(&tx, &mut row, &progress).await?;
    tx.commit().await?;
    Ok(PreparePasskeyResponse {
        challenge_token: Challenge::token_of(identity, row.id),
        options: options.to_string(),
    })
}
