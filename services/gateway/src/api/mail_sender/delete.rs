use api::notification::v1::DeleteSenderRequest;
use axum::{extract::State, http::StatusCode};

use crate::{
    api::openapi::Operation,
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, ensure_valid},
        problem::Problem,
    },
};

/// `DELETE /api/organisations/{id}/mail-sender` → 204: removes the organisation's own sender. The inherited one
/// applies again.
pub(super) async fn delete(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(organisation_id): Id,
    mut headers: ChangeHeaders,
) -> Result<StatusCode, Problem> {
    let request = DeleteSenderRequest { organisation_id, etag: headers.etag(String::new()) };
    ensure_valid([std::mem::take(&mut headers.fields)])?;
    let answer = gateway.senders(bearer.into()).delete_sender(request).await;
    answer.map_err(|status| headers.to_problem(status))?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Go back to the inherited sender", 204)
        .conditional()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "SENDER_NOT_FOUND"])
}
