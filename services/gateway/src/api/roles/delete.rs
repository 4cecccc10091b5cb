use api::organisation::v1::DeleteRoleRequest;
use axum::{extract::State, http::StatusCode};

use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Query, ensure_valid},
        problem::Problem,
    },
};

/// `DELETE /api/roles/{id}?replacement=` → 204: deletes a role. Members and invitations that have the role
/// get the replacement.
pub(super) async fn delete(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut query: Query,
) -> Result<StatusCode, Problem> {
    headers.reject_if_match();
    let replacement = query.text("replacement");
    ensure_valid([headers.fields, query.finish()])?;
    let request = DeleteRoleRequest { id, replacement, request_id: headers.request_id };
    gateway.roles(bearer.into()).delete_role(request).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Delete a role", 204)
        .repeatable()
        .query([Field::text(
            "replacement",
            "The key of another role of the same root or application; required for a role in use.",
        )])
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED", "ROLE_NOT_INVITABLE"])
        .refuses(404, &["ROLE_NOT_FOUND"])
        .refuses(409, &["ROLE_HELD", "ROLE_BUILT_IN", "ORGANISATION_ARCHIVED"])
}
