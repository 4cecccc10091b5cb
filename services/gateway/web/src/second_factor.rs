//! The way from any page to an MFA challenge.

use std::borrow::Borrow;

use api::Reason;
use askama::Template;
use axum::response::{IntoResponse, Redirect, Response};

use crate::{
    form_rejection::FormRejection,
    http::{clients::Gateway, cookies, problem::Problem, security_headers::allow_script},
    language::translate_count,
    session::path_with_next,
};

/// The script behind the button for a passkey. Everything else works without a script.
pub const SCRIPT: &str = include_str!("../../assets/passkey.js");

pub const PATH: &str = "/second-factor";

/// The number of a person's unused recovery codes, with a warning if they are running out.
#[derive(Template)]
#[template(path = "second_factor/codes_left.html")]
pub struct CodesLeft(usize);

impl CodesLeft {
    pub fn of(count: impl Borrow<i32>) -> Self {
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
pub fn allow_passkeys(page: Response) -> Response {
    allow_script(page, SCRIPT)
}

/// Returns the token of the challenge that a refusal names.
pub fn challenge_of(problem: &Problem) -> Option<String> {
    problem
        .metadata
        .get("challenge")
        .filter(|_| problem.reason() == Reason::SecondFactorRequired)
        .cloned()
}

/// Returns the token of the challenge, if a form was refused because it needs a recent second factor.
pub fn challenge_behind(rejection: &FormRejection) -> Option<String> {
    if let FormRejection::Service(problem) = rejection { challenge_of(problem) } else { None }
}

/// Redirects to the page of a challenge (303), which leads on to the page `next`. No code is sent.
pub fn redirect(gateway: &Gateway, token: &str, next: &str) -> Response {
    keep(gateway, token, Redirect::to(&path_with_next(PATH, next)).into_response())
}

/// Sets the cookie of a challenge. Its token must not be in a URL, because it may stand for a password.
pub fn keep(gateway: &Gateway, token: &str, mut answer: Response) -> Response {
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
pub fn forget(gateway: &Gateway, mut answer: Response) -> Response {
    cookies::set(
        gateway,
        &mut answer,
        cookies::challenge_name(gateway),
        "",
        kernel::Duration::zero(),
    );
    answer
}
