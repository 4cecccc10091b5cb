use api::identity::v1::{RevokeOtherSessionsRequest, RevokeSessionRequest};
use axum::{extract::State, http::StatusCode};

use crate::{
    api::openapi::Operation,
    http::{bearer::Bearer, clients::Gateway, input::Id, problem::Problem},
};

/// `DELETE /api/me/sessions/{id}` → 204: ends one of the own sessions at once.
pub(super) async fn one(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
) -> Result<StatusCode, Problem> {
    gateway.sessions(bearer.into()).revoke_session(RevokeSessionRequest { id }).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// `DELETE /api/me/sessions` → 204: ends all own sessions except that of this request.
pub(super) async fn others(
    State(gateway): State<Gateway>,
    bearer: Bearer,
) -> Result<StatusCode, Problem> {
    let request = RevokeOtherSessionsRequest {};
    gateway.sessions(bearer.into()).revoke_other_sessions(request).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("End one of the own sessions", 204).refuses(404, &["SESSION_NOT_FOUND"])
}

pub(super) fn about_others() -> Operation {
    Operation::new("End all other own sessions", 204)
}
