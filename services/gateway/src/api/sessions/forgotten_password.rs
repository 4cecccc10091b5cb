use axum::{extract::State, http::StatusCode};

use crate::{
    api::openapi::{Field, Operation},
    http::{
        clients::Gateway,
        input::{Object, ensure_valid},
        problem::Problem,
        visitor::Visitor,
    },
};

/// `POST /api/forgotten-password {"email"}` → 204: mails a link for a new password, if an account has the
/// address.
pub(super) async fn request(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    mut body: Object,
) -> Result<StatusCode, Problem> {
    let email = body.text("email");
    ensure_valid([body.finish()])?;
    gateway.request_password_reset(&visitor, &email, "").await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Mail a link for a new password; the answer is the same for every address", 204)
        .for_everybody()
        .body([Field::text("email", "An address of the account.").required()])
        .refuses(429, &["TOO_MANY_ATTEMPTS"])
}
