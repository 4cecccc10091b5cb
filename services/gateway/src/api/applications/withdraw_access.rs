use api::organisation::v1::WithdrawApplicationAccessRequest;
use axum::{extract::State, http::StatusCode};

use crate::{
    api::openapi::Operation,
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Ids, ensure_valid},
        problem::Problem,
    },
};

/// `DELETE /api/organisations/{id}/applications/{application_id}/access/{user_id}` → 204: takes away a
/// member's access to an application.
///
/// Repeating the request changes nothing.
pub(super) async fn withdraw_access(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Ids((organisation_id, application_id, user_id)): Ids<(String, String, String)>,
    mut headers: ChangeHeaders,
) -> Result<StatusCode, Problem> {
    headers.reject_if_match();
    ensure_valid([headers.fields])?;
    let request_id = headers.request_id;
    let request =
        WithdrawApplicationAccessRequest { application_id, organisation_id, user_id, request_id };
    let answer = gateway.applications(bearer.into()).withdraw_application_access(request).await;
    answer.map_err(|status| Problem::from(status).renaming("organisation_id", "id"))?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Take away a member's access to an application", 204)
        .repeatable()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "APPLICATION_NOT_FOUND"])
        .refuses(409, &["ORGANISATION_ARCHIVED"])
}
