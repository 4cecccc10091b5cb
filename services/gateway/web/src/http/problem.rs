//! Error responses as RFC 9457 problems, and the table from gRPC codes to HTTP statuses.
//!
//! The `reason` of a problem comes from the service that refused the request (`google.rpc.ErrorInfo`), and is
//! documented with its `ErrorReason`. The gateway has these reasons of its own. A new one also goes into
//! `libs/api/build.rs`.
//!
//! | Status | Reason | When |
//! |---|---|---|
//! | 400 | `INVALID_ARGUMENT` | fields are wrong; `errors` lists up to 20 of them |
//! | 400 | `BODY_MALFORMED` | the body is not a JSON object, or not a form |
//! | 401 | `TOKEN_INVALID` | the bearer token is missing or malformed |
//! | 403 | `FORM_FOREIGN` | a form was sent from another site |
//! | 403 | `PERMISSION_MISSING` | the caller may not read the mailbox |
//! | 404 | `LINK_INVALID` | the link that stops reminders is not valid |
//! | 404 | `PATH_UNKNOWN` | the path does not exist |
//! | 405 | `METHOD_NOT_ALLOWED` | the path does not support this method; `Allow` lists those that it supports |
//! | 412 | `ETAG_MISMATCH` | the resource has changed since the version in `If-Match` |
//! | 413 | `BODY_TOO_LARGE` | the body is larger than the setting `body_bytes` |
//! | 415 | `CONTENT_TYPE_UNSUPPORTED` | the path does not support the content type of the body |
//! | 421 | `HOST_UNKNOWN` | the mailbox was opened under a foreign host name |
//! | 500 | `INTERNAL` | a fault of Usher; the log has the cause |
//! | 503 | `OVERLOADED` | too many requests are in progress |
//! | 503 | `UNAVAILABLE` | a service does not respond |
//! | 504 | `DEADLINE_EXCEEDED` | the request took too long |

use std::{borrow::Cow, collections::BTreeMap, time::Duration};

use api::Reason;
use axum::{
    Json,
    http::{
        HeaderValue, StatusCode,
        header::{CONTENT_TYPE, RETRY_AFTER, WWW_AUTHENTICATE},
    },
    response::{IntoResponse, Response},
};
use kernel::Violation;
use serde::Serialize;
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, StatusExt as _};
use utoipa::ToSchema;

/// An error response.
///
/// Its content type is `application/problem+json`. The response also has this value among its extensions, so
/// that [`crate::Pages`] can show it to a person as a page instead.
#[derive(Clone, Debug)]
pub struct Problem {
    pub status: StatusCode,
    /// The reason for API clients, in UPPER_SNAKE. It is part of the public API.
    ///
    /// It is a text, so that a reason of another release passes through. Code matches [`Self::reason()`].
    pub reason: Cow<'static, str>,
    /// A sentence that tells people what happened.
    pub detail: Cow<'static, str>,
    /// The wrong fields.
    pub errors: Vec<Violation>,
    /// Details of the reason, as documented with it: `{"permission": "invitations.create"}`.
    pub metadata: BTreeMap<String, String>,
    /// The time to wait before the next attempt, if it is known.
    pub retry_after: Option<Duration>,
}

/// The time to wait if a service is unavailable or has too many requests, and does not say for how long.
const DEFAULT_RETRY_AFTER: Duration = Duration::from_secs(1);

impl Problem {
    pub fn new(status: StatusCode, reason: Reason, detail: impl Into<Cow<'static, str>>) -> Self {
        Self {
            status,
            reason: reason.as_str().into(),
            detail: detail.into(),
            errors: Vec::new(),
            metadata: BTreeMap::new(),
            retry_after: None,
        }
    }

    /// Creates a problem that lists wrong fields.
    pub fn invalid(errors: Vec<Violation>) -> Self {
        let problem = Self::new(
            StatusCode::BAD_REQUEST,
            Reason::InvalidArgument,
            "Some fields are wrong: see `errors`.",
        );
        Self { errors, ..problem }
    }

