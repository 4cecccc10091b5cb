//! The page for an application's request that must not lead back to it.

use api::Reason;
use askama::Template;
use axum::{http::StatusCode, response::Response};

use super::parameters::Parameters;
use crate::{http::problem::Problem, page, translate, translate_with};

#[derive(Template)]
#[template(path = "openid/client_error_page.html")]
struct ClientErrorPage {
    what: String,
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
