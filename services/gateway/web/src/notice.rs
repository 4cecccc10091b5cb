use askama::Template;
use axum::{http::StatusCode, response::Response};

use crate::{layout::page, translate};

#[derive(Template)]
#[template(path = "notice.html")]
struct Notice {
    heading: String,
    about: String,
    /// The page to go on with, and the words of its link.
    next: Option<(String, String)>,
}

/// Shows a page that only says something. The message has the attributes `about` and, if there is a page to
/// go on with, `next`.
pub fn notice(status: StatusCode, message: &str, next: Option<&str>) -> Response {
    let part = |name: &str| translate(&format!("{message}.{name}"));
    let next = next.map(|path| (path.to_owned(), part("next")));
    page(status, Notice { heading: translate(message), about: part("about"), next })
}
