//! The name and the addresses that the mails of an organisation come from.

mod delete;
mod get;
mod update;

use api::notification::v1::{Origin, Sender};
use serde::Serialize;
use utoipa::ToSchema;

use super::{
    answer::Answer,
    mail_templates::{ORIGINS, origins},
    openapi::Routes,
};
use crate::http::{clients::Gateway, input::word_of, problem::Problem};

pub(crate) fn routes() -> Routes<Gateway> {
    let path = "/api/organisations/{id}/mail-sender";
    Routes::new()
        .get(path, get::get, get::about())
        .put(path, update::update, update::about())
        .delete(path, delete::delete, delete::about())
        .tagged("mail sender")
}

/// The sender of an organisation's mails.
#[derive(Serialize, ToSchema)]
struct MailSender {
    /// The name that people see.
    display_name: String,
    /// The address for answers; empty for that of the sender.
    reply_to: String,
    /// The address that mails come from; empty for that of the platform.
    from_address: String,
    /// The place that has set the sender.
    #[schema(schema_with = origins)]
    origin: &'static str,
    /// Empty if the organisation has not set the sender itself.
    etag: String,
}

fn respond(
    sender: Option<Sender>,
    origin: Origin,
    etag: String,
) -> Result<Answer<MailSender>, Problem> {
    let Sender { display_name, reply_to, from_address } = sender.ok_or_else(Problem::internal)?;
    let origin = word_of(origin, &ORIGINS);
    let sender = MailSender { display_name, reply_to, from_address, origin, etag: etag.clone() };
    Ok(Answer::of(sender).with_etag(&etag))
}
