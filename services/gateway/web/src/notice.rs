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
    has_help: bool,
}

/// Shows a page that only says something. The message has the attributes `about` and, if there is a page to
/// go on with, `next`.
pub fn notice(status: StatusCode, message: &str, next: Option<&str>) -> Response {
    let part = |name: &str| translate(&format!("{message}.{name}"));
    let next = next.map(|path| (path.to_owned(), part("next")));
    page(
        status,
        Notice { heading: translate(message), about: part("about"), next, has_help: false },
    )
}

/// Shows a [`notice`] to a person who cannot go on, and says whom they can ask.
pub fn notice_with_help(status: StatusCode, message: &str) -> Response {
    let about = translate(&format!("{message}.about"));
    page(status, Notice { heading: translate(message), about, next: None, has_help: true })
}
