//! The pages on which people create their own account, for an application that allows it.
//!
//! Opening the emailed link changes nothing, because email scanners open links: only a submitted form does.

mod complete;
mod request;

use axum::{Router, routing::get};

use crate::http::clients::Gateway;

pub(super) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/sign-up", get(request::show).post(request::send))
        .route("/new-account/{token}", get(complete::show).post(complete::save))
}
