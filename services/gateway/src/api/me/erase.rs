use api::identity::v1::EraseUserRequest;
use axum::{extract::State, http::StatusCode};

use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Object, ensure_valid},
        problem::Problem,
    },
};

/// `POST /api/me/erase {"password"}` → 204: removes the own account for good.
pub(super) async fn erase(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<StatusCode, Problem> {
    headers.reject_if_match();
    let request = EraseUserRequest { id: String::new(), password: body.text("password") };
    ensure_valid([headers.fields, body.finish()])?;
    gateway.users(bearer.into()).erase_user(request).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Remove the own account for good", 204)
        .body([Field::text("password", "The own password.").required()])
        .refuses(401, &["CREDENTIALS_INVALID"])
        .refuses(409, &["LAST_OWNER", "PLATFORM_OWNER"])
        .refuses(429, &["TOO_MANY_ATTEMPTS"])
}
