//! The pages behind the link that stops reminders.
//!
//! Opening the link changes nothing, because email scanners open links: only a POST does.

use api::{Reason, notification::v1::UnsubscribeRequest};
use askama::Template;
use axum::{
    Router,
    extract::{FromRequestParts, Path, State},
    http::{StatusCode, request::Parts},
    response::Response,
};
use gateway_web::{
    http::{clients::Gateway, problem::Problem, routing::get_post},
    page,
};
use service::Auth;
use tonic::{Code, Status};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/unsubscribe/{token}", get_post(offer, stop))
}

#[derive(Template)]
#[template(path = "unsubscribe/offer.html")]
struct Offer;

#[derive(Template)]
#[template(path = "unsubscribe/done.html")]
struct Done;

/// The token at the end of the link, not yet checked.
struct Token(String);

impl<S: Send + Sync> FromRequestParts<S> for Token {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let token = Path::<String>::from_request_parts(parts, state).await;
        token.map(|Path(token)| Self(token)).map_err(|_| invalid())
    }
}

/// `GET /unsubscribe/{token}`: explains which emails would stop, and shows a button.
///
/// Errors: 404 for an unknown link.
async fn offer(State(gateway): State<Gateway>, token: Token) -> Result<Response, Problem> {
    call(&gateway, token, true).await?;
    Ok(page(StatusCode::OK, Offer))
}

/// `POST /unsubscribe/{token}`: stops reminders to the address that got the link. Repeating it changes
/// nothing.
///
/// The request comes from the button on the page, or from an email client with one-click unsubscribe (RFC
/// 8058, section 3.2).
///
/// A mail provider sends it without cookies, possibly from a page of its own, and as either kind of form. So,
/// unlike all other forms, this one may come from another site, and its body is not read.
///
/// This is safe because the token alone gives the right to do it, and stopping reminders is all that it can
/// do. A sender who knows the token has the email, and gains nothing from the cookies of a browser.
///
/// Errors: 404 for an unknown link.
async fn stop(State(gateway): State<Gateway>, token: Token) -> Result<Response, Problem> {
    call(&gateway, token, false).await?;
    Ok(page(StatusCode::OK, Done))
}

/// Calls the notification service without an access token: the link's token is the credential.
async fn call(gateway: &Gateway, Token(token): Token, validate_only: bool) -> Result<(), Problem> {
    let request = UnsubscribeRequest { token, validate_only };
    let answer = gateway.suppressions(Auth::Anonymous).unsubscribe(request).await;
    answer.map(|_| ()).map_err(|status: Status| match status.code() {
        Code::NotFound => invalid(),
        _ => status.into(),
    })
}

fn invalid() -> Problem {
    let detail = "This link is not valid. Part of it may be missing: open it again from the mail.";
    Problem::new(StatusCode::NOT_FOUND, Reason::LinkInvalid, detail)
}
