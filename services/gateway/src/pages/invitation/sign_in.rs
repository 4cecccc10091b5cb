use axum::{http::StatusCode, response::Response};

use super::{error::LinkError, forms, link::Link};
use crate::{
    http::{clients::Gateway, problem::Problem, visitor::Visitor},
    say,
    web::{errors::Errors, form::Form, session::NewSession},
};

/// Signs the invitee in with the invited address and the typed password.
///
/// Errors: the form again for a wrong password or too many attempts; the enrolment form if the person has no
/// password yet.
pub(super) async fn sign_in(
    gateway: &Gateway,
    visitor: &Visitor,
    link: &Link,
    form: &Form,
) -> Result<NewSession, LinkError> {
    if !link.is_enrolled {
        let display_name = &link.invitation.display_name;
        let form = forms::enrolment(StatusCode::CONFLICT, link, display_name, Errors::default());
        return Err(form.into());
    }
    if form.text("password").is_empty() {
        return Err(form_again(link, say("enter-password")).into());
    }
    match gateway.sign_in_browser(visitor, &link.account_email, form.text("password")).await {
        Ok(answer) => Ok(NewSession::new(answer.tokens, answer.device_token, answer.user)?),
        Err(status) => Err(refused(link, status.into())),
    }
}

fn refused(link: &Link, problem: Problem) -> LinkError {
    match &*problem.reason {
        // A password that breaks the rules for passwords is simply a wrong one.
        "CREDENTIALS_INVALID" | "INVALID_ARGUMENT" => {
            form_again(link, say("join-wrong-password")).into()
        }
        "PASSWORD_CHANGE_REQUIRED" => form_again(link, say("sign-in-new-password")).into(),
        "EMAIL_DISPUTED" => form_again(link, say("sign-in-disputed")).into(),
        "TOO_MANY_ATTEMPTS" => forms::sign_in_later(link, &problem).into(),
        _ => problem.into(),
    }
}

fn form_again(link: &Link, sentence: String) -> Response {
    let mut errors = Errors::default();
    errors.add("password", sentence);
    forms::sign_in(StatusCode::UNPROCESSABLE_ENTITY, link, errors)
}
