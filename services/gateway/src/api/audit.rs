//! The history of an organisation or of the platform: its audit records.

mod list;

use super::openapi::Routes;
use crate::http::clients::Gateway;

pub(crate) fn routes() -> Routes<Gateway> {
    Routes::new()
        .get("/api/organisations/{id}/audit-records", list::list, list::about())
        .get("/api/audit-records", list::list_all, list::about_all())
        .tagged("history")
}
