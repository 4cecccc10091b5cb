use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    Form, FormErrors,
    form_rejection::show_again,
    http::{clients::Gateway, input::Query, problem::Problem, visitor::Visitor},
    openid::{Application, require_application},
    page,
    session::local_path,
};

use crate::{form_messages, password::mark_browser};

#[derive(Template)]
#[template(path = "sign_up/request.html")]
struct SignUp {
    application: Application,
    email: String,
    /// The request of the application, to which the person goes with their new account.
    next: String,
    errors: FormErrors,
}

#[derive(Template)]
#[template(path = "sign_up/sent.html")]
struct Sent {
    email: String,
    has_mailbox: bool,
}

impl SignUp {
    /// Errors: 404 unless `next` is the request of an application that lets people create an account.
    async fn read(gateway: &Gateway, next: &str, email: &str) -> Result<Self, Problem> {
        let next = local_path(next).to_owned();
        let application = require_application(gateway, &service::Auth::Anonymous, &next).await?;
        if !application.has_registration {
            return Err(Problem::path_unknown());
        }
        Ok(Self {
            application,
            email: email.trim().to_owned(),
            next,
            errors: FormErrors::default(),
        })
    }
}

/// `GET /sign-up?next=`: asks for the address of the new account.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    mut query: Query,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, SignUp::read(&gateway, &query.text("next"), "").await?))
}

/// `POST /sign-up`: emails a link that creates an account. The page is the same if the address has one.
///
/// The button `ask` of the sign-in page only opens the form, with the address that was typed there.
///
/// Errors: 422 with the form for an invalid address; 429 with the form and the waiting time.
pub(super) async fn send(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    form: Form,
) -> Result<Response, Problem> {
    let content = SignUp::read(&gateway, form.text("next"), form.text("email")).await?;
    if !form.text("ask").is_empty() {
        return Ok(page(StatusCode::OK, content));
    }
    let SignUp { application, email, next, .. } = &content;
    if let Err(status) = gateway.request_sign_up(&visitor, email, &application.id, next).await {
        return show_again(status.into(), form_messages::FORGOTTEN_PASSWORD, |errors| {
            page(errors.status(), SignUp { errors, ..content })
        });
    }
    let mut sent =
        page(StatusCode::OK, Sent { email: email.clone(), has_mailbox: gateway.has_mailbox });
    mark_browser(&gateway, &mut sent, next);
    Ok(sent)
}
