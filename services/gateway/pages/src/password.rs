//! The pages for a password reset.
//!
//! Opening the emailed link changes nothing, because email scanners open links: only a submitted form does. If
//! the link no longer works, its page says so before the person types anything.

mod forgotten;
mod new;

use axum::{Router, http::HeaderMap, response::Response};
use base64::{Engine as _, prelude::BASE64_URL_SAFE_NO_PAD};
use gateway_web::{
    Form, FormErrors,
    http::{clients::Gateway, cookies, problem::Problem, routing::get_post},
    translate,
};
use kernel::normalise_password;

pub(crate) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/forgotten-password", get_post(forgotten::show, forgotten::send))
        .route(
            "/invitations/{token}/forgotten-password",
            get_post(forgotten::show, forgotten::send_to_invitee),
        )
        .route("/new-password/{token}", get_post(new::show, new::save))
}

/// Adds the reason why the identity service refuses a new password, which it calls `theirs`.
pub(crate) fn refuse(problem: &Problem, theirs: &str, errors: &mut FormErrors) {
    let wrong = problem.errors.iter().find(|wrong| wrong.field == theirs);
    match wrong.map(|wrong| wrong.reason.as_str()) {
        Some("PASSWORD_UNCHANGED") => errors.add("password", translate("password-unchanged")),
        Some(_) => errors.add("password", translate("password-weak")),
        None => {}
    }
}

/// Checks the two fields for a new password, so that the person sees all errors at once.
///
/// The identity service gets only one password. So only the gateway can see that the two passwords differ.
pub(crate) fn check(form: &Form, errors: &mut FormErrors) {
    let password = normalise_password(form.text("password"));
    match password.chars().count() {
        0 => errors.add("password", translate("choose-password")),
        1..15 => errors.add("password", translate("password-short")),
        15..=128 => {}
        _ => errors.add("password", translate("password-long")),
    }
    if password != normalise_password(form.text("password_again")) {
        errors.add("password_again", translate("password-differs"));
    }
}

/// The cookie that shows that this browser has asked for a link. An application knows its request only there.
const LINK_COOKIE: &str = "usher_reset";

/// Notes that this browser has asked for a link, after which the person goes to the page `next`.
pub(crate) fn mark_browser(gateway: &Gateway, answer: &mut Response, next: &str) {
    cookies::set(gateway, answer, LINK_COOKIE, &mark(next), cookies::LINK_COOKIE_LIFETIME);
}

/// Returns true if this browser has asked for the link that leads to the page `next`.
pub(crate) fn is_same_browser(headers: &HeaderMap, next: &str) -> bool {
    cookies::read(headers, LINK_COOKIE) == Some(&mark(next))
}

/// Returns the value of [`LINK_COOKIE`] for the page to which the person goes afterwards.
fn mark(next: &str) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(kernel::sha256(next.as_bytes()))
}
