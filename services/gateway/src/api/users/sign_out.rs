use api::identity::v1::RevokeUserSessionsRequest;
use axum::{extract::State, http::StatusCode};

use crate::{
    api::openapi::Operation,
    http::{bearer::Bearer, clients::Gateway, input::Id, problem::Problem},
};

/// `DELETE /api/users/{id}/sessions` → 204: signs a person out everywhere, at once.
pub(super) async fn sign_out(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(user_id): Id,
) -> Result<StatusCode, Problem> {
    let request = RevokeUserSessionsRequest { user_id };
    gateway.sessions(bearer.into()).revoke_user_sessions(request).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Sign a person out everywhere", 204)
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["USER_NOT_FOUND"])
}
