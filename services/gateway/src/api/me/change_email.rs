use api::identity::v1::RequestEmailChangeRequest;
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

/// `POST /api/me/email {"email", "password", "recovery"?}` → 204: mails a link to a new address, which
/// confirms it.
pub(super) async fn request(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<StatusCode, Problem> {
    headers.reject_if_match();
    let request = RequestEmailChangeRequest {
        email: body.text("email"),
        password: body.text("password"),
        is_recovery: body.flag("recovery"),
    };
    ensure_valid([headers.fields, body.finish()])?;
    gateway.challenges(bearer.into()).request_email_change(request).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Change the own mail address: a link is mailed to the new one", 204)
        .body([
            Field::text("email", "The new address.").required(),
            Field::text("password", "The own password.").required(),
            Field::flag("recovery", "True for a second address, for a forgotten password."),
        ])
        .refuses(401, &["CREDENTIALS_INVALID"])
        .refuses(429, &["TOO_MANY_ATTEMPTS"])
}
