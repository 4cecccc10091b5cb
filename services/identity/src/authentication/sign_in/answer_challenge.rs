use api::identity::v1::{
    AnswerFactorChallengeRequest, AnswerFactorChallengeResponse, SignInOutcome,
    answer_factor_challenge_request::Answer,
};
use db::Transaction;
use kernel::{DisplayName, EmailAddress, Fields, Malformed, parse_phone};
use sea_orm::{
    ActiveModelTrait, ColumnTrait, EntityTrait, IntoActiveModel, QueryFilter, sea_query::Expr,
};

use super::{
    Challenge, PHONE_REQUIRED, Policy, mfa_codes_and_lockout, passkey_enrolment,
    sso::{consent, holder_proof},
    unverified_addresses,
    view::describe,
};
use crate::{
    Identity,
    authentication::{
        authenticators::{passkey, recovery_codes, totp},
        passwords::reauthentication::parse_current,
        sessions::methods::Method,
    },
    domain::required_factors::Step,
    entity::{
        factor,
        ticket::{self, Column},
        user,
    },
    error::Error,
    foundation::device::Device,
};

/// Answers the next step of a challenge.
///
/// The user's row is locked meanwhile. So of many simultaneous calls with one code, one succeeds. A new number or
/// factor stays in the challenge until that is completed.
///
/// Events: `identity.user.changed.v1` for a new account or a used recovery code, and `identity.account.mail.v1` for
/// the latter.
pub(crate) async fn answer_challenge(
    identity: &Identity,
    device: Device,
    request: AnswerFactorChallengeRequest,
) -> Result<AnswerFactorChallengeResponse, Error> {
    let AnswerFactorChallengeRequest { challenge_token: token, answer, display_name, device: _ } =
        request;
    let mut fields = Fields::default();
    let name = fields.read("display_name", DisplayName::parse_optional(&display_name));
    let answer = match answer {
        Some(Answer::Code(code)) => {
            fields.read("code", mfa_codes_and_lockout::parse(&code)).map(Answer::Code)
        }
        Some(Answer::Phone(phone)) => fields
            .read_optional("phone", &phone, parse_phone)
            .map(|it| Answer::Phone(it.unwrap_or_default())),
        answer => {
            fields.read("answer", answer.ok_or(Malformed("the answer that the step asks for")))
        }
    };
    let (Some(name), Some(answer)) = (name, answer) else { return Err(Error::Invalid(fields)) };
    if answer == Answer::LeaveRoot(true) {
        consent::leave_root(identity, &token).await?;
        return Ok(AnswerFactorChallengeResponse::default());
    }

    let (tx, mut challenge) = match &answer {
        Answer::Passkey(credential) if is_anonymous(identity, &token).await? => {
            let locked = lock_named_user(identity, &token, credential).await;
            if let Err(Error::PasskeyInvalid) = locked {
                let named = passkey::named_user(identity, credential).unwrap_or_default();
                let named = user::Entity::find_by_id(named).one(identity.database.read()).await?;
                let named = named.map(|user| user.id);
                identity.log_failure(named, &device, Method::Passkey, SignInOutcome::WrongCode);
            }
            locked?
        }
        _ => {
            if let Answer::Password(password) = &answer {
                verify_password(identity, &device, &token, password).await?;
            }
            let tx = identity.database.begin().await?;
            let challenge = Challenge::lock(identity, &tx, &token).await?;
            (tx, challenge)
        }
    };
    let had_new_factor = !challenge.progress.new_factors.is_empty();
    let is_factor = matches!(answer, Answer::Code(_) | Answer::Passkey(_));
    let is_right = apply(identity, &tx, &mut challenge, answer).await;
    if is_factor {
        identity.mfa_answers.count(&is_right);
    }
    let failure = match is_right {
        Ok(false) => Some(SignInOutcome::WrongCode),
        Err(Error::TooManyAttempts { .. }) => Some(SignInOutcome::LockedOut),
        _ => None,
    };
    if let Some(failure) = failure {
        identity.record_failure(challenge.user.id, &device, None, failure);
    }
    if let Err(Error::PasskeyInvalid) = is_right {
        identity.log_failure(
            Some(challenge.user.id),
            &device,
            Method::Passkey,
            SignInOutcome::WrongCode,
        );
    }
    if !is_right? {
        tx.commit().await?;
        return Err(Error::CodeWrong);
    }

    let new_factors = &mut challenge.progress.new_factors;
    if !had_new_factor && let Some(added) = new_factors.first_mut() {
        added.display_name = name.map(String::from).unwrap_or_default();
        if !challenge.user.has_strong_factor() {
            let codes = recovery_codes::derive(identity, challenge.row.id);
            new_factors.extend(recovery_codes::rows(identity, challenge.user.id, &codes));
        }
    }
    challenge.save(&tx).await?;
    tx.commit().await?;
    Ok(AnswerFactorChallengeResponse { challenge: Some(describe(identity, &challenge).await?) })
}

