use api::{
    Reason,
    identity::v1::{
        AnswerFactorChallengeRequest, BeginSocialSignInRequest, CompleteFactorChallengeRequest,
        FactorChallenge, FactorGoal, FactorStep, RevokeOtherSessionsRequest,
        answer_factor_challenge_request::Answer,
    },
    organisation::v1::SignInFactor,
};
use askama::Template;
use axum::{
    extract::State,
    http::StatusCode,
    response::{IntoResponse, Redirect, Response},
};
use gateway_web::{
    Form,
    form_rejection::show_again,
    http::{clients::Gateway, cookies, problem::Problem, visitor::Visitor},
    notice::notice,
    page, second_factor,
    session::{NewSession, Session},
};
use service::Auth;

use super::{Question, ReturnTo, ask, begin, over, read, send_code};
use crate::{directory, form_messages, social};

/// The answer of a person who cannot prove that an account is theirs.
const CANNOT_PROVE: &str = "cannot-prove";
/// The answer of a person who leaves a root rather than let it manage their account.
const LEAVE_ROOT: &str = "leave-root";

/// The page that follows the answer [`CANNOT_PROVE`].
#[derive(Template)]
#[template(path = "second_factor/decision_pending.html")]
struct DecisionPending {
    /// The page on which the person signs in after the decision.
    again: String,
}

/// `POST /second-factor`: answers a step, or sends its code. Shows the next step, or leads on if none is left (303).
///
/// A form that was kept goes on to its page (307). New recovery codes are shown first, and so are the offers after
/// a recovery code was used.
///
/// Errors: 422 with the page for a wrong answer; 429 with the page and the waiting time; 410 if the challenge is over.
pub(super) async fn answer(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    earlier: Session,
    form: Form,
) -> Result<Response, Problem> {
    let return_to = ReturnTo::of(&form).branded(&gateway).await;
    let answer = take_step(&gateway, &visitor, earlier, &form, return_to.clone()).await;
    answer.or_else(|problem| over(problem, &return_to))
}

/// Signs a person in with the passkey in the form of the sign-in page.
pub(crate) async fn sign_in_with_passkey(
    gateway: &Gateway,
    visitor: &Visitor,
    earlier: Session,
    form: &Form,
) -> Result<Response, Problem> {
    let passkey = Answer::Passkey(form.text("passkey").to_owned());
    let challenge = submit(gateway, visitor, form.text("challenge"), passkey, "").await?;
    if challenge.step() != FactorStep::Done {
        return super::lead(gateway, &challenge.token, ReturnTo::of(form)).await;
    }
    let question = Question::new(gateway, challenge, ReturnTo::of(form)).await;
    finish(gateway, visitor, earlier, form, question).await
}

async fn take_step(
    gateway: &Gateway,
    visitor: &Visitor,
    earlier: Session,
    form: &Form,
    return_to: ReturnTo,
) -> Result<Response, Problem> {
    let token = &visitor.challenge_token;
    let mut question = Question::new(gateway, read(gateway, token).await?, return_to).await;
    form.text("method").clone_into(&mut question.method);
    question.remember = !form.text("remember").is_empty();
    form.text("display_name").trim().clone_into(&mut question.display_name);
    if form.text("action") == "send" {
        question.is_sent_again = question.challenge.code_sent;
        return send_code(gateway, question).await;
    }
    if !form.text("provider").is_empty() && question.challenge.step() == FactorStep::Password {
        return lead_to_provider(gateway, visitor, form.text("provider"), question).await;
    }

    if let Some(answer) =
        typed_answer(form).filter(|_| question.challenge.step() != FactorStep::Done)
    {
        match submit(gateway, visitor, token, answer, &question.display_name).await {
            Ok(_) if form.text("answer") == CANNOT_PROVE => {
                let again = directory::starting_page(&question.return_to.next, false);
                return Ok(page(StatusCode::OK, DecisionPending { again }));
            }
            Ok(_) if form.text("answer") == LEAVE_ROOT => {
                return Ok(notice(StatusCode::OK, "left-root", Some("/sign-in")));
            }
            Ok(challenge) => question.challenge = challenge,
            // The form was sent twice, or another tab has gone on.
            Err(problem) if problem.reason() == Reason::ChallengeStepWrong => {
                question.challenge = read(gateway, token).await?
            }
            Err(problem) => {
                if form.text("answer") == "phone" {
                    form.text("phone").clone_into(&mut question.challenge.phone);
                }
                let rows = if form.text("answer") == "password" && form.text("passkey").is_empty() {
                    &form_messages::password("password")[..]
                } else {
                    form_messages::FACTOR
                };
                return show_again(problem, rows, |errors| Question { errors, ..question }.show());
            }
        }
    }
    let Question { challenge, .. } = &question;
    let has_news = !challenge.recovery_codes.is_empty() || challenge.used_recovery_code;
    match challenge.step() {
        FactorStep::Done if !has_news || ["finish", "add"].contains(&form.text("action")) => {
            finish(gateway, visitor, earlier, form, question).await
        }
        _ => ask(gateway, question).await,
    }
}

