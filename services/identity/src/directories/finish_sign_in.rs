use api::identity::v1::{
    CreateSessionResponse,
    DirectoryFailure::{AccountUnusable, AddressReused, AnswerInvalid, Denied},
    FinishDirectorySignInRequest, FinishDirectorySignInResponse,
};
use kernel::Duration;
use sea_orm::EntityTrait;

use super::{
    account_match::{self, Choice},
    claims::Claims,
    failure::Failure,
    pending_authorisation::Visit,
    provider::Provider,
};
use crate::{
    Identity,
    device::Device,
    domain::next_step::Goal,
    entity::{directory, user},
    error::Error,
    sessions::methods::Method,
    sign_in::{
        self, Challenge, Progress, Term,
        admission::admit,
        linking::{Arrival, CLOCK_TOLERANCE},
        remembered_browsers,
    },
    users::activation,
};

/// The longest life of a session that began at a directory. Leavers are locked out there, not here.
const LIFE: Duration = Duration::hours(12);

/// Checks the answer of a directory, and signs the person in. [`choice`] says to which account.
///
/// A failure is part of the answer, so that the page can still lead on. The operator gets its exact reason. If the
/// person needs a second factor, no account changes before its challenge is done.
///
/// Events: `identity.user.changed.v1` if an account is joined, and `identity.account.mail.v1` for the mails about that
/// and about a new browser.
pub(crate) async fn finish_sign_in(
    identity: &Identity,
    device: Device,
    request: FinishDirectorySignInRequest,
) -> Result<FinishDirectorySignInResponse, Error> {
    let visit = Visit::take(identity, &request.state, &request.browser_token).await?;
    let row = directory::Entity::find_by_id(visit.directory)
        .one(identity.database.read())
        .await?
        .ok_or(Error::ChallengeInvalid)?;
    let outcome = match read_answer(identity, &row, &visit, request).await {
        Ok(claims) => sign_in(identity, &row, &visit, claims, device).await,
        Err(failure) => Ok(Err(failure)),
    };
    let answer = FinishDirectorySignInResponse {
        return_state: visit.return_state,
        directory_display_name: row.display_name,
        ..Default::default()
    };
    match outcome {
        Ok(Ok(CreateSessionResponse { tokens, user, device_token })) => {
            Ok(FinishDirectorySignInResponse { tokens, user, device_token, ..answer })
        }
        Ok(Err(failure)) => {
            failure.report(identity, row.id).await;
            Ok(FinishDirectorySignInResponse { failure: failure.cause.into(), ..answer })
        }
        Err(Error::SecondFactorRequired(challenge_token)) => {
            Ok(FinishDirectorySignInResponse { challenge_token, ..answer })
        }
        Err(error) => Err(error),
    }
}

/// Returns the person whom an answer proves.
async fn read_answer(
    identity: &Identity,
    row: &directory::Model,
    visit: &Visit,
    answer: FinishDirectorySignInRequest,
) -> Result<Claims, Failure> {
    let FinishDirectorySignInRequest {
        directory_id,
        code,
        iss,
        error,
        browser_token: _,
        state: _,
        device: _,
    } = answer;
    // The code of one provider must never go to another (RFC 9207).
    if directory_id != row.id.to_string() || !iss.is_empty() && iss != row.issuer {
        return Err(Failure::new(
            AnswerInvalid,
            "the answer came from another provider than the one that was asked",
        ));
    }
    if !error.is_empty() || code.is_empty() {
        let is_code =
            error.len() <= 64 && error.bytes().all(|it| it.is_ascii_lowercase() || it == b'_');
        let cause = if error == "access_denied" { Denied } else { AnswerInvalid };
        return Err(Failure::new(
            cause,
            format!(
                "the directory sent no code, but the error '{}'",
                if is_code { &error } else { "?" }
            ),
        ));
    }
    let claims = Provider::discover(identity, row).await?.identify(visit, code).await?;
    // The person can remove `max_age` from the URL.
    let earliest =
        visit.max_age.map(|age| visit.began_at - i64::from(age) - CLOCK_TOLERANCE.num_seconds());
    match (earliest, claims.authenticated_at) {
        (Some(_), None) => Err(Failure::new(
            AnswerInvalid,
            "an application wants a recent sign-in, but the token has no auth_time",
        )),
        (Some(earliest), Some(at)) if at.timestamp() < earliest => {
            Err(Failure::new(AnswerInvalid, "auth_time is older than max_age allows"))
        }
        _ => Ok(claims),
    }
}

async fn sign_in(
    identity: &Identity,
    row: &directory::Model,
    visit: &Visit,
    claims: Claims,
    device: Device,
) -> Result<Result<CreateSessionResponse, Failure>, Error> {
    if row.has_address_claim != Some(claims.is_verified.is_some()) {
        directory::set_address_claim(&identity.database, row.id, claims.is_verified.is_some())
            .await?;
    }
    let Choice {
        account,
        rules,
        vouched_email,
        has_link,
        needs_code,
        invited_phone,
        signed_up_with,
    } = match account_match::choose(identity, row, visit, &claims).await? {
        Ok(choice) => choice,
        Err(failure) => return Ok(Err(failure)),
    };

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let user = match (&account, &vouched_email) {
        (Some(account), _) => {
            user::lock(&tx, account.id).await?.filter(|it| it.email == account.email)
        }
        (None, Some(email)) => Some(activation::lock_or_create(&tx, email.as_str(), now).await?),
        (None, None) => None,
    };
    let user = user.ok_or(Error::ChallengeInvalid)?;
    if user.directory_id == Some(row.id) && user.directory_subject != claims.subject {
        return Ok(Err(Failure::new(
            AddressReused,
            format!("the address is that of the account {}, which has another subject", user.id),
        )));
    }
    if user.status == user::Status::Suspended || user.is_disputed() {
        return Ok(Err(Failure::new(
            AccountUnusable,
            format!("the account {} is suspended, or two addresses want it", user.id),
        )));
    }
    let authenticated_at = claims.authenticated_at.map(|at| at.min(now));
    let was_joined = user.directory_id == Some(row.id);
    let mut progress = match has_link {
        true => {
            Progress { goal: Goal::SignIn, ..Progress::of_link(rules, &user, &user.email, now) }
        }
        false => Progress::new(Goal::SignIn, rules, &[], authenticated_at.unwrap_or(now)),
    };
    progress.methods.add(Method::Directory);
    // The factor of a stranger at the directory must not replace the account's own at the first meeting.
    if claims.has_mfa && row.trusts_mfa && (was_joined || !user.has_strong_factor()) {
        progress.methods.add(Method::DirectoryFactor);
    }
    progress.rules = rules.after(&progress.methods);
    progress.invited_phone = invited_phone;
    progress.arrival = Some(Arrival {
        directory: row.id,
        subject: claims.subject,
        was_joined,
        needs_code,
        account_email: user.email.clone(),
        vouched_email: vouched_email.map(String::from),
        name: claims.name.map(String::from),
        locale: visit.locale.clone(),
        signed_up_with,
        term: Term { authenticated_at, ends_at: now + LIFE },
    });
    let mut challenge = Challenge::new(identity, user, progress);
    challenge.row.locale.clone_from(&visit.locale);
    remembered_browsers::apply(identity, &tx, &mut challenge, &device).await?;
    admit(identity, sign_in::pass(identity, tx, challenge).await?, device).await.map(Ok)
}
