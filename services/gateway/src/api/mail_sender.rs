//! The name and the addresses that the emails of an organisation come from.

use api::{Reason::*, notification::v1::*};

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Field, Operation},
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/organisations/{id}/mail-sender", 200)
            .named("getMailSender", "Get an organisation's email sender")
            .query(Field::all::<GetSenderRequest>(&["organisation_id"]))
            .answers::<GetSenderResponse>()
            .with_etag()
            .refuses(&[OrganisationNotFound])
            .forward::<GetSenderRequest>(),
        Operation::put("/api/organisations/{id}/mail-sender", 200)
            .named("updateMailSender", "Set an organisation's email sender")
            .conditional()
            .body(Field::all::<Sender>(&[]))
            .body([Field::text(
                "etag",
                "The version to change, as in `If-Match`; `v0` if there is none.",
            )])
            .required(&["display_name"])
            .answers::<GetSenderResponse>()
            .with_etag()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .handle(update),
        Operation::delete("/api/organisations/{id}/mail-sender", 204)
            .named("deleteMailSender", "Revert to the inherited email sender")
            .conditional()
            .refuses(&[PermissionMissing, OrganisationNotFound, SenderNotFound])
            .forward::<DeleteSenderRequest>(),
    ]
}

/// Sets the sender of an organisation's emails, with all its fields.
async fn update(mut call: Call) -> Reply {
    let response = call.gateway.senders(call.auth.clone()).update_sender(call.request()?).await;
    let UpdateSenderResponse { sender, etag } = call.response(response)?;
    let origin = Origin::Organisation.into();
    call.answer(Ok(GetSenderResponse { sender, etag, origin, ..Default::default() }.into()))
}
