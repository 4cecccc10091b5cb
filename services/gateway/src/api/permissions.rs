//! Permissions: checks, explanations, and the organisations where somebody holds one.

mod check;
mod explain;
mod list_permitted;
mod list_subject;

use super::openapi::Routes;
use crate::http::clients::Gateway;

pub(crate) fn routes() -> Routes<Gateway> {
    Routes::new()
        .post("/api/permission-checks", check::check, check::about())
        .get("/api/permission-explanation", explain::explain, explain::about())
        .get(
            "/api/permitted-organisations",
            list_permitted::list_permitted,
            list_permitted::about(),
        )
        .get("/api/subject-permissions", list_subject::list_subject, list_subject::about())
        .tagged("permissions")
}
