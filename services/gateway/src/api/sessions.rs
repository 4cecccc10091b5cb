//! Sign-in, refresh and sign-out.

mod create;
mod forgotten_password;
mod refresh;
mod revoke;

use api::identity::v1::SessionTokens;
use serde::Serialize;
use utoipa::ToSchema;

use super::openapi::Routes;
use crate::http::clients::Gateway;

pub(crate) fn routes() -> Routes<Gateway> {
    Routes::new()
        .post("/api/sessions", create::create, create::about())
        .post("/api/sessions/refresh", refresh::refresh, refresh::about())
        .post("/api/forgotten-password", forgotten_password::request, forgotten_password::about())
        .delete("/api/sessions/current", revoke::revoke, revoke::about())
        .tagged("sessions")
}

/// The tokens of a session, with the names of RFC 6749, section 5.1.
#[derive(Serialize, ToSchema)]
struct Tokens {
    access_token: String,
    token_type: &'static str,
    /// The life of the access token in seconds.
    expires_in: i64,
    refresh_token: String,
    /// A token for this device. Keep it and send it with the next sign-in. Only a sign-in returns one.
    device_token: Option<String>,
}

impl From<SessionTokens> for Tokens {
    fn from(tokens: SessionTokens) -> Self {
        let SessionTokens { access_token, expires_in, refresh_token } = tokens;
        let expires_in = expires_in.map_or(0, |life| life.seconds);
        Self { access_token, token_type: "Bearer", expires_in, refresh_token, device_token: None }
    }
}