    /// Creates a problem for a malformed request.
    pub fn malformed(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(StatusCode::BAD_REQUEST, Reason::BodyMalformed, detail)
    }

    /// Creates a problem for a missing or malformed token.
    pub fn token_invalid() -> Self {
        Self::new(
            StatusCode::UNAUTHORIZED,
            Reason::TokenInvalid,
            "The request needs a valid access token. Sign in to get one.",
        )
    }

    /// Creates a problem for a path that does not exist.
    pub fn path_unknown() -> Self {
        Self::new(
            StatusCode::NOT_FOUND,
            Reason::PathUnknown,
            "This path does not exist. Check its spelling.",
        )
    }

    /// Creates a problem for a fault of Usher. The caller of this function must log the cause.
    pub fn internal() -> Self {
        Self::new(
            StatusCode::INTERNAL_SERVER_ERROR,
            Reason::Internal,
            "Something went wrong on our side. Try again later.",
        )
    }

    /// Creates a problem for a request above the limit of requests in progress.
    pub fn overloaded() -> Self {
        let detail = "There are too many requests at the moment. Try again in a few seconds.";
        let problem = Self::new(StatusCode::SERVICE_UNAVAILABLE, Reason::Overloaded, detail);
        Self { retry_after: Some(DEFAULT_RETRY_AFTER), ..problem }
    }

    /// Creates a problem for a request that took too long. It may still have changed something.
    pub(crate) fn deadline_exceeded() -> Self {
        Self::new(
            StatusCode::GATEWAY_TIMEOUT,
            Reason::DeadlineExceeded,
            "The request took too long, but may have had its effect. Retry it with the same \
             `Idempotency-Key`. If it had none, check the result first.",
        )
    }

    /// Returns the reason, which is `Unknown` if only another release has it.
    pub fn reason(&self) -> Reason {
        Reason::named(&self.reason)
    }

    /// Replaces the field names of a service with those of this endpoint.
    ///
    /// `("roles", "role")` changes `roles` and `roles[0]` to `role`. `("organisation.", "")` removes a
    /// prefix.
    pub fn renaming(mut self, theirs: &str, ours: &str) -> Self {
        if theirs.ends_with('.') {
            self.detail = self.detail.replace(theirs, ours).into();
        }
        for error in &mut self.errors {
            match error.field.strip_prefix(theirs) {
                Some(rest) if theirs.ends_with('.') => error.field = format!("{ours}{rest}"),
                Some(rest) if rest.is_empty() || rest.starts_with(['[', '.']) => {
                    error.field = ours.to_owned();
                }
                _ => {}
            }
        }
        self
    }

    /// Builds the JSON body of the response.
    pub fn document(&self) -> Document {
        Document {
            r#type: format!("urn:usher:problem:{}", self.reason.to_lowercase().replace('_', "-")),
            title: self.title(),
            status: self.status.as_u16(),
            detail: self.detail.clone().into_owned(),
            reason: self.reason.clone().into_owned(),
            errors: self.errors.iter().map(FieldError::from).collect(),
            metadata: self.metadata.clone(),
        }
    }

    /// Returns the waiting time for `Retry-After`: whole seconds, rounded up, at least one.
    pub fn retry_after_seconds(&self) -> Option<u64> {
        let after = self.retry_after?;
        Some(after.as_secs() + u64::from(after.subsec_nanos() > 0)).map(|seconds| seconds.max(1))
    }

    /// Returns the reason in words: `GRANT_CEILING_EXCEEDED` becomes `Grant ceiling exceeded`. Each type of
    /// problem has one title (RFC 9457, section 3.1.3).
    pub fn title(&self) -> String {
        let words = self.reason.to_lowercase().replace('_', " ");
        let mut letters = words.chars();
        let first = letters.next().map(|first| first.to_ascii_uppercase());
        first.into_iter().chain(letters).collect()
    }
}

