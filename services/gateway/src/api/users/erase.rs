use api::identity::v1::EraseUserRequest;
use axum::{extract::State, http::StatusCode};

use crate::{
    api::openapi::Operation,
    http::{bearer::Bearer, clients::Gateway, input::Id, problem::Problem},
};

/// `DELETE /api/users/{id}` → 204: removes the account of another person for good.
pub(super) async fn erase(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
) -> Result<StatusCode, Problem> {
    let request = EraseUserRequest { id, password: String::new() };
    gateway.users(bearer.into()).erase_user(request).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Remove an account for good", 204)
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["USER_NOT_FOUND"])
        .refuses(409, &["LAST_OWNER", "PLATFORM_OWNER"])
}
