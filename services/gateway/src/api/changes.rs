//! The change feed, with which a service keeps a copy in sync.

use api::organisation::v1::{
    ListChangesRequest, ListChangesResponse, change_service_client::ChangeServiceClient,
};

use super::{
    call::{Call, Reply},
    openapi::{Field, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new().get("/api/changes", list, about_list()).tagged("changes")
}

/// `GET /api/changes`: lists the changes at an organisation and below it that follow a cursor, oldest first.
///
/// Without `after`, it returns the cursor of this moment.
async fn list(mut call: Call) -> Reply {
    let mut service = ChangeServiceClient::new(call.gateway.peers.organisation(call.auth.clone()));
    let response = service.list_changes(call.request()?).await;
    call.answer(response)
}

fn about_list() -> Operation {
    Operation::new("listChanges", "List the changes after a cursor", 200)
        .query(Field::all::<ListChangesRequest>(&[]))
        .required(&["organisation_id"])
        .answers::<ListChangesResponse>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["CURSOR_EXPIRED"])
}
