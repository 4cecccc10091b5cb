use api::Reason;
use axum::{
    Json,
    http::{
        HeaderValue, StatusCode,
        header::{RETRY_AFTER, WWW_AUTHENTICATE},
    },
    response::{IntoResponse, Response},
};
use serde_json::json;
use tonic::Status;

use crate::http::problem::Problem;

/// An error response for an application (RFC 6749, section 5.2).
///
/// | Reason of the identity service | Error | Status |
/// |---|---|---|
/// | `CLIENT_INVALID` | `invalid_client` | 401 |
/// | `GRANT_INVALID` | `invalid_grant` | 400 |
/// | `CLIENT_UNAUTHORISED`, `ORGANISATION_SUSPENDED` | `unauthorized_client` | 400 |
/// | `TARGET_INVALID` | `invalid_target` (RFC 8707) | 400 |
/// | a wrong `grant_type` | `unsupported_grant_type` | 400 |
/// | a wrong `scope` | `invalid_scope` | 400 |
/// | too many requests, or no answer in time | `temporarily_unavailable` | 429, 503 or 504 |
/// | a fault of Usher | `server_error` | 500 |
/// | all others | `invalid_request` | 400 |
#[derive(Debug)]
pub struct OAuthError {
    pub status: StatusCode,
    pub error: &'static str,
    /// A sentence for the people who make the application.
    pub description: String,
    /// The seconds to wait before the next attempt, if they are known.
    pub(crate) retry_after: Option<u64>,
}

impl OAuthError {
    pub fn invalid_request(description: impl Into<String>) -> Self {
        let (status, description) = (StatusCode::BAD_REQUEST, description.into());
        Self { status, error: "invalid_request", description, retry_after: None }
    }

    /// Returns an error with the status 400.
    pub fn named(error: &'static str, description: impl Into<String>) -> Self {
        Self { error, ..Self::invalid_request(description) }
    }

    pub fn invalid_client(description: impl Into<String>) -> Self {
        let status = StatusCode::UNAUTHORIZED;
        Self { status, error: "invalid_client", ..Self::invalid_request(description) }
    }
}

impl From<Status> for OAuthError {
    fn from(status: Status) -> Self {
        let problem = Problem::from(status);
        let is_wrong = |field: &str| problem.errors.iter().any(|error| error.field == field);
        let (status, error) = match (problem.reason(), problem.status) {
            (Reason::ClientInvalid, _) => (StatusCode::UNAUTHORIZED, "invalid_client"),
            (Reason::GrantInvalid, _) => (StatusCode::BAD_REQUEST, "invalid_grant"),
            (Reason::ClientUnauthorised | Reason::OrganisationSuspended, _) => {
                (StatusCode::BAD_REQUEST, "unauthorized_client")
            }
            (Reason::TargetInvalid, _) => (StatusCode::BAD_REQUEST, "invalid_target"),
            (
                _,
                status @ (StatusCode::TOO_MANY_REQUESTS
                | StatusCode::SERVICE_UNAVAILABLE
                | StatusCode::GATEWAY_TIMEOUT),
            ) => (status, "temporarily_unavailable"),
            (_, status) if status.is_server_error() => (status, "server_error"),
            _ if is_wrong("grant_type") => (StatusCode::BAD_REQUEST, "unsupported_grant_type"),
            _ if is_wrong("scope") => (StatusCode::BAD_REQUEST, "invalid_scope"),
            _ => (StatusCode::BAD_REQUEST, "invalid_request"),
        };
        let retry_after = problem.retry_after_seconds();
        Self { status, error, description: problem.detail.into_owned(), retry_after }
    }
}

impl IntoResponse for OAuthError {
    fn into_response(self) -> Response {
        let Self { status, error, description, retry_after } = self;
        let body = json!({ "error": error, "error_description": printable(&description) });
        let mut response = (status, Json(body)).into_response();
        let headers = response.headers_mut();
        if status == StatusCode::UNAUTHORIZED {
            headers.insert(WWW_AUTHENTICATE, HeaderValue::from_static("Basic realm=\"usher\""));
        }
        if let Some(seconds) = retry_after {
            headers.insert(RETRY_AFTER, seconds.into());
        }
        response
    }
}

/// Replaces the characters that a description must not have: all but printable ASCII, `"` and `\` (RFC 6749,
/// section 5.2).
pub fn printable(description: &str) -> String {
    let is_allowed = |it: char| matches!(it, ' '..='~') && it != '"' && it != '\\';
    description.chars().map(|it| if is_allowed(it) { it } else { '\'' }).collect()
}
