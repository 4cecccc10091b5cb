use api::{
    Reason,
    identity::v1::{Challenge, ChallengePurpose, ChallengeState},
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::{HeaderMap, StatusCode},
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form, FormErrors,
    http::{
        clients::Gateway, problem::Problem, security_headers::allow_redirects, visitor::Visitor,
    },
    notice::notice,
    openid::application_of,
    page,
    second_factor::challenge_of,
    session::{NewSession, Session, local_path},
};

use crate::{
    challenge::{dead_end, dead_end_for, dead_end_of, inspect},
    password,
    person_name::TypedName,
    second_factor::{ReturnTo, lead},
};

#[derive(Template)]
#[template(path = "sign_up/complete.html")]
struct NewAccount {
    token: String,
    link: Challenge,
    name: TypedName,
    errors: FormErrors,
}

impl NewAccount {
    /// Shows the page. Its form can end at the application.
    fn show(self) -> Response {
        let status =
            if self.errors.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
        allow_redirects(page(status, self))
    }
}

/// `GET /new-account/{token}`: shows the form for the name and the password. This changes nothing.
///
/// Errors: a page with the reason if the link does not work: 404 if it is unknown, otherwise 410.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    Path(token): Path<String>,
) -> Result<Response, Problem> {
    let link = inspect(&gateway, &token).await?;
    Ok(match (link.purpose(), link.state()) {
        (ChallengePurpose::SignUp, ChallengeState::Pending) => {
            NewAccount { token, link, name: TypedName::default(), errors: FormErrors::default() }
                .show()
        }
        (ChallengePurpose::SignUp, ChallengeState::Used) => has_account(),
        (ChallengePurpose::SignUp, _) => dead_end_of(&link, None),
        _ => dead_end("link-invalid", None),
    })
}

/// `POST /new-account/{token}`: creates the account, signs the person in, and leads on to the application (303).
///
/// The application would not know its request in another browser. There the person goes to the page at which it starts
/// a sign-in. If the form is submitted twice, the second request signs in with the new password.
///
/// Errors: 422 with the form and all errors; the pages of [`show`].
pub(super) async fn save(
    State(gateway): State<Gateway>,
    Path(token): Path<String>,
    visitor: Visitor,
    earlier: Session,
    headers: HeaderMap,
    form: Form,
) -> Result<Response, Problem> {
    let link = inspect(&gateway, &token).await?;
    if link.purpose() != ChallengePurpose::SignUp {
        return Ok(dead_end("link-invalid", None));
    }
    let name = TypedName::read(&form);
    let mut content = NewAccount { token, link, errors: name.errors(), name };
    password::check(&form, &mut content.errors);
    if !content.errors.is_empty() {
        return Ok(content.show());
    }
    let chosen = form.text("password");
    let created =
        gateway.complete_sign_up(&visitor, &content.token, content.name.for_request(), chosen);
    let session = match created.await.map_err(Problem::from) {
        Ok(answer) => NewSession::new(answer.tokens, answer.device_token, answer.user)?,
        Err(problem) => match problem.reason() {
            Reason::InvalidArgument => {
                password::refuse(&problem, "password", &mut content.errors);
                return Ok(content.show());
            }
            Reason::LinkUsed => {
                match gateway.sign_in_browser(&visitor, &content.link.email, chosen).await {
                    Ok(answer) => NewSession::new(answer.tokens, answer.device_token, answer.user)?,
                    Err(_) => return Ok(has_account()),
                }
            }
            _ if let Some(token) = challenge_of(&problem) => {
                return lead(&gateway, &token, ReturnTo::page(&content.link.return_path)).await;
            }
            Reason::AlreadyEnrolled => return Ok(has_account()),
            Reason::RegistrationClosed => return Ok(dead_end("sign-up-closed", None)),
            reason => return dead_end_for(reason, None).ok_or(problem),
        },
    };
    let next = local_path(&content.link.return_path);
    let entrance = application_of(&gateway, next).await.and_then(|it| it.url);
    let return_to = match password::is_same_browser(&headers, next) {
        true => next,
        false => entrance.as_deref().unwrap_or("/"),
    };
    Ok(session.keep(&gateway, earlier, Redirect::to(return_to).into_response()).await)
}

fn has_account() -> Response {
    notice(StatusCode::GONE, "sign-up-done", Some("/sign-in"))
}
