use axum::{
    Json,
    http::{
        HeaderMap, HeaderValue, StatusCode,
        header::{ETAG, LOCATION},
    },
    response::{IntoResponse, Response},
};
use serde::Serialize;

/// A response with one resource as JSON, and the headers that describe it.
pub(crate) struct Answer<T> {
    status: StatusCode,
    headers: HeaderMap,
    resource: T,
}

impl<T> Answer<T> {
    /// Creates a response with status 200.
    pub fn of(resource: T) -> Self {
        Self { status: StatusCode::OK, headers: HeaderMap::new(), resource }
    }

    /// Creates a response with status 201 and the path of the new resource in `Location`.
    pub fn created(resource: T, path: String) -> Self {
        let mut answer = Self { status: StatusCode::CREATED, ..Self::of(resource) };
        if let Ok(path) = HeaderValue::from_str(&path) {
            answer.headers.insert(LOCATION, path);
        }
        answer
    }

    /// Adds the version of the resource as `ETag`, for a later `If-Match`.
    pub fn with_etag(mut self, etag: &str) -> Self {
        let quoted = HeaderValue::from_str(&format!("\"{etag}\""));
        if let (false, Ok(tag)) = (etag.is_empty(), quoted) {
            self.headers.insert(ETAG, tag);
        }
        self
    }
}

impl<T: Serialize> IntoResponse for Answer<T> {
    fn into_response(self) -> Response {
        (self.status, self.headers, Json(self.resource)).into_response()
    }
}
