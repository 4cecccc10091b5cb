//! The pages on which people create their own account, for an application that allows it.
//!
//! Opening the emailed link changes nothing, because email scanners open links: only a submitted form does.

mod complete;
mod request;

use axum::Router;
use gateway_web::http::{clients::Gateway, routing::get_post};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/sign-up", get_post(request::show, request::send))
        .route("/new-account/{token}", get_post(complete::show, complete::save))
}