/// Applies an answer to the next step. Returns false for a wrong code, which the transaction counts.
async fn apply(
    identity: &Identity,
    tx: &Transaction,
    challenge: &mut Challenge,
    answer: Answer,
) -> Result<bool, Error> {
    let now = identity.clock.now();
    match (challenge.step(identity), answer) {
        (Step::Password | Step::Holder, Answer::Password(_)) => {
            challenge.progress.methods.add(Method::Password);
        }
        (Step::Holder, Answer::CannotProve(true)) => {
            holder_proof::give_up(identity, tx, challenge).await?;
        }
        (Step::Consent, Answer::Consent(true)) => {
            challenge.progress.federated_login.as_mut().ok_or(Error::StepWrong)?.needs_consent =
                false;
        }
        (step @ (Step::Code(_) | Step::ConfirmPhone | Step::Strong), Answer::Code(code)) => {
            let Some(method) =
                mfa_codes_and_lockout::use_code(identity, tx, challenge, step, &code).await?
            else {
                return Ok(false);
            };
            if method == Method::RecoveryCode {
                let rows = factor::of_user(tx, challenge.user.id).await?;
                let left = rows.iter().filter(|it| it.kind == factor::Kind::RecoveryCode).count();
                challenge.progress.recovery_codes_left = i32::try_from(left).ok();
            }
            challenge.progress.is_phone_confirmed |= step == Step::ConfirmPhone;
            challenge.progress.prove(method, now);
        }
        (Step::Strong | Step::Holder, Answer::Passkey(credential)) => {
            let present = factor::of_user(tx, challenge.user.id).await?;
            let used = passkey::finish_use(
                identity,
                challenge.progress.ceremony.as_ref(),
                &present,
                &credential,
            )?;
            let used = factor::Model { last_used_at: Some(now), ..used };
            used.into_active_model().reset_all().update(&**tx).await?;
            challenge.progress.prove(Method::Passkey, now);
        }
        (step, Answer::NewAccount(true))
            if unverified_addresses::offers_new_account(challenge, step) =>
        {
            unverified_addresses::continue_with_new_account(identity, tx, challenge).await?;
        }
        (Step::Phone | Step::ConfirmPhone, Answer::Phone(phone)) => {
            if phone.is_empty() && challenge.progress.policy.requires_phone {
                return Err(Fields::rejected("phone", PHONE_REQUIRED).into());
            }
            challenge.progress.phone = Some(phone);
        }
        (Step::SetUp, Answer::Code(code)) if !challenge.progress.is_passwordless => {
            let app = totp::set_up(identity, challenge.user.id, challenge.row.id, &code)?;
            challenge.progress.new_factors.push(app.ok_or(Error::CodeWrong)?);
            challenge.progress.prove(Method::Totp, now);
        }
        (Step::SetUp, Answer::Passkey(credential)) => {
            let ceremony = challenge.progress.ceremony.as_ref();
            let passkey =
                passkey::finish_creation(identity, ceremony, challenge.user.id, &credential)?;
            passkey_enrolment::note_passkey(challenge, &passkey)?;
            challenge.progress.new_factors.push(passkey);
            challenge.progress.prove(Method::Passkey, now);
        }
        _ => return Err(Error::StepWrong),
    }
    Ok(true)
}

/// Verifies the password before the transaction begins, because hashing takes long. A new password ends the challenge.
async fn verify_password(
    identity: &Identity,
    device: &Device,
    token: &str,
    password: &str,
) -> Result<(), Error> {
    let password = Fields::only("password", parse_current(password))?;
    let challenge = Challenge::find(identity, token).await?;
    let user = &challenge.user;
    let verified = match (challenge.step(identity), challenge.row.session_id) {
        (Step::Holder, _) => holder_proof::verify_password(identity, device, user, password).await,
        (Step::Password, Some(session)) => {
            let email = EmailAddress::parse(&user.email).map_err(|_| Error::ChallengeInvalid)?;
            identity
                .verify_in_session(user.id, &email, session, device.from, password)
                .await
                .map(drop)
        }
        _ => return Err(Error::StepWrong),
    };
    let outcome = match verified {
        Ok(()) => return Ok(()),
        Err(Error::TooManyAttempts { .. }) => SignInOutcome::LockedOut,
        Err(Error::CredentialsInvalid) => SignInOutcome::WrongPassword,
        Err(error) => return Err(error),
    };
    identity.log_failure(Some(challenge.user.id), device, Method::Password, outcome);
    verified
}

/// Returns true for a sign-in with a passkey alone, in which no passkey has named the user yet.
async fn is_anonymous(identity: &Identity, token: &str) -> Result<bool, Error> {
    Ok(Challenge::find_row(identity, identity.database.read(), token).await?.user_id.is_none())
}

/// Gives a challenge without a user to the one that a passkey names. If the passkey is not theirs, this is rolled back.
async fn lock_named_user(
    identity: &Identity,
    token: &str,
    credential: &str,
) -> Result<(Transaction, Challenge), Error> {
    let id = passkey::named_user(identity, credential)?;
    let policy = Policy::fetch(identity, id, None).await?;

    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, id).await?;
    let user = user
        .filter(|it| it.status == user::Status::Active && it.has_strong_factor())
        .ok_or(Error::PasskeyInvalid)?;
    let row = Challenge::find_row(identity, &tx, token).await?;
    let claim = ticket::Entity::update_many().col_expr(Column::UserId, Expr::value(id));
    let claimed =
        claim.filter(Column::Id.eq(row.id)).filter(Column::UserId.is_null()).exec(&*tx).await?;
    if claimed.rows_affected == 0 {
        return Err(Error::StepWrong);
    }
    let mut progress = Challenge::progress_of(&row)?;
    progress.policy = policy;
    Ok((tx, Challenge { row, user, progress }))
}