/// Leads to a social provider, at which the person proves that the account is theirs (303).
async fn lead_to_provider(
    gateway: &Gateway,
    visitor: &Visitor,
    provider_id: &str,
    question: Question,
) -> Result<Response, Problem> {
    let request = BeginSocialSignInRequest {
        provider_id: provider_id.to_owned(),
        challenge_token: visitor.challenge_token.clone(),
        ..Default::default()
    };
    let own = gateway.peers.own().await?;
    social::lead(gateway, own, visitor, request, &question.return_to).await.or_else(|problem| {
        show_again(problem, form_messages::TO_SOCIAL_PROVIDER, |errors| {
            Question { errors, ..question }.show()
        })
    })
}

/// Returns the answer in a form. Its hidden field `answer` names the field that has it.
fn typed_answer(form: &Form) -> Option<Answer> {
    let text = |name| form.text(name).to_owned();
    Some(match form.text("answer") {
        _ if !form.text("passkey").is_empty() => Answer::Passkey(text("passkey")),
        "password" => Answer::Password(text("password")),
        "code" => Answer::Code(text("code")),
        "phone" => Answer::Phone(form.text("phone").trim().to_owned()),
        "new-account" => Answer::NewAccount(true),
        CANNOT_PROVE => Answer::CannotProve(true),
        "consent" => Answer::Consent(true),
        LEAVE_ROOT => Answer::LeaveRoot(true),
        _ => return None,
    })
}

async fn submit(
    gateway: &Gateway,
    visitor: &Visitor,
    token: &str,
    answer: Answer,
    name: &str,
) -> Result<FactorChallenge, Problem> {
    let request = AnswerFactorChallengeRequest {
        challenge_token: token.to_owned(),
        answer: Some(answer),
        display_name: name.to_owned(),
        device: visitor.browser(),
    };
    let own = gateway.peers.own().await?;
    Ok(gateway
        .factors(own)
        .answer_factor_challenge(request)
        .await?
        .into_inner()
        .challenge
        .unwrap_or_default())
}

/// Completes a challenge, and leads on. The challenge of a link stays in its cookie: the form behind the link ends it.
async fn finish(
    gateway: &Gateway,
    visitor: &Visitor,
    earlier: Session,
    form: &Form,
    question: Question,
) -> Result<Response, Problem> {
    let Question { challenge, mut return_to, remember, .. } = question;
    if challenge.goal() == FactorGoal::UseLink {
        return Ok(go_on(&return_to));
    }
    let request = CompleteFactorChallengeRequest {
        challenge_token: challenge.token,
        device: visitor.browser(),
        remember,
    };
    let own = gateway.peers.own().await?;
    let completed = gateway.factors(own).complete_factor_challenge(request).await?.into_inner();

    // A device keeps its token only for the person who has signed in there last.
    let is_other_person =
        completed.tokens.is_some() && completed.device_token != visitor.device_token;
    // The form of an invitation has no typed text, and its page lets only the invitee accept.
    if is_other_person && !return_to.next.starts_with("/invitations/") {
        return_to.kept.clear();
    }
    let session = match completed.tokens {
        None => None,
        tokens => Some(NewSession::new(tokens, completed.device_token, completed.user)?),
    };
    let person = session.as_ref().map(|it| &it.auth).or(earlier.0.as_ref());
    let mut response = match person.filter(|_| challenge.used_recovery_code) {
        // The code is used up, so the person is signed in even if this fails.
        Some(person) => secure_account(gateway, person, form, return_to).await.into_response(),
        None => second_factor::forget(gateway, go_on(&return_to)),
    };
    if !completed.remembered_token.is_empty() {
        let name = cookies::remembered_name(gateway);
        cookies::set(
            gateway,
            &mut response,
            name,
            &completed.remembered_token,
            cookies::REMEMBERED_COOKIE_LIFETIME,
        );
    }
    Ok(match session {
        Some(session) => session.keep(gateway, earlier, response).await,
        None => response,
    })
}

/// Does what the person has chosen after a recovery code: ends their other sessions, and leads to a new factor.
async fn secure_account(
    gateway: &Gateway,
    person: &Auth,
    form: &Form,
    return_to: ReturnTo,
) -> Result<Response, Problem> {
    if !form.text("end_others").is_empty() {
        let mut sessions = gateway.sessions(person.clone());
        sessions.revoke_other_sessions(RevokeOtherSessionsRequest {}).await?;
    }
    if form.text("action") != "add" {
        return Ok(second_factor::forget(gateway, go_on(&return_to)));
    }
    begin(gateway, person, FactorGoal::AddFactor, SignInFactor::Unspecified, return_to).await
}

fn go_on(return_to: &ReturnTo) -> Response {
    match return_to.kept.is_empty() {
        true => Redirect::to(&return_to.next).into_response(),
        false => Redirect::temporary(&return_to.next).into_response(),
    }
}
