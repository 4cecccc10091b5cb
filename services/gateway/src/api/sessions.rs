//! Sign-in, refresh and sign-out.

use api::{Reason::*, identity::v1::*};
use axum::{Json, extract::State, http::StatusCode, response::IntoResponse as _};
use gateway_web::http::{
    clients::Gateway,
    input::{Object, ensure_valid},
    problem::Problem,
    visitor::Visitor,
};
use serde::Serialize;
use utoipa::ToSchema;

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Field, JSON, Operation},
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/sessions", 201)
            .named("createSession", "Sign in")
            .for_everybody()
            .body(Field::all::<CreateSessionRequest>(&["device"]))
            .body([Field::text(
                "device_token",
                "The `device_token` of an earlier sign-in at this device.",
            )])
            .required(&["email", "password"])
            .answers_as::<Tokens>(JSON)
            .refuses(&[CredentialsInvalid, PasswordChangeRequired, EmailDisputed])
            .refuses(&[SecondFactorRequired, TooManyAttempts])
            .handle(create),
        Operation::post("/api/sessions/refresh", 200)
            .named("refreshSession", "Exchange a refresh token for new tokens")
            .for_everybody()
            .body(Field::all::<RefreshSessionRequest>(&[]))
            .required(&["refresh_token"])
            .answers_as::<Tokens>(JSON)
            .refuses(&[RefreshTokenInvalid, RefreshTokenReused, SecondFactorRequired])
            .handle(refresh),
        Operation::post("/api/forgotten-password", 204)
            .named(
                "requestPasswordReset",
                "Email a password reset link; the response is the same for every address",
            )
            .for_everybody()
            .body(Field::some::<RequestPasswordResetRequest>(&["email"]))
            .required(&["email"])
            .refuses(&[TooManyAttempts])
            .handle(forgotten_password),
        Operation::delete("/api/sessions/current", 204)
            .named("endCurrentSession", "Sign out")
            .forward::<RevokeCurrentSessionRequest>(),
    ]
}

/// Signs a user in.
///
/// The `device_token` of an earlier sign-in protects the user from being blocked when other people enter wrong
/// passwords for their address.
async fn create(State(gateway): State<Gateway>, visitor: Visitor, mut body: Object) -> Reply {
    let email = body.text("email");
    let password = body.text("password");
    let visitor = Visitor { device_token: body.text("device_token"), ..visitor };
    ensure_valid([body.finish()])?;
    let response = gateway.sign_in(&visitor, &email, &password).await?;
    let tokens = response.tokens.ok_or_else(Problem::internal)?;
    Ok((StatusCode::CREATED, Json(Tokens::of_sign_in(tokens, response.device_token)))
        .into_response())
}

/// Exchanges a refresh token for new tokens. Each refresh token works once.
async fn refresh(mut call: Call) -> Reply {
    let response = call.gateway.sessions(call.auth.clone()).refresh_session(call.request()?).await;
    let tokens = call.response(response)?.tokens.ok_or_else(Problem::internal)?;
    Ok(Json(Tokens::from(tokens)).into_response())
}

/// Emails a link for a new password, if an account has the address.
async fn forgotten_password(
    State(gateway): State<Gateway>,
    visitor: Visitor,
    mut body: Object,
) -> Reply {
    let email = body.text("email");
    ensure_valid([body.finish()])?;
    gateway.request_password_reset(&visitor, &email, "").await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// The tokens of a session, with the names of RFC 6749, section 5.1.
#[derive(Serialize, ToSchema)]
pub(super) struct Tokens {
    access_token: String,
    token_type: &'static str,
    /// The lifetime of the access token in seconds.
    expires_in: i64,
    refresh_token: String,
    /// A token for this device. Keep it and send it with the next sign-in. Only a sign-in returns one.
    device_token: Option<String>,
}

impl Tokens {
    pub(super) fn of_sign_in(tokens: SessionTokens, device_token: String) -> Self {
        Self { device_token: Some(device_token), ..tokens.into() }
    }
}

impl From<SessionTokens> for Tokens {
    fn from(tokens: SessionTokens) -> Self {
        let SessionTokens { access_token, expires_in, refresh_token } = tokens;
        let expires_in = expires_in.map_or(0, |life| life.seconds);
        Self { access_token, token_type: "Bearer", expires_in, refresh_token, device_token: None }
    }
}
