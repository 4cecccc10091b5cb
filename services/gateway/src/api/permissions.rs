//! Permissions: checks, explanations, and the organisations where somebody holds one.

use api::organisation::v1::{
    BatchCheckPermissionsRequest, BatchCheckPermissionsResponse, ExplainPermissionRequest,
    ExplainPermissionResponse, ListPermittedOrganisationsRequest,
    ListPermittedOrganisationsResponse, ListSubjectPermissionsRequest,
    ListSubjectPermissionsResponse, permission_service_client::PermissionServiceClient,
};
use service::Peer;

use super::{
    call::{Call, Reply},
    openapi::{Field, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new()
        .post("/api/permission-checks", check, about_check())
        .get("/api/permission-explanation", explain, about_explain())
        .get("/api/permitted-organisations", list_permitted, about_list_permitted())
        .get("/api/subject-permissions", list_of_subject, about_list_of_subject())
        .tagged("permissions")
}

/// `POST /api/permission-checks`: checks up to 100 permissions, and returns the results in the same order. It
/// changes nothing.
async fn check(mut call: Call) -> Reply {
    let response = service(&call).batch_check_permissions(call.request()?).await;
    call.answer(response)
}

fn about_check() -> Operation {
    Operation::new("checkPermissions", "Check permissions of a user or service account", 200)
        .changes_nothing()
        .body(Field::all::<BatchCheckPermissionsRequest>(&[]))
        .required(&["checks", "organisation_id", "permission"])
        .answers::<BatchCheckPermissionsResponse>()
        .refuses(403, &["PERMISSION_MISSING", "SCOPE_MISSING"])
}

/// `GET /api/permission-explanation`: explains why a user or service account has or does not have a permission.
async fn explain(mut call: Call) -> Reply {
    let response = service(&call).explain_permission(call.request()?).await;
    call.answer(response)
}

fn about_explain() -> Operation {
    Operation::new(
        "explainPermission",
        "Explain why a user or service account has or does not have a permission",
        200,
    )
    .query(Field::all::<ExplainPermissionRequest>(&[]))
    .required(&["organisation_id", "permission"])
    .answers::<ExplainPermissionResponse>()
    .refuses(403, &["PERMISSION_MISSING"])
    .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

/// `GET /api/permitted-organisations`: lists the organisations at which a user or service account has a permission.
async fn list_permitted(mut call: Call) -> Reply {
    let response = service(&call).list_permitted_organisations(call.request()?).await;
    call.answer(response)
}

fn about_list_permitted() -> Operation {
    Operation::new(
        "listPermittedOrganisations",
        "List the organisations at which a user or service account has a permission",
        200,
    )
    .query(Field::all::<ListPermittedOrganisationsRequest>(&[]))
    .required(&["permission"])
    .answers::<ListPermittedOrganisationsResponse>()
}

/// `GET /api/subject-permissions`: lists all permissions that a user or service account has at an organisation.
async fn list_of_subject(mut call: Call) -> Reply {
    let response = service(&call).list_subject_permissions(call.request()?).await;
    call.answer(response)
}

fn about_list_of_subject() -> Operation {
    Operation::new(
        "listSubjectPermissions",
        "List all permissions of a user or service account at an organisation",
        200,
    )
    .query(Field::all::<ListSubjectPermissionsRequest>(&[]))
    .required(&["organisation_id"])
    .answers::<ListSubjectPermissionsResponse>()
    .refuses(403, &["PERMISSION_MISSING"])
    .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

fn service(call: &Call) -> PermissionServiceClient<Peer> {
    call.gateway.permissions(call.auth.clone())
}
