//! The name and the addresses that the emails of an organisation come from.

use api::notification::v1::{
    GetSenderRequest, GetSenderResponse, Origin, Sender, UpdateSenderResponse,
    sender_service_client::SenderServiceClient,
};
use service::Peer;

use super::{
    call::{Call, Reply},
    openapi::{Field, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new()
        .get("/api/organisations/{id}/mail-sender", get, about_get())
        .put("/api/organisations/{id}/mail-sender", update, about_update())
        .delete("/api/organisations/{id}/mail-sender", delete, about_delete())
        .tagged("mail sender")
}

/// `GET /api/organisations/{id}/mail-sender`: returns the sender that applies to an organisation's emails.
async fn get(mut call: Call) -> Reply {
    let response = service(&call).get_sender(call.request()?).await;
    call.answer(response)
}

fn about_get() -> Operation {
    Operation::new("getMailSender", "Get an organisation's email sender", 200)
        .query(Field::all::<GetSenderRequest>(&["organisation_id"]))
        .answers::<GetSenderResponse>()
        .with_etag()
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

/// `PUT /api/organisations/{id}/mail-sender`: sets the sender of an organisation's emails, with all its fields.
async fn update(mut call: Call) -> Reply {
    let response = service(&call).update_sender(call.request()?).await;
    let UpdateSenderResponse { sender, etag } = call.response(response)?;
    let origin = Origin::Organisation.into();
    call.answer(Ok(GetSenderResponse { sender, etag, origin, ..Default::default() }.into()))
}

fn about_update() -> Operation {
    Operation::new("updateMailSender", "Set an organisation's email sender", 200)
        .conditional()
        .body(Field::all::<Sender>(&[]))
        .body([Field::text(
            "etag",
            "The version to change, as in `If-Match`; `v0` if there is none.",
        )])
        .required(&["display_name"])
        .answers::<GetSenderResponse>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

/// `DELETE /api/organisations/{id}/mail-sender`: removes the organisation's own sender. The inherited one applies
/// again.
async fn delete(mut call: Call) -> Reply {
    let response = service(&call).delete_sender(call.request()?).await;
    call.answer(response)
}

fn about_delete() -> Operation {
    Operation::new("deleteMailSender", "Revert to the inherited email sender", 204)
        .conditional()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "SENDER_NOT_FOUND"])
}

fn service(call: &Call) -> SenderServiceClient<Peer> {
    call.gateway.senders(call.auth.clone())
}
