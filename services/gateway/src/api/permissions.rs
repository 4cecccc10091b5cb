//! Permissions: checks, explanations, and the organisations where somebody holds one.

use api::{Reason::*, organisation::v1::*};

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/permission-checks", 200)
            .named("checkPermissions", "Check permissions of a user or service account")
            .changes_nothing()
            .body(Field::all::<BatchCheckPermissionsRequest>(&[]))
            .required(&["checks", "organisation_id", "permission"])
            .answers::<BatchCheckPermissionsResponse>()
            .refuses(&[PermissionMissing, ScopeMissing])
            .forward::<BatchCheckPermissionsRequest>(),
        Operation::get("/api/permission-explanation", 200)
            .named(
                "explainPermission",
                "Explain why a user or service account has or does not have a permission",
            )
            .query(Field::all::<ExplainPermissionRequest>(&[]))
            .required(&["organisation_id", "permission"])
            .answers::<ExplainPermissionResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .forward::<ExplainPermissionRequest>(),
        Operation::get("/api/access-explanation", 200)
            .named("explainAccess", "Explain why a person cannot get in")
            .query(Field::all::<ExplainAccessRequest>(&[]))
            .answers::<ExplainAccessResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound, ApplicationNotFound])
            .forward::<ExplainAccessRequest>(),
        Operation::get("/api/permitted-organisations", 200)
            .named(
                "listPermittedOrganisations",
                "List the organisations at which a user or service account has a permission",
            )
            .query(Field::all::<ListPermittedOrganisationsRequest>(&[]))
            .required(&["permission"])
            .answers::<ListPermittedOrganisationsResponse>()
            .forward::<ListPermittedOrganisationsRequest>(),
        Operation::get("/api/subject-permissions", 200)
            .named(
                "listSubjectPermissions",
                "List all permissions of a user or service account at an organisation",
            )
            .query(Field::all::<ListSubjectPermissionsRequest>(&[]))
            .required(&["organisation_id"])
            .answers::<ListSubjectPermissionsResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .forward::<ListSubjectPermissionsRequest>(),
    ]
}
