//! The choice of the organisation into which a signed-in person invites people.

mod choose;

use axum::Router;
use gateway_web::http::{clients::Gateway, routing::get};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/invite", get(choose::choose))
}
