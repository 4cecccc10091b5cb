//! Roles of organisations and of applications, and the catalogue of permissions.

use api::organisation::v1::{
    CreateRoleRequest, DeleteRoleRequest, ListPermissionsResponse, ListRolesRequest,
    ListRolesResponse, Role, role_service_client::RoleServiceClient,
};
use service::Peer;

use super::{
    call::{Call, Reply},
    openapi::{Field, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new()
        .get("/api/permissions", list_permissions, about_list_permissions())
        .post("/api/organisations/{id}/roles", create, about_create("createOrganisationRole"))
        .get("/api/organisations/{id}/roles", list, about_list())
        .post("/api/applications/{id}/roles", create, about_create("createApplicationRole"))
        .get("/api/applications/{id}/roles", list, about_list_of_application())
        .get("/api/roles/{id}", get, about_get())
        .patch("/api/roles/{id}", update, about_update())
        .delete("/api/roles/{id}", delete, about_delete())
        .tagged("roles")
}

/// `GET /api/permissions`: lists all permissions. Usher defines them; only roles can be created.
async fn list_permissions(mut call: Call) -> Reply {
    let response = service(&call).list_permissions(call.request()?).await;
    call.answer(response)
}

fn about_list_permissions() -> Operation {
    Operation::new("listPermissions", "List the catalogue of permissions", 200)
        .answers::<ListPermissionsResponse>()
}

/// `POST /api/organisations/{id}/roles` and `POST /api/applications/{id}/roles`: creates a custom role of a root
/// organisation, or a role of an application.
async fn create(mut call: Call) -> Reply {
    let response = service(&call).create_role(call.request()?).await;
    call.answer(response)
}

fn about_create(id: &'static str) -> Operation {
    Operation::new(id, "Create a role", 201)
        .idempotent()
        .body(Field::all::<CreateRoleRequest>(&["organisation_id", "application_id"]))
        .required(&["key"])
        .answers::<Role>()
        .with_etag()
        .with_location("/api/roles/{id}")
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "APPLICATION_NOT_FOUND"])
        .refuses(409, &["ROLE_EXISTS", "ORGANISATION_ARCHIVED"])
}

/// `GET /api/organisations/{id}/roles` and `GET /api/applications/{id}/roles`: lists the roles that can be granted in
/// an organisation, or the roles of an application.
async fn list(mut call: Call) -> Reply {
    let response = service(&call).list_roles(call.request()?).await;
    call.answer(response)
}

fn about_list() -> Operation {
    Operation::new("listOrganisationRoles", "List roles", 200)
        .query(Field::all::<ListRolesRequest>(&["organisation_id", "application_id"]))
        .answers::<ListRolesResponse>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "APPLICATION_NOT_FOUND"])
}

fn about_list_of_application() -> Operation {
    Operation::new("listApplicationRoles", "List roles", 200)
        .query(Field::some::<ListRolesRequest>(&["page_size", "page_token"]))
        .answers::<ListRolesResponse>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "APPLICATION_NOT_FOUND"])
}

/// `GET /api/roles/{id}`: returns one role.
async fn get(mut call: Call) -> Reply {
    let response = service(&call).get_role(call.request()?).await;
    call.answer(response)
}

fn about_get() -> Operation {
    Operation::new("getRole", "Read a role", 200)
        .answers::<Role>()
        .with_etag()
        .refuses(404, &["ROLE_NOT_FOUND"])
}

/// `PATCH /api/roles/{id}`: changes the fields of a role that are in the body.
///
/// New permissions apply at once to everybody who holds the role.
async fn update(mut call: Call) -> Reply {
    let response = service(&call).update_role(call.request()?).await;
    call.answer(response)
}

fn about_update() -> Operation {
    Operation::new("updateRole", "Change a role", 200)
        .idempotent()
        .conditional()
        .body(Field::all::<CreateRoleRequest>(&["organisation_id", "application_id", "key"]))
        .body([Field::etag()])
        .answers::<Role>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED"])
        .refuses(404, &["ROLE_NOT_FOUND"])
        .refuses(409, &["ROLE_BUILT_IN", "LAST_OWNER", "ORGANISATION_ARCHIVED"])
}

/// `DELETE /api/roles/{id}`: deletes a role. Members and invitations that have the role get the replacement.
async fn delete(mut call: Call) -> Reply {
    let response = service(&call).delete_role(call.request()?).await;
    call.answer(response)
}

fn about_delete() -> Operation {
    Operation::new("deleteRole", "Delete a role", 204)
        .idempotent()
        .query(Field::all::<DeleteRoleRequest>(&["id"]))
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED", "ROLE_NOT_INVITABLE"])
        .refuses(404, &["ROLE_NOT_FOUND"])
        .refuses(409, &["ROLE_HELD", "ROLE_BUILT_IN", "ORGANISATION_ARCHIVED"])
}

fn service(call: &Call) -> RoleServiceClient<Peer> {
    call.gateway.roles(call.auth.clone())
}
