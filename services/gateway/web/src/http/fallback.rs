use api::Reason;
use axum::http::StatusCode;

use super::problem::Problem;

/// Answers a request whose path exists, but not with this method. Axum adds the `Allow` header (RFC 9110,
/// section 15.5.6).
pub async fn wrong_method() -> Problem {
    let detail =
        "This path does not support this method. The header Allow lists those that it supports.";
    Problem::new(StatusCode::METHOD_NOT_ALLOWED, Reason::MethodNotAllowed, detail)
}
