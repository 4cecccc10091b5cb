use api::notification::v1::GetSenderRequest;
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
        input::{Id, Query, ensure_valid},
        problem::Problem,
    },
};

/// `GET /api/organisations/{id}/mail-sender?inherited=` → 200: returns the sender that applies to an
/// organisation's mails.
pub(super) async fn get(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(organisation_id): Id,
    mut query: Query,
) -> Result<Answer<MailSender>, Problem> {
    let request = GetSenderRequest { organisation_id, inherited: query.flag("inherited") };
    ensure_valid([query.finish()])?;
    let answer = gateway.senders(bearer.into()).get_sender(request).await?.into_inner();
    let origin = answer.origin();
    respond(answer.sender, origin, answer.etag)
}

pub(super) fn about() -> Operation {
    Operation::new("Get the sender of an organisation's mails", 200)
        .query([Field::flag(
            "inherited",
            "The sender that would apply if the organisation had set none.",
        )])
        .answers::<MailSender>()
        .with_etag()
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}
