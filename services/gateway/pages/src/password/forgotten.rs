use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    Form, FormErrors,
    form_rejection::show_again,
    http::{clients::Gateway, input::Query, problem::Problem, visitor::Visitor},
    openid::application_of,
    page,
    session::local_path,
};

use super::mark_browser;
use crate::{
    form_messages,
    invitation::{
        error::LinkError,
        link::{Link, LinkToken},
    },
};

#[derive(Template)]
#[template(path = "password/forgotten.html")]
struct Forgotten {
    email: String,
    /// The page to which the person goes after choosing a new password.
    next: String,
    errors: FormErrors,
}

#[derive(Template)]
#[template(path = "password/sent.html")]
struct Sent {
    email: String,
    has_mailbox: bool,
    /// The name of the directory for `email`. Empty if its domain has no directory.
    directory: String,
}

/// `GET /forgotten-password?next=`: asks for the address of the account.
pub(super) async fn show(mut query: Query) -> Response {
    let next = query.text("next");
    let form = Forgotten {
        email: String::new(),
        next: local_path(&next).to_owned(),
        errors: FormErrors::default(),
    };
    page(StatusCode::OK, form)
}

/// `POST /forgotten-password`: emails a link for a new password. The page is the same whether or not there is
/// an account with the address.
///
/// The button `ask` of the sign-in page only opens the form, with the address that was typed there.
///
/// Errors: 422 with the form for an invalid address; 429 with the form and the waiting time.
pub(super) async fn send(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    form: Form,
) -> Result<Response, Problem> {
    let email = form.text("email").trim().to_owned();
    let next = local_path(form.text("next")).to_owned();
    let application = application_of(&gateway, &next).await;
    if !form.text("ask").is_empty() {
        let errors = FormErrors::default();
        return Ok(page(StatusCode::OK, Forgotten { email, next, errors }));
    }
    let Err(status) = gateway.request_password_reset(&visitor, &email, &next).await else {
        let directory = gateway.find_directory(&email).await.display_name;
        let mut sent =
            page(StatusCode::OK, Sent { email, has_mailbox: gateway.has_mailbox, directory });
        if application.is_some() {
            mark_browser(&gateway, &mut sent, &next);
        }
        return Ok(sent);
    };
    show_again(status.into(), form_messages::FORGOTTEN_PASSWORD, |errors| {
        page(errors.status(), Forgotten { email, next, errors })
    })
}

/// `POST /invitations/{token}/forgotten-password`: emails the invitee a link for a new password. Afterwards,
/// the start page shows them the invitation again.
///
/// Errors: the pages of an invitation's link.
pub(super) async fn send_to_invitee(
    State(gateway): State<Gateway>,
    token: LinkToken,
    visitor: Visitor,
    _: Form,
) -> Result<Response, LinkError> {
    let link = Link::read(&gateway, token).await?;
    let email = link.invitation.email.clone();
    gateway.request_password_reset(&visitor, &link.account_email, "/").await?;
    Ok(page(
        StatusCode::OK,
        Sent { email, has_mailbox: gateway.has_mailbox, directory: link.directory },
    ))
}
