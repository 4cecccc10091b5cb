use api::organisation::v1::ListInvitationImportsRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use super::InvitationImport;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Id, Query, ensure_valid},
        problem::Problem,
    },
};

/// A page of imports.
#[derive(Serialize, ToSchema)]
pub(super) struct InvitationImports {
    invitation_imports: Vec<InvitationImport>,
    /// Empty on the last page.
    next_page_token: String,
}

/// `GET /api/organisations/{id}/invitation-imports` → 200: lists the imports of an organisation, newest first.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut query: Query,
) -> Result<Json<InvitationImports>, Problem> {
    let request = ListInvitationImportsRequest {
        organisation_id: id,
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
    };
    ensure_valid([query.finish()])?;
    let mut imports = gateway.invitation_imports(bearer.into());
    let answer = imports.list_invitation_imports(request).await;
    let answer = answer.map_err(|it| Problem::from(it).renaming("organisation_id", "id"))?;
    let answer = answer.into_inner();
    let imports = answer.invitation_imports.into_iter().map(InvitationImport::from);
    let (invitation_imports, next_page_token) = (imports.collect(), answer.next_page_token);
    Ok(Json(InvitationImports { invitation_imports, next_page_token }))
}

pub(super) fn about() -> Operation {
    Operation::new("List the imports of an organisation", 200)
        .query(Field::paging())
        .answers::<InvitationImports>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}
