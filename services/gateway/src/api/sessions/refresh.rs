use api::identity::v1::RefreshSessionRequest;
use axum::{Json, extract::State};
use service::Auth;

use super::Tokens;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        clients::Gateway,
        input::{Object, ensure_valid},
        problem::Problem,
    },
};

/// `POST /api/sessions/refresh {"refresh_token"}` → 200: exchanges a refresh token for new tokens. Each
/// refresh token works once.
///
/// Errors: 401 `REFRESH_TOKEN_INVALID` or `REFRESH_TOKEN_REUSED`.
pub(super) async fn refresh(
    State(gateway): State<Gateway>,
    mut body: Object,
) -> Result<Json<Tokens>, Problem> {
    let request = RefreshSessionRequest { refresh_token: body.text("refresh_token") };
    ensure_valid([body.finish()])?;
    let answer = gateway.sessions(Auth::Anonymous).refresh_session(request).await?.into_inner();
    let tokens = answer.tokens.ok_or_else(Problem::internal)?;
    Ok(Json(tokens.into()))
}

pub(super) fn about() -> Operation {
    Operation::new("Exchange a refresh token for new tokens", 200)
        .for_everybody()
        .body(
            [Field::text("refresh_token", "A refresh token that was not used before.").required()],
        )
        .answers::<Tokens>()
        .refuses(401, &["REFRESH_TOKEN_INVALID", "REFRESH_TOKEN_REUSED"])
}
