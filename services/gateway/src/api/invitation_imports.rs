//! Imports of files with people to invite.

use api::organisation::v1::{
    CreateInvitationImportRequest, Invitation, InvitationImport, ListInvitationImportRowsRequest,
    ListInvitationImportRowsResponse, ListInvitationImportsRequest, ListInvitationImportsResponse,
    StartInvitationImportRequest, invitation_import_service_client::InvitationImportServiceClient,
};
use axum::extract::DefaultBodyLimit;
use service::Peer;

use super::{
    call::{Call, Reply},
    openapi::{Field, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new()
        .post("/api/organisations/{id}/invitation-imports", create, about_create())
        // A layer applies only to the routes before it.
        .map(|router| router.route_layer(DefaultBodyLimit::max(MAX_IMPORT_BODY_BYTES)))
        .get("/api/organisations/{id}/invitation-imports", list, about_list())
        .get("/api/invitation-imports/{id}", get, about_get())
        .delete("/api/invitation-imports/{id}", delete, about_delete())
        .get("/api/invitation-imports/{id}/rows", list_rows, about_list_rows())
        .post("/api/invitation-imports/{id}/start", start, about_start())
        .post("/api/invitation-imports/{id}/stop", stop, about_stop())
        .tagged("invitations")
}

/// Size of the REST request that uploads an import. It fits the largest file with JSON escapes.
const MAX_IMPORT_BODY_BYTES: usize = 4 * 1_024 * 1_024;

/// `POST /api/organisations/{id}/invitation-imports`: stores a CSV file with people, and begins to check its rows.
/// Nobody is invited yet.
async fn create(mut call: Call) -> Reply {
    let response = service(&call).create_invitation_import(call.request()?).await;
    call.answer(response)
}

fn about_create() -> Operation {
    Operation::new("createInvitationImport", "Upload a CSV file with people to invite", 201)
        .idempotent()
        // JSON carries Unicode text and no workbook, so there is no `encoding` and no `sheet`.
        .body(Field::all::<CreateInvitationImportRequest>(&[
            "organisation_id",
            "defaults",
            "encoding",
            "sheet",
        ]))
        .body(defaults())
        .required(&["content", "name"])
        .answers::<InvitationImport>()
        .with_location("/api/invitation-imports/{id}")
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["IMPORT_FILE_UNUSABLE", "ORGANISATION_ARCHIVED"])
        .refuses(429, &["TOO_MANY_IMPORTS"])
}

/// `GET /api/organisations/{id}/invitation-imports`: lists the imports of an organisation, newest first.
async fn list(mut call: Call) -> Reply {
    let response = service(&call).list_invitation_imports(call.request()?).await;
    call.answer(response)
}

fn about_list() -> Operation {
    Operation::new("listInvitationImports", "List the imports of an organisation", 200)
        .query(Field::all::<ListInvitationImportsRequest>(&["organisation_id"]))
        .answers::<ListInvitationImportsResponse>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

/// `GET /api/invitation-imports/{id}`: returns an import with the number of its rows in each state.
async fn get(mut call: Call) -> Reply {
    let response = service(&call).get_invitation_import(call.request()?).await;
    call.answer(response)
}

fn about_get() -> Operation {
    Operation::new("getInvitationImport", "Read an import", 200)
        .answers::<InvitationImport>()
        .refuses(404, &["INVITATION_IMPORT_NOT_FOUND"])
}

/// `DELETE /api/invitation-imports/{id}`: deletes an import with its rows. Its invitations stay.
async fn delete(mut call: Call) -> Reply {
    let response = service(&call).delete_invitation_import(call.request()?).await;
    call.answer(response)
}

fn about_delete() -> Operation {
    Operation::new("deleteInvitationImport", "Delete an import. Its invitations stay", 204)
        .idempotent()
        .refuses(404, &["INVITATION_IMPORT_NOT_FOUND"])
}

/// `GET /api/invitation-imports/{id}/rows`: lists the rows of an import with their outcomes.
async fn list_rows(mut call: Call) -> Reply {
    let response = service(&call).list_invitation_import_rows(call.request()?).await;
    call.answer(response)
}

fn about_list_rows() -> Operation {
    Operation::new(
        "listInvitationImportRows",
        "List the rows of an import with their outcomes",
        200,
    )
    .query(Field::all::<ListInvitationImportRowsRequest>(&["id"]))
    .answers::<ListInvitationImportRowsResponse>()
    .refuses(404, &["INVITATION_IMPORT_NOT_FOUND"])
}

/// `POST /api/invitation-imports/{id}/start`: invites the people in the background, in the name of the caller.
async fn start(mut call: Call) -> Reply {
    let response = service(&call).start_invitation_import(call.request()?).await;
    call.answer(response)
}

fn about_start() -> Operation {
    Operation::new("startInvitationImport", "Invite the people of an import", 200)
        .idempotent()
        .query(Field::all::<StartInvitationImportRequest>(&["id"]))
        .answers::<InvitationImport>()
        .refuses(404, &["INVITATION_IMPORT_NOT_FOUND"])
        .refuses(409, &["INVITATION_IMPORT_NOT_READY"])
}

/// `POST /api/invitation-imports/{id}/stop`: stops an import. Invitations that were created stay.
async fn stop(mut call: Call) -> Reply {
    let response = service(&call).stop_invitation_import(call.request()?).await;
    call.answer(response)
}

fn about_stop() -> Operation {
    Operation::new("stopInvitationImport", "Stop an import", 200)
        .idempotent()
        .answers::<InvitationImport>()
        .refuses(404, &["INVITATION_IMPORT_NOT_FOUND"])
        .refuses(409, &["INVITATION_IMPORT_NOT_READY"])
}

fn service(call: &Call) -> InvitationImportServiceClient<Peer> {
    call.gateway.invitation_imports(call.auth.clone())
}

/// Returns the fields for rows that do not name their own value.
fn defaults() -> impl Iterator<Item = Field> {
    let fields =
        Field::some::<Invitation>(&["roles", "application_id", "application_roles", "locale"]);
    fields.into_iter().map(|mut field| {
        field.is_nullable = false;
        field
    })
}
