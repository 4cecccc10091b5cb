use api::identity::v1::ChangePasswordRequest;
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

/// `POST /api/me/password {"current_password", "new_password"}` → 204: changes the own password. All other
/// sessions end.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<StatusCode, Problem> {
    headers.reject_if_match();
    let request = ChangePasswordRequest {
        current_password: body.text("current_password"),
        new_password: body.text("new_password"),
    };
    ensure_valid([headers.fields, body.finish()])?;
    gateway.users(bearer.into()).change_password(request).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Change the own password, and end all other sessions", 204)
        .body([
            Field::text("current_password", "The current password.").required(),
            Field::text("new_password", "15 to 128 characters, not easily guessed.").required(),
        ])
        .refuses(401, &["CREDENTIALS_INVALID"])
        .refuses(429, &["TOO_MANY_ATTEMPTS"])
}
