//! Organisations, which form a tree.

use api::{Reason::*, organisation::v1::*};
use serde_json::json;

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Field, Operation},
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/organisations", 201)
            .named("createOrganisation", "Create a root organisation, or one below another")
            .idempotent()
            .body(Field::all::<CreateOrganisationRequest>(&[]))
            .required(&["display_name"])
            .answers::<Organisation>()
            .with_etag()
            .with_location("/api/organisations/{id}")
            .refuses(&[PermissionMissing, SignInPolicyLooser, PlatformAttributesReserved])
            .refuses(&[OrganisationNotFound, SecondFactorRequired, DepthExceeded])
            .refuses(&[ExternalIdExists, OrganisationArchived])
            .refuses(&[OrganisationSuspended])
            .forward::<CreateOrganisationRequest>(),
        Operation::get("/api/organisations", 200)
            .named("listOrganisations", "List organisations")
            .query(Field::all::<ListOrganisationsRequest>(&[]))
            .answers::<ListOrganisationsResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound, SecondFactorRequired])
            .forward::<ListOrganisationsRequest>(),
        Operation::get("/api/organisations/{id}", 200)
            .named("getOrganisation", "Read an organisation")
            .answers::<Organisation>()
            .with_etag()
            .refuses(&[OrganisationNotFound, SecondFactorRequired])
            .forward::<GetOrganisationRequest>(),
        Operation::patch("/api/organisations/{id}", 200)
            .named("updateOrganisation", "Change an organisation, archive it, or restore it")
            .idempotent()
            .conditional()
            .body(Field::shared::<CreateOrganisationRequest, Organisation>(&[
                "parent_id",
                "sign_in_policy",
            ]))
            .body(Field::some::<Organisation>(&[
                "appearance",
                "help_text",
                "sign_in_policy",
                "delegates_external_ids",
                "allows_own_sso",
                "max_sign_in_hours",
                "reserved_roles",
            ]))
            .body([
                Field::etag(),
                Field::flag(
                    "archived",
                    "Archives or restores the organisation; send no other field with it.",
                ),
            ])
            .body_example(json!({"display_name": "ABC Holdings", "etag": "3"}))
            .answers::<Organisation>()
            .with_etag()
            .refuses(&[PermissionMissing, SignInPolicyLooser, ResourceProtected])
            .refuses(&[PlatformAttributesReserved, RolesReserved, SecondFactorRequired])
            .refuses(&[UpgradeInProgress])
            .refuses(&[OrganisationNotFound, ExternalIdExists])
            .refuses(&[DeletionScheduled, OrganisationArchived, OrganisationSuspended])
            .handle(update),
        Operation::post("/api/organisations/{id}/suspend", 200)
            .named("suspendOrganisation", "Suspend a root, or replace the platform's message")
            .idempotent()
            .body(Field::all::<SuspendOrganisationRequest>(&["id"]))
            .answers::<Organisation>()
            .with_etag()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .forward::<SuspendOrganisationRequest>(),
        Operation::post("/api/organisations/{id}/resume", 200)
            .named("resumeOrganisation", "Resume a suspended root")
            .idempotent()
            .answers::<Organisation>()
            .with_etag()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .forward::<ResumeOrganisationRequest>(),
        Operation::get("/api/organisations/{id}/move-preview", 200)
            .named(
                "previewOrganisationMove",
                "Preview who would gain and who would lose access if an organisation moved",
            )
            .query(Field::all::<PreviewOrganisationMoveRequest>(&["id"]))
            .answers::<PreviewOrganisationMoveResponse>()
            .refuses(&[PermissionMissing, ResourceProtected, RolesReserved, OrganisationNotFound])
            .refuses(&[MovePointless, DepthExceeded, RoleLeftBehind, LastOwner, ExternalIdExists])
            .refuses(&[RootHasSso])
            .refuses(&[OrganisationArchived, OrganisationSuspended])
            .forward::<PreviewOrganisationMoveRequest>(),
        // The `etag` comes from the preview, so that nobody moves an organisation without having seen the effects.
        Operation::post("/api/organisations/{id}/move", 200)
            .named("moveOrganisation", "Move an organisation with everything below it")
            .idempotent()
            .body(Field::all::<MoveOrganisationRequest>(&["id"]))
            .required(&["etag"])
            .answers::<Organisation>()
            .with_etag()
            .refuses(&[PermissionMissing, ResourceProtected, RolesReserved, OrganisationNotFound])
            .refuses(&[EtagMismatch, MovePointless, DepthExceeded, RoleLeftBehind, LastOwner])
            .refuses(&[RootHasSso])
            .refuses(&[ExternalIdExists, OrganisationArchived, OrganisationSuspended])
            .refuses(&[SecondFactorRequired])
            .forward::<MoveOrganisationRequest>(),
        Operation::get("/api/organisations/{id}/deletion-preview", 200)
            .named("previewRootDeletion", "Preview the deletion of an archived root")
            .query(Field::all::<PreviewRootDeletionRequest>(&["organisation_id"]))
            .answers::<PreviewRootDeletionResponse>()
            .refuses(&[ScopeMissing, OrganisationNotFound, ArchivedRootRequired])
            .forward::<PreviewRootDeletionRequest>(),
        Operation::post("/api/organisations/{id}/deletion", 201)
            .named("createRootDeletion", "Schedule the deletion of an archived root")
            .idempotent()
            .body(Field::all::<CreateRootDeletionRequest>(&["organisation_id"]))
            .required(&["display_name", "etag"])
            .answers::<RootDeletion>()
            .with_location("/api/organisations/{organisation_id}/deletion")
            .refuses(&[ScopeMissing, OrganisationNotFound, ArchivedRootRequired])
            .refuses(&[DeletionScheduled, EtagMismatch])
            .forward::<CreateRootDeletionRequest>(),
        Operation::get("/api/organisations/{id}/deletion", 200)
            .named("getRootDeletion", "Read the progress of a root's deletion")
            .answers::<RootDeletion>()
            .refuses(&[ScopeMissing, DeletionNotFound])
            .forward::<GetRootDeletionRequest>(),
        Operation::delete("/api/organisations/{id}/deletion", 204)
            .named("cancelRootDeletion", "Cancel a root's deletion that has not started")
            .idempotent()
            .refuses(&[ScopeMissing, DeletionNotFound, DeletionStarted])
            .forward::<CancelRootDeletionRequest>(),
    ]
}

/// Changes, archives or restores an organisation.
///
/// `{"display_name"?, "external_id"?, "invitation_policy"?, "appearance"?}` changes the fields that are in the
/// body. That also holds within the policy and the appearance; `null` removes the whole policy. With an `etag` the
/// change happens only if nobody has changed the organisation since.
///
/// `{"attributes": {"KEY": "text" | null}}` sets or removes the attributes that it names, and keeps the others.
///
/// `{"archived": true | false}` archives or restores the organisation, and cannot be combined with other fields.
async fn update(mut call: Call) -> Reply {
    let archived = call.has("archived").then(|| {
        call.require_alone("archived");
        call.body.flag("archived")
    });
    match archived {
        Some(true) => call.forward::<ArchiveOrganisationRequest>().await,
        Some(false) => call.forward::<RestoreOrganisationRequest>().await,
        None => call.forward::<UpdateOrganisationRequest>().await,
    }
}
