use axum::{
    Json,
    http::{
        HeaderMap, HeaderValue, StatusCode,
        header::{ETAG, LOCATION},
    },
    response::{IntoResponse as _, Response},
};
use serde::Serialize;

/// Builds a response with a resource as JSON.
///
/// `etag` is the version of the resource, for a later `If-Match`. `location` is the path of a new resource. Each of
/// them may be empty.
pub(super) fn answer(
    status: StatusCode,
    resource: impl Serialize,
    etag: &str,
    location: &str,
) -> Response {
    let mut headers = HeaderMap::new();
    if !etag.is_empty() {
        headers.extend(HeaderValue::from_str(&format!("\"{etag}\"")).map(|it| (ETAG, it)));
    }
    if !location.is_empty() {
        headers.extend(HeaderValue::from_str(location).map(|it| (LOCATION, it)));
    }
    (status, headers, Json(resource)).into_response()
}
