use api::Reason;
use axum::{Json, extract::State};
use gateway_web::http::{
    input::{Query, ensure_valid},
    problem::Problem,
    timestamp::Stamp,
};
use mail::{Mailbox, MailboxEntry};
use serde::Serialize;
use utoipa::ToSchema;

use super::{read::mails, recipient};
use crate::api::openapi::{Endpoint, Field, Operation};

/// An email in the mailbox.
#[derive(Serialize, ToSchema)]
pub(super) struct Mail {
    id: String,
    to: String,
    from: String,
    subject: String,
    text: String,
    html: String,
    received_at: Stamp,
}

/// `GET /api/mailbox?to=` → 200: lists the newest emails, at most 100, to one recipient or to all.
async fn find(
    State(mailbox): State<Mailbox>,
    mut query: Query,
) -> Result<Json<Vec<Mail>>, Problem> {
    let to = query.text("to");
    ensure_valid([query.finish()])?;
    let mails = mails(mailbox, recipient(to)).await?;
    Ok(Json(mails.into_iter().map(Mail::from).collect()))
}

impl From<MailboxEntry> for Mail {
    fn from(mail: MailboxEntry) -> Self {
        let MailboxEntry { id, to, from, subject, text, html, received_at } = mail;
        Self { id, to, from, subject, text, html, received_at: Stamp::of(&received_at) }
    }
}

pub(super) fn endpoint() -> Endpoint<Mailbox> {
    Operation::get("/api/mailbox", 200)
        .named("listMails", "List the emails in the local mailbox (embedded mode only)")
        .for_everybody()
        .query([Field::text("to", "Only emails to this address.")])
        .answers_list::<Mail>()
        .refuses(&[Reason::TokenInvalid, Reason::PermissionMissing])
        .refuses_with(421, Reason::HostUnknown)
        .handle(find)
}
