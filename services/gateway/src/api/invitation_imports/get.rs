use api::organisation::v1::GetInvitationImportRequest;
use axum::{Json, extract::State};

use super::{InvitationImport, converted};
use crate::{
    api::openapi::Operation,
    http::{bearer::Bearer, clients::Gateway, input::Id, problem::Problem},
};

/// `GET /api/invitation-imports/{id}` → 200: returns an import with the number of its rows in each state.
pub(super) async fn get(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
) -> Result<Json<InvitationImport>, Problem> {
    let request = GetInvitationImportRequest { id };
    let answer = gateway.invitation_imports(bearer.into()).get_invitation_import(request).await?;
    Ok(Json(converted(answer.into_inner().invitation_import)?))
}

pub(super) fn about() -> Operation {
    Operation::new("Read an import", 200)
        .answers::<InvitationImport>()
        .refuses(404, &["INVITATION_IMPORT_NOT_FOUND"])
}
