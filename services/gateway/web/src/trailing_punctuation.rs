//! Opens a link that an email program or a person has taken together with the punctuation after it.

use axum::{extract::Request, http::Method};
use percent_encoding::percent_decode_str;

use crate::{error_page::is_for_people, session::local_path};

/// Returns the path and query of the page that a request means, if its path ends with punctuation or spaces.
pub(crate) fn intended_page(request: &Request) -> Option<String> {
    let path = request.uri().path();
    let is_link = request.method() == Method::GET || request.method() == Method::HEAD;
    if !is_link || !is_for_people(path) || path.starts_with("/scim/") {
        return None;
    }
    let decoded = percent_decode_str(path).decode_utf8().ok()?;
    // A token or the key of a role may end with `-` or `_`.
    let page = decoded.trim_end_matches(|c: char| !c.is_alphanumeric() && !"-_".contains(c));
    let page = if page.is_empty() { "/" } else { page };
    if page == path || !path.starts_with(page) || local_path(page) != page {
        return None;
    }
    Some(request.uri().query().map_or_else(|| page.to_owned(), |query| format!("{page}?{query}")))
}
