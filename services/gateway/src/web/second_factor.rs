//! The way from any page to an MFA challenge.

use std::borrow::Borrow;

use api::Reason;
use askama::Template;
use axum::response::{IntoResponse, Redirect, Response};

use super::{form_rejection::FormRejection, language::translate_count, session::path_with_next};
use crate::http::{
    clients::Gateway,
    cookies,
    headers::{allow_calls, allow_script},
    problem::Problem,
};

/// The script behind the button for a passkey. Everything else works without a script.
pub(crate) const SCRIPT: &str = include_str!("../../assets/passkey.js");

pub(crate) const PATH: &str = "/second-factor";

/// The number of a person's unused recovery codes, with a warning if they are running out.
#[derive(Template)]
#[template(path = "second_factor/codes_left.html")]
pub(crate) struct CodesLeft(usize);

impl CodesLeft {
    pub(crate) fn of(count: impl Borrow<i32>) -> Self {
        Self(usize::try_from(*count.borrow()).unwrap_or_default())
    }

    fn are_few(&self) -> bool {
        self.0 <= 2
    }

    fn sentence(&self) -> String {
        translate_count("recovery-codes-left", self.0)
    }
}

/// Lets a page run [`SCRIPT`].
pub(crate) fn allow_passkeys(page: Response) -> Response {
    allow_calls(allow_script(page, SCRIPT))
}

/// Returns the token of the challenge that a refusal names.
pub(crate) fn challenge_of(problem: &Problem) -> Option<String> {
    problem
        .metadata
        .get("challenge")
        .filter(|_| problem.reason() == Reason::SecondFactorRequired)
        .cloned()
}

/// Returns the token of the challenge, if a form was refused because it needs a recent second factor.
pub(crate) fn challenge_behind(rejection: &FormRejection) -> Option<String> {
    if let FormRejection::Service(problem) = rejection { challenge_of(problem) } else { None }
}

/// Redirects to the page of a challenge (303), which leads on to the page `next`. No code is sent.
pub(crate) fn redirect(gateway: &Gateway, token: &str, next: &str) -> Response {
    keep(gateway, token, Redirect::to(&path_with_next(PATH, next)).into_response())
}

/// Sets the cookie of a challenge. Its token must not be in a URL, because it may stand for a password.
pub(crate) fn keep(gateway: &Gateway, token: &str, mut answer: Response) -> Response {
    cookies::set(
        gateway,
        &mut answer,
        cookies::challenge_name(gateway),
        token,
        cookies::CHALLENGE_COOKIE_LIFETIME,
    );
    answer
}

/// Deletes the cookie of a challenge.
pub(crate) fn forget(gateway: &Gateway, mut answer: Response) -> Response {
    cookies::set(
        gateway,
        &mut answer,
        cookies::challenge_name(gateway),
        "",
        kernel::Duration::zero(),
    );
    answer
}
