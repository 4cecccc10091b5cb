use api::notification::v1::{Origin, Sender, UpdateSenderRequest};
use axum::extract::State;

use super::{MailSender, respond};
use crate::{
    api::{
        answer::Answer,
        openapi::{Field, Operation},
    },
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Object, ensure_valid},
        problem::Problem,
    },
};

/// `PUT /api/organisations/{id}/mail-sender {"display_name", …}` → 200: sets the sender of an organisation's
/// mails, with all its fields.
pub(super) async fn update(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(organisation_id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<MailSender>, Problem> {
    let sender = Sender {
        display_name: body.text("display_name"),
        reply_to: body.text("reply_to"),
        from_address: body.text("from_address"),
    };
    let etag = headers.etag(body.text("etag"));
    ensure_valid([std::mem::take(&mut headers.fields), body.finish()])?;
    let request = UpdateSenderRequest { organisation_id, sender: Some(sender), etag };
    let answer = gateway.senders(bearer.into()).update_sender(request).await;
    let answer = answer.map_err(|status| headers.to_problem(status).renaming("sender.", ""))?;
    let answer = answer.into_inner();
    respond(answer.sender, Origin::Organisation, answer.etag)
}

pub(super) fn about() -> Operation {
    Operation::new("Set the sender of an organisation's mails", 200)
        .conditional()
        .body([
            Field::text("display_name", "The name that people see, 1 to 200 characters.")
                .required(),
            Field::text("reply_to", "The address for answers; that of the sender if left out."),
            Field::text("from_address", "The sender's address; that of the platform if left out."),
            Field::text("etag", "The version to change, as in `If-Match`; `v0` if there is none."),
        ])
        .answers::<MailSender>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}
