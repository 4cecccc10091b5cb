use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    http::{
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page,
};
use mail::{Mailbox, MailboxEntry};

use super::{read::mails, recipient};

#[derive(Template)]
#[template(path = "mailbox/list.html")]
struct List {
    to: String,
    mails: Vec<MailboxEntry>,
}

/// `GET /mailbox?to=`: shows the list of emails, newest first.
pub(super) async fn list(
    State(mailbox): State<Mailbox>,
    mut query: Query,
) -> Result<Response, Problem> {
    let to = query.text("to");
    ensure_valid([query.fields])?;
    let mails = mails(mailbox, recipient(to.clone())).await?;
    Ok(page(StatusCode::OK, List { to, mails }))
}
