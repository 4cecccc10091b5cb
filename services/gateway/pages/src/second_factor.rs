//! The page on which a person answers an MFA challenge, one step at a time.
//!
//! The identity service says which step comes next. A cookie holds the token of the challenge.

use api::{
    Reason,
    identity::v1::{
        BeginFactorChallengeRequest, FactorChallenge, FactorGoal, FactorStep,
        GetFactorChallengeRequest, PreparePasskeyRequest, SendFactorCodeRequest,
    },
    organisation::v1::SignInFactor,
};
use axum::{
    Json, Router,
    extract::State,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use gateway_web::{
    Form, FormErrors,
    form_rejection::show_again,
    http::{
        clients::Gateway,
        input::Query,
        problem::Problem,
        routing::{get, get_post, post},
        visitor::Visitor,
    },
    notice::notice,
    openid::application_of,
    second_factor::{self, PATH},
    session::{Session, local_path},
};
use serde_json::{Value, json};
use service::Auth;

use crate::{
    form_messages,
    invitation::{error::LinkError, link::Link},
};

mod answer;
mod download;
mod question;

pub(crate) use answer::sign_in_with_passkey;
use question::Question;

pub(crate) fn routes() -> Router<Gateway> {
    Router::new()
        .route(PATH, get_post(show, answer::answer))
        .route("/second-factor/passkey", post(prepare_passkey))
        .route("/second-factor/sms", get(sms_state))
        .route("/second-factor/recovery-codes", post(download::download))
}

/// The place to which a challenge leads on.
#[derive(Clone, Default)]
pub(crate) struct ReturnTo {
    /// A page of this site.
    pub next: String,
    /// The fields of a form that is sent to that page afterwards. Without any, the page is only opened.
    pub kept: Vec<(String, String)>,
    /// The invitation to which that page belongs, if it is known.
    pub link: Option<Box<Link>>,
}

impl ReturnTo {
    pub(crate) fn page(next: &str) -> Self {
        Self { next: local_path(next).to_owned(), ..Self::default() }
    }

    /// Reads the hidden fields of the sign-in page, or of the page of a challenge.
    pub(crate) fn of(form: &Form) -> Self {
        Self { kept: form.kept(), ..Self::page(form.text("next")) }
    }

    /// Gives the present page the branding of the application or the invitation that this leads to.
    pub(crate) async fn branded(self, gateway: &Gateway) -> Self {
        application_of(gateway, &self.next).await;
        Self { link: Link::behind(gateway, &self.next).await.map(Box::new), ..self }
    }

    /// Adds a field to the form that is sent afterwards.
    pub(crate) fn with(mut self, name: &str, text: &str) -> Self {
        self.kept.push((format!("kept.{name}"), text.to_owned()));
        self
    }
}

/// Answers a form with the page of a challenge. If its first step is a code, that is sent.
pub(crate) async fn lead(
    gateway: &Gateway,
    token: &str,
    return_to: ReturnTo,
) -> Result<Response, Problem> {
    let challenge = read(gateway, token).await?;
    let page = ask(gateway, Question::new(gateway, challenge, return_to.clone()).await).await?;
    // After a redirect, the person can reload the page. But a redirect cannot carry a form or an error.
    Ok(match return_to.kept.is_empty() && page.status().is_success() {
        true => second_factor::redirect(gateway, token, &return_to.next),
        false => second_factor::keep(gateway, token, page),
    })
}

/// Asks for the holder's proof again, because the sign-in at a social provider has failed for this reason.
pub(crate) async fn ask_for_proof_again(
    gateway: &Gateway,
    visitor: &Visitor,
    return_to: ReturnTo,
    why: String,
) -> Result<Response, Problem> {
    let mut question = match read(gateway, &visitor.challenge_token).await {
        Ok(challenge) => Question::new(gateway, challenge, return_to).await,
        Err(problem) => return over(problem, &return_to),
    };
    question.errors.add("methods", why);
    Ok(question.show())
}

/// Begins a challenge for the session of a person, and answers with its page.
pub(crate) async fn begin(
    gateway: &Gateway,
    person: &Auth,
    goal: FactorGoal,
    factor: SignInFactor,
    return_to: ReturnTo,
) -> Result<Response, Problem> {
    let request = BeginFactorChallengeRequest { goal: goal.into(), factor: factor.into() };
    let begun = gateway.factors(person.clone()).begin_factor_challenge(request).await?;
    lead(gateway, &begun.into_inner().challenge.unwrap_or_default().token, return_to).await
}

/// Asks for the factor that an organisation wants. Returns every other problem as it is.
pub(crate) async fn step_up(
    gateway: &Gateway,
    person: &Auth,
    problem: Problem,
    return_to: ReturnTo,
) -> Result<Response, Problem> {
    let factor = match problem.metadata.get("factor").map(String::as_str) {
        _ if problem.reason() != Reason::SecondFactorRequired => return Err(problem),
        Some("code") => SignInFactor::Code,
        _ => SignInFactor::Strong,
    };
    begin(gateway, person, FactorGoal::Strengthen, factor, return_to).await
}

/// `GET /second-factor?next=&method=`: shows the next step of this browser's challenge. No code is sent.
///
/// Errors: 410 with a page if the challenge is over.
async fn show(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    _: Session,
    mut query: Query,
) -> Result<Response, Problem> {
    let return_to = ReturnTo::page(&query.text("next")).branded(&gateway).await;
    match read(&gateway, &visitor.challenge_token).await {
        Ok(challenge) => {
            let method = query.text("method");
            Ok(Question { method, ..Question::new(&gateway, challenge, return_to).await }.show())
        }
        Err(problem) => over(problem, &return_to),
    }
}

/// `POST /second-factor/passkey`: returns the options for a passkey to the script of a page, as JSON.
async fn prepare_passkey(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    form: Form,
) -> Result<Response, Problem> {
    let is_alone = form.text("purpose") == "sign-in";
    let challenge_token = if is_alone { String::new() } else { visitor.challenge_token.clone() };
    let request = PreparePasskeyRequest { challenge_token, device: visitor.browser() };
    let answer =
        gateway.factors(gateway.peers.own().await?).prepare_passkey(request).await?.into_inner();
    let options: Value = serde_json::from_str(&answer.options).map_err(|_| Problem::internal())?;
    // The script must not learn the token of a challenge in which a password was proved.
    let token = if is_alone { answer.challenge_token } else { String::new() };
    Ok(Json(json!({"token": token, "options": options})).into_response())
}

/// `GET /second-factor/sms`: tells the script of a page whether the SMS gateway has refused the code, as JSON.
async fn sms_state(
    State(gateway): State<Gateway>,
    visitor: Visitor,
) -> Result<Json<Value>, Problem> {
    let challenge = read(&gateway, &visitor.challenge_token).await?;
    Ok(Json(json!({"refused": challenge.code_refused})))
}

async fn read(gateway: &Gateway, token: &str) -> Result<FactorChallenge, Problem> {
    let request = GetFactorChallengeRequest { challenge_token: token.to_owned() };
    let answer = gateway.factors(Auth::Anonymous).get_factor_challenge(request).await?;
    answer.into_inner().challenge.ok_or_else(Problem::internal)
}

/// Shows a step. Sends its code first, unless one is on its way.
async fn ask(gateway: &Gateway, question: Question) -> Result<Response, Problem> {
    let has_code =
        [FactorStep::Code, FactorStep::ConfirmPhone].contains(&question.challenge.step());
    if has_code && !question.challenge.code_sent {
        send_code(gateway, question).await
    } else {
        Ok(question.show())
    }
}

async fn send_code(gateway: &Gateway, question: Question) -> Result<Response, Problem> {
    let request = SendFactorCodeRequest { challenge_token: question.challenge.token.clone() };
    match gateway.factors(Auth::Anonymous).send_factor_code(request).await.map_err(Problem::from) {
        Ok(sent) => {
            Ok(Question { challenge: sent.into_inner().challenge.unwrap_or_default(), ..question }
                .show())
        }
        Err(problem) if problem.reason() == Reason::ChallengeStepWrong => Ok(question.show()),
        Err(problem) => show_again(problem, form_messages::SEND_CODE, |errors: FormErrors| {
            Question { errors, ..question }.show()
        }),
    }
}

/// Says that a challenge is over. The page that it was for begins a new one. Returns every other problem as it is.
fn over(problem: Problem, return_to: &ReturnTo) -> Result<Response, Problem> {
    match problem.reason() {
        Reason::ChallengeInvalid => {
            Ok(notice(StatusCode::GONE, "factor-over", Some(&return_to.next)))
        }
        Reason::DirectoryRequired => {
            Ok(notice(StatusCode::CONFLICT, "factor-other-way", Some("/sign-in")))
        }
        Reason::JoinLinkFull => Ok(LinkError::from(problem).into_response()),
        _ => Err(problem),
    }
}
