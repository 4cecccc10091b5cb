use askama::Template;
use axum::{http::StatusCode, response::Response};
use gateway_web::page;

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
pub(super) fn explain(what: String, value: &str) -> Response {
    page(StatusCode::BAD_REQUEST, ClientErrorPage { what, value: value.to_owned() })
}
