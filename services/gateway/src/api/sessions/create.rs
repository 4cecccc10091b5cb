use axum::{Json, extract::State, http::StatusCode};

use super::Tokens;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        clients::Gateway,
        input::{Object, ensure_valid},
        problem::Problem,
        visitor::Visitor,
    },
};

/// `POST /api/sessions {"email", "password", "device_token"?}` → 201: signs a user in.
///
/// The `device_token` of an earlier sign-in protects the user from being blocked when other people enter
/// wrong passwords for their address.
///
/// Errors: 401 `CREDENTIALS_INVALID`, 409 `PASSWORD_CHANGE_REQUIRED` or `EMAIL_DISPUTED`, 429
/// `TOO_MANY_ATTEMPTS` with `Retry-After`.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    mut body: Object,
) -> Result<(StatusCode, Json<Tokens>), Problem> {
    let (email, password) = (body.text("email"), body.text("password"));
    let visitor = Visitor { device_token: body.text("device_token"), ..visitor };
    ensure_valid([body.finish()])?;
    let answer = gateway.sign_in(&visitor, &email, &password).await?;
    let tokens = Tokens::from(answer.tokens.ok_or_else(Problem::internal)?);
    let device_token = Some(answer.device_token);
    Ok((StatusCode::CREATED, Json(Tokens { device_token, ..tokens })))
}

pub(super) fn about() -> Operation {
    Operation::new("Sign in", 201)
        .for_everybody()
        .body([
            Field::text("email", "The user's mail address.").required(),
            Field::text("password", "The user's password.").required(),
            Field::text("device_token", "The `device_token` of an earlier sign-in at this device."),
        ])
        .answers::<Tokens>()
        .refuses(401, &["CREDENTIALS_INVALID"])
        .refuses(409, &["PASSWORD_CHANGE_REQUIRED", "EMAIL_DISPUTED"])
        .refuses(429, &["TOO_MANY_ATTEMPTS"])
}
