//! gRPC status errors with their details: reasons, field violations and retry delays.

use std::{collections::HashMap, fmt, time::Duration};

use api::Reason;
use kernel::{Fields, Violation};
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, FieldViolation, StatusExt as _};

/// Returns an error with a documented reason (`google.rpc.ErrorInfo`) and its metadata.
///
/// `retry_after` tells the caller when to try again, if that is known.
pub fn refusal(
    domain: &str,
    code: Code,
    reason: impl fmt::Display,
    message: impl Into<String>,
    metadata: &[(&str, String)],
    retry_after: Option<Duration>,
) -> Status {
    let metadata: HashMap<String, String> =
        metadata.iter().map(|(key, value)| ((*key).to_owned(), value.clone())).collect();
    let mut details = ErrorDetails::with_error_info(reason.to_string(), domain, metadata);
    if let Some(after) = retry_after {
        details.set_retry_info(Some(after));
    }
    Status::with_error_details(code, message, details)
}

/// Internal: size of the field violations in one error. They are sent in a header, where Base64 makes them a third
/// longer. All headers of a response have at most 16 KiB together.
const MAX_VIOLATION_BYTES: usize = 7 * 1024;
/// Internal: size of the message of a validation error. In a header, each byte can take three.
const MAX_MESSAGE_BYTES: usize = 1_000;

/// Returns `INVALID_ARGUMENT` for a request that is no message of its RPC.
pub(crate) fn undecodable() -> Status {
    let message = "the message cannot be decoded";
    Status::with_error_details(Code::InvalidArgument, message, invalid_details())
}

/// Returns the details of malformed input. All services give its reason in the domain `usher`.
fn invalid_details() -> ErrorDetails {
    ErrorDetails::with_error_info(Reason::InvalidArgument.as_str(), "usher", HashMap::new())
}

/// Returns `INVALID_ARGUMENT` with every invalid field (`google.rpc.BadRequest`), as far as they fit.
pub fn invalid(fields: &Fields) -> Status {
    let mut room = MAX_VIOLATION_BYTES;
    let fits = |violation: &&Violation| {
        let Violation { field, description, reason } = violation;
        // Each has up to 12 bytes of tags and lengths.
        let bytes = field.len() + description.len() + reason.len() + 12;
        room = room.saturating_sub(bytes);
        room > 0
    };
    let violation = |violation: &Violation| FieldViolation {
        reason: violation.reason.clone(),
        ..FieldViolation::new(&violation.field, &violation.description)
    };
    let violations: Vec<_> = fields.violations().iter().take_while(fits).map(violation).collect();
    let mut details = invalid_details();
    details.set_bad_request(violations);
    let mut message = format!("invalid request: {fields}");
    if message.len() > MAX_MESSAGE_BYTES {
        message.truncate(message.floor_char_boundary(MAX_MESSAGE_BYTES));
        message.push('…');
    }
    Status::with_error_details(Code::InvalidArgument, message, details)
}

/// Logs an unexpected error and returns `INTERNAL` without its cause. Do not log the error elsewhere.
pub fn internal(error: impl fmt::Display) -> Status {
    tracing::error!(%error, "internal error");
    Status::internal("internal error")
}

/// Logs a temporary failure and returns `UNAVAILABLE` without its cause. Do not log the error elsewhere.
pub fn unavailable(error: impl fmt::Display) -> Status {
    tracing::warn!(%error, "unavailable");
    let details = ErrorDetails::with_retry_info(Some(Duration::from_secs(1)));
    Status::with_error_details(Code::Unavailable, "try again in a moment", details)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_with_many_violations_fits_into_the_headers() {
        let mut fields = Fields::default();
        for _ in 0..1_000 {
            fields.reject("\u{e4}".repeat(20), "\u{e4}".repeat(20));
        }
        let answer = invalid(&fields).into_http::<()>();
        // The size of a header is defined in RFC 9113, 6.5.2.
        let sizes = answer.headers().iter();
        let sizes = sizes.map(|(name, value)| name.as_str().len() + value.len() + 32);
        let size: usize = sizes.sum();
        assert!((8 * 1024..16 * 1024).contains(&size), "{size}");
    }
}
