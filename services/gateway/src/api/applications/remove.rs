use api::organisation::v1::RemoveApplicationRequest;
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

/// `DELETE /api/applications/{id}` → 204: removes an application, and all access to it.
pub(super) async fn remove(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
) -> Result<StatusCode, Problem> {
    headers.reject_if_match();
    ensure_valid([headers.fields])?;
    let request = RemoveApplicationRequest { id, request_id: headers.request_id };
    gateway.applications(bearer.into()).remove_application(request).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Remove an application, and all access to it", 204)
        .repeatable()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["APPLICATION_NOT_FOUND"])
        .refuses(409, &["ORGANISATION_ARCHIVED"])
}
