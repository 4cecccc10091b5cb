use api::{
    identity::v1::{BeginFactorChallengeRequest, BeginFactorChallengeResponse, FactorGoal},
    organisation::v1::{SignInFactor, SignInPolicy},
};
use kernel::{Fields, Malformed};
use service::Caller;

use super::{recent_factor_step_up, view::describe};
use crate::{Identity, domain::required_factors::Goal, entity::factor, error::Error};

/// Begins a challenge for the caller's session: to strengthen it, to add a factor or to change the phone number.
///
/// The methods that the session has proved in the last five minutes are not asked again.
pub(crate) async fn begin_challenge(
    identity: &Identity,
    caller: &Caller,
    request: BeginFactorChallengeRequest,
) -> Result<BeginFactorChallengeResponse, Error> {
    let BeginFactorChallengeRequest { goal, factor } = request;
    let mut fields = Fields::default();
    let goal = match FactorGoal::try_from(goal) {
        Ok(FactorGoal::Strengthen) => Ok(Goal::Strengthen),
        Ok(FactorGoal::AddFactor) => Ok(Goal::AddFactor),
        Ok(FactorGoal::ChangePhone) => Ok(Goal::ChangePhone),
        _ => Err(Malformed("STRENGTHEN, ADD_FACTOR or CHANGE_PHONE")),
    };
    let goal = fields.read("goal", goal);
    let factor = fields
        .read("factor", SignInFactor::try_from(factor).map_err(|_| Malformed("a SignInFactor")));
    let (Some(goal), Some(factor)) = (goal, factor) else { return Err(Error::Invalid(fields)) };

    let more = SignInPolicy { sign_in_factor: factor.into(), ..Default::default() };
    let challenge = recent_factor_step_up::begin_own(identity, caller, goal, more.into()).await?;
    if goal == Goal::AddFactor {
        // A new factor ends all other challenges, so no race can exceed the limit.
        let present = factor::of_user(identity.database.read(), caller.subject).await?;
        if present.iter().filter_map(factor::Model::api_kind).count() >= factor::MAX_FACTORS {
            return Err(Error::TooManyFactors);
        }
    }
    let challenge = recent_factor_step_up::store(identity, challenge).await?;
    Ok(BeginFactorChallengeResponse { challenge: Some(describe(identity, &challenge).await?) })
}
