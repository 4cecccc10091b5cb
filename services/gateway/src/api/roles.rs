//! Roles of organisations and of applications, and the catalogue of permissions.

use api::{Reason::*, organisation::v1::*};

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/permissions", 200)
            .named("listPermissions", "List the catalogue of permissions")
            .answers::<ListPermissionsResponse>()
            .forward::<ListPermissionsRequest>(),
        create("/api/organisations/{id}/roles", "createOrganisationRole"),
        Operation::get("/api/organisations/{id}/roles", 200)
            .named("listOrganisationRoles", "List roles")
            .query(Field::all::<ListRolesRequest>(&[
                "organisation_id",
                "application_id",
                "to_self",
            ]))
            .answers::<ListRolesResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound, ApplicationNotFound])
            .refuses(&[SecondFactorRequired])
            .forward::<ListRolesRequest>(),
        create("/api/applications/{id}/roles", "createApplicationRole"),
        Operation::get("/api/applications/{id}/roles", 200)
            .named("listApplicationRoles", "List roles")
            .query(Field::all::<ListRolesRequest>(&["application_id"]))
            .answers::<ListRolesResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound, ApplicationNotFound])
            .refuses(&[SecondFactorRequired])
            .forward::<ListRolesRequest>(),
        Operation::get("/api/roles/{id}", 200)
            .named("getRole", "Read a role")
            .answers::<Role>()
            .with_etag()
            .refuses(&[RoleNotFound])
            .forward::<GetRoleRequest>(),
        Operation::patch("/api/roles/{id}", 200)
            .named("updateRole", "Change a role")
            .idempotent()
            .conditional()
            .body(Field::all::<CreateRoleRequest>(&["organisation_id", "application_id", "key"]))
            .body([Field::etag()])
            .answers::<Role>()
            .with_etag()
            .refuses(&[PermissionMissing, RolesReserved, GrantCeilingExceeded, RoleNotFound])
            .refuses(&[RoleBuiltIn, LastOwner, OrganisationArchived])
            .refuses(&[OrganisationSuspended, RoleNotInvitable])
            .forward::<UpdateRoleRequest>(),
        Operation::delete("/api/roles/{id}", 204)
            .named("deleteRole", "Delete a role")
            .idempotent()
            .query(Field::all::<DeleteRoleRequest>(&["id"]))
            .refuses(&[PermissionMissing, RolesReserved, GrantCeilingExceeded, RoleNotInvitable])
            .refuses(&[RoleNotFound, RoleHeld, RoleBuiltIn, OrganisationArchived])
            .refuses(&[OrganisationSuspended])
            .forward::<DeleteRoleRequest>(),
    ]
}

/// Returns the endpoint that creates a custom role of a root organisation, or a role of an application.
fn create(path: &'static str, id: &'static str) -> Endpoint {
    Operation::post(path, 201)
        .named(id, "Create a role")
        .idempotent()
        .body(Field::all::<CreateRoleRequest>(&["organisation_id", "application_id"]))
        .required(&["key"])
        .answers::<Role>()
        .with_etag()
        .with_location("/api/roles/{id}")
        .refuses(&[PermissionMissing, RolesReserved, GrantCeilingExceeded, OrganisationNotFound])
        .refuses(&[ApplicationNotFound, RoleExists, OrganisationArchived])
        .refuses(&[OrganisationSuspended, RoleNotInvitable])
        .forward::<CreateRoleRequest>()
}
