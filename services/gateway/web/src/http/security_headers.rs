//! Headers of every response, of pages and of the REST endpoints.

use axum::{
    http::{
        HeaderName, HeaderValue,
        header::{
            CACHE_CONTROL, CONTENT_SECURITY_POLICY, REFERRER_POLICY, X_CONTENT_TYPE_OPTIONS,
            X_FRAME_OPTIONS,
        },
    },
    response::Response,
};
use base64::{Engine as _, engine::general_purpose::STANDARD};

/// The content security policy of pages: no inline scripts, no frames, nothing from other sites.
///
/// If markup got into a page through a name or a template, the browser would run none of it. With `nosniff`, the only
/// script of this site is `/assets/enhance.js`.
pub const POLICY: &str = "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'self'; img-src 'self'; \
                                 form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

/// The headers and their values. A header that a handler has set itself stays as it is.
const HEADERS: [(HeaderName, &str); 5] = [
    // Nearly every response contains tokens (RFC 6749, section 5.1) or personal data.
    (CACHE_CONTROL, "no-store"),
    (CONTENT_SECURITY_POLICY, POLICY),
    // The URL of a page can contain a link's token, so other sites must not get it. Within this site the
    // browser has to send it: otherwise forms would come from the origin `null`.
    (REFERRER_POLICY, "same-origin"),
    (X_CONTENT_TYPE_OPTIONS, "nosniff"),
    (X_FRAME_OPTIONS, "DENY"),
];

/// Lets the forms of a page end at an application.
///
/// Browsers apply `form-action` to every redirect that follows a form, and an application may redirect
/// further to sign people in. So the policy must allow every URL. All other pages keep `form-action`.
pub fn allow_redirects(page: Response) -> Response {
    change_policy(page, "form-action 'self'; ", "")
}

/// Lets a page run one inline script, which it contains exactly as given. All others stay forbidden.
pub fn allow_script(page: Response, script: &str) -> Response {
    let hash = STANDARD.encode(kernel::sha256(script.as_bytes()));
    change_policy(page, "script-src", &format!("script-src 'sha256-{hash}'"))
}

/// Lets a page show the HTML of an email in a frame. Emails have inline styles and an inline logo, and the frame
/// has the policy of its page.
pub fn allow_inline_styles(page: Response) -> Response {
    change_policy(
        page,
        "style-src 'self'; img-src 'self'",
        "style-src 'self' 'unsafe-inline'; img-src 'self' data:",
    )
}

/// Replaces a part of the content security policy of a page.
fn change_policy(mut page: Response, part: &str, replacement: &str) -> Response {
    let current = page.headers().get(CONTENT_SECURITY_POLICY).and_then(|it| it.to_str().ok());
    let policy = current.unwrap_or(POLICY).replace(part, replacement);
    if let Ok(policy) = HeaderValue::try_from(policy) {
        page.headers_mut().insert(CONTENT_SECURITY_POLICY, policy);
    }
    page
}

/// Adds the headers that a response lacks.
pub fn add_missing(mut response: Response) -> Response {
    for (name, value) in HEADERS {
        response.headers_mut().entry(name).or_insert_with(|| HeaderValue::from_static(value));
    }
    response
}
