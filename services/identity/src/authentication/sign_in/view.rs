use api::{
    identity::v1::{FactorChallenge, FactorGoal, FactorKind, FactorStep},
    organisation::v1::{GetSignInPolicyRequest, GetSignInPolicyResponse},
};
use kernel::Strength;

use super::{
    Challenge, Policy, mfa_codes_and_lockout,
    sso::{consent, holder_proof},
    unverified_addresses,
};
use crate::{
    Identity,
    authentication::authenticators::{recovery_codes, totp},
    domain::required_factors::{Goal, Step},
    entity::factor,
    error::Error,
    foundation::{appearance::appearance, links::codes::is_phone},
};

/// Converts a challenge for the API. No transaction may be open.
pub(super) async fn describe(
    identity: &Identity,
    challenge: &Challenge,
) -> Result<FactorChallenge, Error> {
    let Challenge { user, progress, .. } = challenge;
    let database = identity.database.read();
    let step = challenge.step(identity);
    let demands = fetch_demands(identity, challenge, step).await.unwrap_or_default();
    let mut answer = FactorChallenge {
        token: if challenge.is_stored() { challenge.token(identity) } else { String::new() },
        step: FactorStep::from(step).into(),
        goal: FactorGoal::from(progress.goal).into(),
        user_id: user.id.to_string(),
        phone_required: progress.policy.requires_phone,
        used_recovery_code: progress.recovery_codes_left.is_some(),
        recovery_codes_left: progress.recovery_codes_left.unwrap_or_default(),
        passwordless: progress.is_passwordless,
        email_unverified: user.is_email_unverified,
        offers_new_account: unverified_addresses::offers_new_account(challenge, step),
        reset_due_at: user
            .reset_due_at
            .filter(|_| matches!(step, Step::Code(_) | Step::Strong))
            .map(api::timestamp),
        help_text: demands.help_text.clone(),
        demanded_by: demanded_by(demands, challenge, step).unwrap_or_default(),
        ..Default::default()
    };
    if let Some(recipient) = mfa_codes_and_lockout::recipient(challenge, step) {
        answer.by_phone = is_phone(recipient);
        // A thief of the password must not learn the number.
        answer.code_recipient = match answer.by_phone && step != Step::ConfirmPhone {
            true => format!("…{}", &recipient[recipient.len() - 3..]),
            false => recipient.to_owned(),
        };
        let sent =
            mfa_codes_and_lockout::find_sent(database, challenge, step, identity.clock.now())
                .await?;
        let newest = progress.codes.iter().rfind(|id| sent.iter().any(|it| it.id == **id));
        answer.code_sent = newest.is_some();
        if let Some(id) = newest.filter(|_| answer.by_phone) {
            let mark = identity.cache.value(&service::refused_sms(&id.to_string())).await;
            answer.code_refused = mark.is_ok_and(|mark| mark > 0);
        }
    }
    let mut kinds = Vec::new();
    match step {
        Step::Phone | Step::ConfirmPhone => {
            let known = if user.phone.is_empty() { &progress.invited_phone } else { &user.phone };
            answer.phone = progress.phone.as_ref().unwrap_or(known).clone();
        }
        Step::Strong => kinds.extend(
            factor::of_user(database, user.id).await?.iter().filter_map(factor::Model::api_kind),
        ),
        Step::Holder => {
            holder_proof::describe(database, user, &mut answer).await?;
            let factors = factor::of_user(database, user.id).await?;
            kinds.extend(factors.iter().filter_map(factor::Model::api_kind));
            kinds.retain(|kind| *kind == FactorKind::Passkey);
        }
        Step::Consent => consent::describe(identity, challenge, &mut answer).await?,
        Step::SetUp if progress.is_passwordless => kinds.push(FactorKind::Passkey),
        Step::SetUp => {
            kinds = vec![FactorKind::Passkey, FactorKind::App];
            let platform = appearance(identity, "").await.platform_name;
            answer.app_url = totp::url(identity, &platform, &user.email, challenge.row.id)?;
        }
        Step::Done if !progress.new_factors.is_empty() => {
            answer.recovery_codes = recovery_codes::derive(identity, challenge.row.id);
            let is_new = |code: &String| {
                progress.new_factors.iter().any(|it| it.data == recovery_codes::hash(user.id, code))
            };
            answer.recovery_codes.retain(is_new);
        }
        Step::Password | Step::Code(_) | Step::Done => {}
    }
    kinds.retain(|kind| *kind != FactorKind::Passkey || identity.webauthn.is_some());
    kinds.sort();
    kinds.dedup();
    Ok(FactorChallenge { kinds: kinds.into_iter().map(i32::from).collect(), ..answer })
}

/// Asks which organisations demand a step, and for their help text if the step needs a factor that may be lost.
///
/// The step depends on neither, so it goes without them if the organisation service is unavailable.
async fn fetch_demands(
    identity: &Identity,
    challenge: &Challenge,
    step: Step,
) -> Option<GetSignInPolicyResponse> {
    if matches!(step, Step::Holder | Step::Password | Step::Consent | Step::Done) {
        return None;
    }
    let request = GetSignInPolicyRequest {
        user_id: challenge.user.id.to_string(),
        show_help_text: matches!(step, Step::Code(_) | Step::Strong),
        ..Default::default()
    };
    Policy::fetch_with_origins(identity, request).await.ok()
}

/// Returns the name of the organisation whose policy demands a step.
fn demanded_by(
    demands: GetSignInPolicyResponse,
    challenge: &Challenge,
    step: Step,
) -> Option<String> {
    let needed = match (challenge.progress.goal, step) {
        (Goal::Confirm | Goal::AddFactor | Goal::ChangePhone, _) => return None,
        (_, Step::Holder | Step::Password | Step::Consent | Step::Done) => return None,
        (_, Step::Phone | Step::ConfirmPhone) => None,
        (_, Step::Code(_)) => Some(Strength::Code),
        (_, Step::Strong | Step::SetUp) => Some(Strength::Strong),
    };
    if needed.is_some_and(|needed| challenge.progress.policy.strength < needed) {
        return None;
    }
    let Some(needed) = needed else { return Some(demands.phone_demanded_by) };
    (Policy::from(demands.sign_in_policy?).strength >= needed).then_some(demands.factor_demanded_by)
}

impl From<Step> for FactorStep {
    fn from(step: Step) -> Self {
        match step {
            Step::Holder | Step::Password => Self::Password,
            Step::Code(_) => Self::Code,
            Step::Strong => Self::Strong,
            Step::Phone => Self::Phone,
            Step::ConfirmPhone => Self::ConfirmPhone,
            Step::SetUp => Self::SetUp,
            Step::Consent => Self::Consent,
            Step::Done => Self::Done,
        }
    }
}

impl From<Goal> for FactorGoal {
    fn from(goal: Goal) -> Self {
        match goal {
            Goal::SignIn => Self::SignIn,
            Goal::UseLink => Self::UseLink,
            Goal::Strengthen => Self::Strengthen,
            Goal::Confirm => Self::Confirm,
            Goal::AddFactor => Self::AddFactor,
            Goal::ChangePhone => Self::ChangePhone,
        }
    }
}
