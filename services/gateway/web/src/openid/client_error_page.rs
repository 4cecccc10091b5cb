//! The page for an application's request that must not lead back to it.

use api::Reason;
use askama::Template;
use axum::{
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};

use super::{
    authorisation::USER_CODE,
    parameters::{Parameters, with_query},
};
use crate::{http::problem::Problem, page, translate, translate_with};

#[derive(Template)]
#[template(path = "openid/client_error_page.html")]
struct ClientErrorPage {
    what: String,
    value: String,
}

#[derive(Template)]
#[template(path = "openid/unregistered_client.html")]
struct UnregisteredClient {
    value: String,
}

/// Shows an error of a client application to the person whom it has sent (400). The page says what the makers of
/// the application must fix.
///
/// It is for requests that must not lead back to the application. Such a request could come from anybody, and
/// name any URL. `value` is the wrong part of the request; it can be empty.
pub fn explain(what: String, value: &str) -> Response {
    page(StatusCode::BAD_REQUEST, ClientErrorPage { what, value: value.to_owned() })
}

/// Shows why a request does not lead back to the application.
pub fn refuse(problem: Problem, parameters: &Parameters) -> Result<Response, Problem> {
    match problem.reason() {
        Reason::ApplicationNotFound if parameters.text("client_id").is_empty() => {
            Ok(explain(translate_with("openid-missing", "parameter", "client_id"), ""))
        }
        Reason::RedirectNotRegistered if parameters.text("redirect_uri").is_empty() => {
            Ok(explain(translate_with("openid-missing", "parameter", "redirect_uri"), ""))
        }
        // Assistants send the URL of their metadata document, which their users cannot change.
        Reason::ApplicationNotFound if parameters.text("client_id").starts_with("https://") => {
            let value = parameters.text("client_id").to_owned();
            Ok(page(StatusCode::BAD_REQUEST, UnregisteredClient { value }))
        }
        Reason::CodeWrong | Reason::TooManyAttempts if !parameters.text(USER_CODE).is_empty() => {
            let code = [("code", parameters.text(USER_CODE))];
            Ok(Redirect::to(&with_query("/device", code)).into_response())
        }
        Reason::ApplicationNotFound => {
            Ok(explain(translate("openid-client-unknown"), parameters.text("client_id")))
        }
        Reason::RedirectNotRegistered => {
            Ok(explain(translate("openid-redirect-unknown"), parameters.text("redirect_uri")))
        }
        Reason::InvalidArgument => Ok(explain(problem.detail.into_owned(), "")),
        _ => Err(problem),
    }
}
