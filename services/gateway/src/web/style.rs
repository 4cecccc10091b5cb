use axum::{
    Router,
    http::header::{CACHE_CONTROL, CONTENT_TYPE},
    response::IntoResponse,
    routing::get,
};

use crate::http::clients::Gateway;

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/assets/usher.css", get(style))
}

/// Returns the only style sheet. Browsers may cache it for an hour: pages and style change together, at a
/// release.
async fn style() -> impl IntoResponse {
    let headers =
        [(CONTENT_TYPE, "text/css; charset=utf-8"), (CACHE_CONTROL, "public, max-age=3600")];
    (headers, include_str!("../../assets/usher.css"))
}
