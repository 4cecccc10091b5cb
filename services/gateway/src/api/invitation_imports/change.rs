use api::organisation::v1::{StartInvitationImportRequest, StopInvitationImportRequest};
use axum::{Json, extract::State};

use super::{InvitationImport, converted};
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Query, ensure_valid},
        problem::Problem,
    },
};

/// `POST /api/invitation-imports/{id}/start?confirm_roles=` → 200: invites the people in the background, in the name of the
/// caller. The request has no body.
pub(super) async fn start(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut query: Query,
) -> Result<Json<InvitationImport>, Problem> {
    headers.reject_if_match();
    let confirm_roles = query.flag("confirm_roles");
    ensure_valid([headers.fields, query.finish()])?;
    let request =
        StartInvitationImportRequest { id, request_id: headers.request_id, confirm_roles };
    let answer = gateway.invitation_imports(bearer.into()).start_invitation_import(request).await?;
    Ok(Json(converted(answer.into_inner().invitation_import)?))
}

/// `POST /api/invitation-imports/{id}/stop` → 200: stops an import. Invitations that were created stay. The
/// request has no body.
pub(super) async fn stop(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
) -> Result<Json<InvitationImport>, Problem> {
    headers.reject_if_match();
    ensure_valid([headers.fields])?;
    let request = StopInvitationImportRequest { id, request_id: headers.request_id };
    let answer = gateway.invitation_imports(bearer.into()).stop_invitation_import(request).await?;
    Ok(Json(converted(answer.into_inner().invitation_import)?))
}

pub(super) fn about_start() -> Operation {
    operation("Invite the people of an import").query([Field::flag(
        "confirm_roles",
        "Also invite the `unconfirmed_rows` of `role_counts`. Otherwise they are refused.",
    )])
}

pub(super) fn about_stop() -> Operation {
    operation("Stop an import")
}

fn operation(summary: &'static str) -> Operation {
    Operation::new(summary, 200)
        .repeatable()
        .answers::<InvitationImport>()
        .refuses(404, &["INVITATION_IMPORT_NOT_FOUND"])
        .refuses(409, &["INVITATION_IMPORT_NOT_READY"])
}
