use api::Reason;
use axum::{http::StatusCode, response::Response};
use gateway_web::{
    Form, FormErrors,
    form_rejection::show_again,
    http::{clients::Gateway, problem::Problem, visitor::Visitor},
    second_factor::challenge_of,
    session::NewSession,
    translate,
};

use super::{error::LinkError, forms, link::Link};
use crate::{form_messages, second_factor::lead};

/// Signs the invitee in with the invited address and the typed password.
///
/// Errors: the form again for a wrong password or too many attempts; the enrolment form if the person has no
/// password yet; the page of their second factor; the button for SSO if they must use it.
pub(super) async fn sign_in(
    gateway: &Gateway,
    visitor: &Visitor,
    link: &Link,
    form: &Form,
) -> Result<NewSession, LinkError> {
    if !link.is_enrolled {
        let form = forms::enrolment(StatusCode::CONFLICT, link, FormErrors::default());
        return Err(form.into());
    }
    if form.text("password").is_empty() {
        return Err(form_again(link, translate("enter-password")).into());
    }
    match gateway
        .sign_in_browser(visitor, &link.account_email, form.text("password"))
        .await
        .map_err(Problem::from)
    {
        Ok(answer) => Ok(NewSession::new(answer.tokens, answer.device_token, answer.user)?),
        Err(problem) => Err(match challenge_of(&problem) {
            Some(token) => lead(gateway, &token, link.acceptance()).await?.into(),
            None => refused(link, problem),
        }),
    }
}

fn refused(link: &Link, problem: Problem) -> LinkError {
    if problem.reason() == Reason::DirectoryRequired && !link.directory.is_empty() {
        return forms::directory_after_password(link).into();
    }
    let show = |errors: FormErrors| forms::sign_in(errors.status(), link, errors);
    show_again(problem, form_messages::SIGN_IN_TO_JOIN, show).map_or_else(Into::into, Into::into)
}

fn form_again(link: &Link, sentence: String) -> Response {
    let mut errors = FormErrors::default();
    errors.add("password", sentence);
    forms::sign_in(StatusCode::UNPROCESSABLE_ENTITY, link, errors)
}