/// Returns the HTTP status for a gRPC code. Codes that tell the caller nothing useful become 500.
pub fn http_status(code: Code) -> StatusCode {
    match code {
        Code::InvalidArgument | Code::OutOfRange => StatusCode::BAD_REQUEST,
        Code::Unauthenticated => StatusCode::UNAUTHORIZED,
        Code::PermissionDenied => StatusCode::FORBIDDEN,
        Code::NotFound => StatusCode::NOT_FOUND,
        Code::AlreadyExists | Code::Aborted | Code::FailedPrecondition => StatusCode::CONFLICT,
        Code::ResourceExhausted => StatusCode::TOO_MANY_REQUESTS,
        // During an upgrade, a new RPC can reach a process of an earlier release.
        Code::Unavailable | Code::Unimplemented => StatusCode::SERVICE_UNAVAILABLE,
        // Our gRPC client reports `CANCELLED` when the deadline has passed.
        Code::DeadlineExceeded | Code::Cancelled => StatusCode::GATEWAY_TIMEOUT,
        Code::Ok | Code::Unknown | Code::Internal | Code::DataLoss => {
            StatusCode::INTERNAL_SERVER_ERROR
        }
    }
}

/// Returns the reason for an error without `ErrorInfo`, from its gRPC code.
fn reason_of(code: Code) -> Reason {
    match code {
        Code::InvalidArgument | Code::OutOfRange => Reason::InvalidArgument,
        Code::Unauthenticated => Reason::TokenInvalid,
        Code::PermissionDenied => Reason::PermissionDenied,
        Code::NotFound => Reason::NotFound,
        Code::AlreadyExists => Reason::AlreadyExists,
        Code::Aborted => Reason::Aborted,
        Code::FailedPrecondition => Reason::FailedPrecondition,
        Code::ResourceExhausted => Reason::ResourceExhausted,
        Code::Unavailable => Reason::Unavailable,
        _ => Reason::Internal,
    }
}

impl From<Status> for Problem {
    fn from(status: Status) -> Self {
        let http = http_status(status.code());
        let details = status.get_error_details();
        if http.is_server_error() {
            let error = status.message();
            tracing::warn!(code = ?status.code(), error, "a call to another service failed");
        }
        match http {
            StatusCode::INTERNAL_SERVER_ERROR => return Self::internal(),
            StatusCode::GATEWAY_TIMEOUT => return Self::deadline_exceeded(),
            _ => {}
        }
        let problem = match details.error_info() {
            Some(info) => Self {
                reason: info.reason.clone().into(),
                metadata: info.metadata.clone().into_iter().collect(),
                ..Self::new(http, Reason::Unknown, status.message().to_owned())
            },
            // The message of the transport contains addresses of internal services, so it is replaced.
            None if http == StatusCode::SERVICE_UNAVAILABLE => Self::new(
                http,
                Reason::Unavailable,
                "A service does not respond. Try again in a few seconds.",
            ),
            None => Self::new(http, reason_of(status.code()), status.message().to_owned()),
        };
        Self { errors: violations(&details), retry_after: retry_after(http, &details), ..problem }
    }
}

fn violations(details: &ErrorDetails) -> Vec<Violation> {
    let listed = details.bad_request().map(|bad| bad.field_violations.clone()).unwrap_or_default();
    let violation = |it: tonic_types::FieldViolation| {
        let tonic_types::FieldViolation { field, description, reason, .. } = it;
        Violation { field, description, reason }
    };
    listed.into_iter().map(violation).collect()
}

fn retry_after(http: StatusCode, details: &ErrorDetails) -> Option<Duration> {
    let delay = details.retry_info().and_then(|info| info.retry_delay);
    let waits = matches!(http, StatusCode::SERVICE_UNAVAILABLE | StatusCode::TOO_MANY_REQUESTS);
    delay.or(waits.then_some(DEFAULT_RETRY_AFTER))
}

