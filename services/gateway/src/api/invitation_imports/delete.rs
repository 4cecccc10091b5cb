use api::organisation::v1::DeleteInvitationImportRequest;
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

/// `DELETE /api/invitation-imports/{id}` → 204: deletes an import with its rows. Its invitations stay.
pub(super) async fn delete(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
) -> Result<StatusCode, Problem> {
    headers.reject_if_match();
    ensure_valid([headers.fields])?;
    let request = DeleteInvitationImportRequest { id, request_id: headers.request_id };
    gateway.invitation_imports(bearer.into()).delete_invitation_import(request).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Delete an import. Its invitations stay", 204)
        .repeatable()
        .refuses(404, &["INVITATION_IMPORT_NOT_FOUND"])
}
