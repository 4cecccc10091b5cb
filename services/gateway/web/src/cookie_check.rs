//! Finds out whether a browser blocks cookies. Its sign-in would otherwise end at the empty form, without a reason.

use axum::{
    http::{
        HeaderMap, HeaderValue, StatusCode,
        header::{COOKIE, LOCATION, ORIGIN, SET_COOKIE},
    },
    response::{IntoResponse as _, Redirect, Response},
};

use crate::{
    http::cookies::is_for_sign_in,
    notice::notice,
    session::{local_path, sign_in_path},
};

/// The parameter with which the sign-in page answers by [`finish`].
pub const PARAMETER: &str = "check_cookies";

/// Returns true for the form of a browser that has sent none of our cookies.
pub(crate) fn is_due(request: &HeaderMap) -> bool {
    request.contains_key(ORIGIN) && !has_own_cookie(request)
}

/// If a redirect within this site sets the cookie of a session or of a challenge, leads it through the check.
pub(crate) fn begin(mut response: Response) -> Response {
    let headers = response.headers();
    let mut cookies = headers.get_all(SET_COOKIE).iter().filter_map(|it| it.to_str().ok());
    let signs_in = cookies.any(|it| is_for_sign_in(it) && !it.contains("Max-Age=0"));
    let next = headers.get(LOCATION).and_then(|it| it.to_str().ok()).unwrap_or_default();
    if !signs_in || response.status() != StatusCode::SEE_OTHER || local_path(next) != next {
        return response;
    }
    let page = sign_in_path(next);
    let separator = if page.contains('?') { '&' } else { '?' };
    if let Ok(check) = HeaderValue::try_from(format!("{page}{separator}{PARAMETER}=1")) {
        response.headers_mut().insert(LOCATION, check);
    }
    response
}

/// Leads on to the page `next` (303), or says that the browser has not kept the cookie (403).
pub fn finish(request: &HeaderMap, next: &str) -> Response {
    if has_own_cookie(request) {
        return Redirect::to(next).into_response();
    }
    notice(StatusCode::FORBIDDEN, "cookies-blocked", Some(next))
}

fn has_own_cookie(request: &HeaderMap) -> bool {
    let mut lines = request.get_all(COOKIE).iter();
    lines.any(|line| String::from_utf8_lossy(line.as_bytes()).split(';').any(is_for_sign_in))
}
