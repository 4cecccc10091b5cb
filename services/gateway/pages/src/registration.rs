//! The page behind the link of a person who registers with an application. They need no account.

use api::identity::v1::{Challenge, ChallengePurpose, ChallengeState, ConfirmRegistrationRequest};
use askama::Template;
use axum::{
    Router,
    extract::{Path, State},
    http::{StatusCode, header::LOCATION},
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    Form,
    http::{
        clients::Gateway, problem::Problem, routing::get_post, security_headers::allow_redirects,
    },
    markup_with, page,
};
use service::Auth;

use crate::challenge;

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/registrations/{token}", get_post(show, confirm))
}

#[derive(Template)]
#[template(path = "registration.html")]
struct Registration {
    token: String,
    link: Challenge,
}

impl Registration {
    /// Says with whom the person registers.
    fn about(&self) -> String {
        let Challenge { email, organisation_display_name, application_display_name, .. } =
            &self.link;
        let values = [
            ("email", email.as_str()),
            ("organisation", organisation_display_name),
            ("application", application_display_name),
        ];
        markup_with("registration-about", 1, &values)
    }
}

/// `GET /registrations/{token}`: asks the person to press a button. This changes nothing.
///
/// Errors: a page with the reason if the link does not work.
async fn show(
    State(gateway): State<Gateway>,
    Path(token): Path<String>,
) -> Result<Response, Problem> {
    let link = challenge::inspect(&gateway, &token).await?;
    let works = [ChallengeState::Pending, ChallengeState::Used].contains(&link.state());
    if link.purpose() != ChallengePurpose::Registration {
        return Ok(challenge::dead_end("link-invalid", None));
    }
    if !works {
        return Ok(challenge::dead_end_of(&link, None));
    }
    Ok(allow_redirects(page(StatusCode::OK, Registration { token, link })))
}

/// `POST /registrations/{token}`: confirms the registration, and leads back to the application (303).
async fn confirm(
    State(gateway): State<Gateway>,
    Path(token): Path<String>,
    _: Form,
) -> Result<Response, Problem> {
    let request = ConfirmRegistrationRequest { link_token: token };
    match gateway.verifications(Auth::Anonymous).confirm_registration(request).await {
        Ok(answer) => {
            let location = [(LOCATION, answer.into_inner().redirect_url)];
            Ok((StatusCode::SEE_OTHER, location).into_response())
        }
        Err(status) => {
            let problem = Problem::from(status);
            challenge::dead_end_for(problem.reason(), None).ok_or(problem)
        }
    }
}