/// An error response (RFC 9457).
#[derive(Serialize, ToSchema)]
#[schema(as = Problem)]
pub struct Document {
    /// `urn:usher:problem:` followed by the reason in lower case with hyphens.
    r#type: String,
    /// The reason in words.
    title: String,
    /// The HTTP status.
    status: u16,
    /// A sentence that tells people what happened.
    detail: String,
    /// The reason for API clients. Its meaning never changes.
    reason: String,
    /// The wrong fields, at most 20.
    errors: Vec<FieldError>,
    /// Details of the reason.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    metadata: BTreeMap<String, String>,
}

/// One wrong field.
#[derive(Serialize, ToSchema)]
struct FieldError {
    /// The path of the field, as the caller wrote it.
    field: String,
    /// A description of the error.
    message: String,
    /// The reason for API clients, such as `MALFORMED` or `PASSWORD_GUESSABLE`. Its meaning never changes.
    reason: String,
}

impl From<&Violation> for FieldError {
    fn from(violation: &Violation) -> Self {
        let Violation { field, description, reason } = violation.clone();
        Self { field, message: description, reason }
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let mut response = (self.status, Json(self.document())).into_response();
        let headers = response.headers_mut();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
        if self.status == StatusCode::UNAUTHORIZED {
            headers.insert(WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        if let Some(seconds) = self.retry_after_seconds() {
            headers.insert(RETRY_AFTER, seconds.into());
        }
        response.extensions_mut().insert(self);
        response
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_grpc_code_has_an_http_status() {
        for (code, status) in [
            (Code::InvalidArgument, 400),
            (Code::OutOfRange, 400),
            (Code::Unauthenticated, 401),
            (Code::PermissionDenied, 403),
            (Code::NotFound, 404),
            (Code::AlreadyExists, 409),
            (Code::Aborted, 409),
            (Code::FailedPrecondition, 409),
            (Code::ResourceExhausted, 429),
            (Code::Unavailable, 503),
            (Code::DeadlineExceeded, 504),
            (Code::Cancelled, 504),
            (Code::Unknown, 500),
            (Code::Unimplemented, 503),
            (Code::Internal, 500),
            (Code::DataLoss, 500),
        ] {
            let problem = Problem::from(Status::new(code, "cause"));
            assert_eq!(problem.status, status, "{code:?}");
            let waits = matches!(status, 429 | 503);
            assert_eq!(problem.retry_after_seconds(), waits.then_some(1), "{code:?}");
        }
    }

    #[test]
    fn the_message_of_a_service_is_shown_and_that_of_the_transport_is_not() {
        let away = Problem::from(Status::unavailable("tcp connect error: 10.0.0.7"));
        assert_eq!(away.reason, "UNAVAILABLE");
        assert!(!away.detail.contains("10.0.0.7"));
        let after = Some(Duration::from_secs(2));
        let busy =
            service::refusal("identity.usher", Code::Unavailable, "BUSY", "Busy.", &[], after);
        let busy = Problem::from(busy);
        assert_eq!((&*busy.reason, &*busy.detail), ("BUSY", "Busy."));
        assert_eq!(busy.retry_after_seconds(), Some(2));
    }

    #[test]
    fn an_unknown_reason_passes_through() {
        let status = service::refusal("identity.usher", Code::Aborted, "NEWER", "No.", &[], None);
        let problem = Problem::from(status);
        assert_eq!(problem.reason(), Reason::Unknown);
        assert_eq!(problem.document().reason, "NEWER");
    }

    #[test]
    fn fields_have_the_names_that_the_caller_used() {
        let named = |field: &str, theirs, ours| {
            let wrong = kernel::Fields::rejected(field, "wrong");
            Problem::invalid(wrong.violations().to_vec()).renaming(theirs, ours).errors[0]
                .field
                .clone()
        };
        assert_eq!(named("roles[1]", "roles", "role"), "role");
        assert_eq!(named("roles", "roles", "role"), "role");
        assert_eq!(named("rolestring", "roles", "role"), "rolestring");
        assert_eq!(named("organisation.display_name", "organisation.", ""), "display_name");
        assert_eq!(named("organisation_id", "organisation.", ""), "organisation_id");
    }
}
