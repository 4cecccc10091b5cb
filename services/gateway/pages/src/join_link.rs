//! The page behind a join link. It takes only an email address, and the invitation goes to that mailbox.

use api::{
    Reason,
    organisation::v1::{InspectJoinLinkRequest, InspectJoinLinkResponse, UseJoinLinkRequest},
};
use askama::Template;
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    Form, FormErrors,
    form_rejection::show_again,
    http::{clients::Gateway, problem::Problem, routing::get_post, visitor::Visitor},
    language,
    notice::notice_with_help,
    page,
    request_context::{set_appearance, set_help},
};
use service::Auth;

use crate::form_messages;

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/join/{token}", get_post(show, send))
}

#[derive(Template)]
#[template(path = "join_link/form.html")]
struct JoinForm {
    token: String,
    link: InspectJoinLinkResponse,
    email: String,
    errors: FormErrors,
}

#[derive(Template)]
#[template(path = "join_link/sent.html")]
struct Sent {
    token: String,
    link: InspectJoinLinkResponse,
    email: String,
    has_mailbox: bool,
}

/// `GET /join/{token}`: says what the link leads to, and asks for an email address.
///
/// Errors: see [`dead_end`].
async fn show(State(gateway): State<Gateway>, Path(token): Path<String>) -> Response {
    match inspect(&gateway, &token).await {
        Ok(link) => page(
            StatusCode::OK,
            JoinForm { token, link, email: String::new(), errors: FormErrors::default() },
        ),
        Err(problem) => dead_end(problem),
    }
}

/// `POST /join/{token}`: asks for an invitation. The page is the same whether or not the address gets one.
///
/// Errors: 422 with the form for an invalid address, another domain, or a rate limit; those of [`dead_end`].
async fn send(
    State(gateway): State<Gateway>,
    Path(token): Path<String>,
    visitor: Visitor,
    form: Form,
) -> Response {
    let email = form.text("email").trim().to_owned();
    let outcome = async {
        let link = inspect(&gateway, &token).await?;
        let request = UseJoinLinkRequest {
            link_token: token.clone(),
            email: email.clone(),
            locale: language::own_tag(),
            ip_address: visitor.ip,
        };
        match gateway.join_links(gateway.peers.own().await?).use_join_link(request).await {
            Ok(_) => Ok(page(
                StatusCode::OK,
                Sent { token, link, email, has_mailbox: gateway.has_mailbox },
            )),
            Err(status) => show_again(status.into(), form_messages::JOINING_ADDRESS, |errors| {
                page(errors.status(), JoinForm { token, link, email, errors })
            }),
        }
    };
    outcome.await.unwrap_or_else(dead_end)
}

/// Reads a link, and gives the page the branding of its organisation.
async fn inspect(gateway: &Gateway, token: &str) -> Result<InspectJoinLinkResponse, Problem> {
    let request = InspectJoinLinkRequest { link_token: token.to_owned() };
    let link = gateway.join_links(Auth::Anonymous).inspect_join_link(request).await?.into_inner();
    set_appearance(link.appearance.clone());
    set_help(link.help_text.clone());
    Ok(link)
}

/// Says why a link does not work: 404 if it is unknown, 410 if it has ended, and 403 if it may work again.
fn dead_end(problem: Problem) -> Response {
    match problem.reason() {
        Reason::LinkInvalid => notice_with_help(StatusCode::NOT_FOUND, "join-link-invalid"),
        Reason::JoinLinkEnded => notice_with_help(StatusCode::GONE, "join-link-ended"),
        Reason::JoinLinkFull => notice_with_help(StatusCode::FORBIDDEN, "join-link-full"),
        Reason::JoinLinkPaused => notice_with_help(StatusCode::FORBIDDEN, "join-link-paused"),
        _ => problem.into_response(),
    }
}
