//! The SCIM provisioning of directories: tokens, groups and group mappings. Only a directory's managers have them.
//!
//! Groups are changed only with SCIM, at `/scim/v2`.

use api::{Reason::*, identity::v1::*, organisation::v1::*};
use gateway_web::http::problem::Problem;
use serde_json::json;

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Field, Operation},
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/directories/{id}/scim", 200)
            .named("getScimStatus", "Read the state of a directory's SCIM provisioning")
            .answers::<GetScimStatusResponse>()
            .refuses(&[DirectoryNotFound])
            .handle(|call: Call| of_directory(call).forward::<GetScimStatusRequest>()),
        Operation::post("/api/directories/{id}/scim/tokens", 200)
            .named("rotateScimToken", "Issue or rotate a SCIM token, and show it once")
            .body(Field::all::<RotateScimTokenRequest>(&["directory_id"]))
            .answers::<RotateScimTokenResponse>()
            .refuses(&[DirectoryNotFound, DirectoryIsDraft])
            .handle(rotate),
        Operation::delete("/api/directories/{id}/scim/tokens", 204)
            .named("revokeScimTokens", "Revoke all SCIM tokens of a directory")
            .refuses(&[DirectoryNotFound])
            .handle(|call: Call| of_directory(call).forward::<RevokeScimTokensRequest>()),
        Operation::get("/api/directories/{id}/groups", 200)
            .named("listGroups", "List a directory's groups; without `limit`, 100 of them")
            .query(Field::all::<FindGroupsRequest>(&["directory_id", "id"]))
            .answers::<FindGroupsResponse>()
            .refuses(&[PermissionMissing])
            .handle(groups),
        Operation::get("/api/directories/{id}/provisioned-groups", 200)
            .named(
                "listProvisionedGroups",
                "List a directory's groups by name, or its unmapped ones",
            )
            .query(Field::all::<ListProvisionedGroupsRequest>(&["directory_id"]))
            .answers::<ListProvisionedGroupsResponse>()
            .refuses(&[PermissionMissing])
            .handle(|call: Call| of_directory(call).forward::<ListProvisionedGroupsRequest>()),
        Operation::get("/api/directories/{id}/provisioned-people", 200)
            .named("listProvisionedPeople", "List a directory's people with their groups")
            .query(Field::all::<ListProvisionedPeopleRequest>(&["directory_id"]))
            .answers::<ListProvisionedPeopleResponse>()
            .refuses(&[PermissionMissing])
            .handle(|call: Call| of_directory(call).forward::<ListProvisionedPeopleRequest>()),
        Operation::get("/api/directories/{id}/group-mappings", 200)
            .named("listGroupMappings", "List the group mappings of a directory")
            .query(Field::all::<ListGroupMappingsRequest>(&["directory_id"]))
            .answers::<ListGroupMappingsResponse>()
            .refuses(&[PermissionMissing])
            .handle(|call: Call| of_directory(call).forward::<ListGroupMappingsRequest>()),
        Operation::post("/api/directories/{id}/group-mappings", 201)
            .named("createGroupMapping", "Map a group to roles")
            .idempotent()
            .query(Field::some::<CreateGroupMappingRequest>(&["validate_only"]))
            .body(Field::some::<GroupMapping>(&["group_name", "organisation_id", "roles"]))
            // The roles of an application are optional, so they are added afterwards.
            .required(&["group_name", "organisation_id", "roles"])
            .body(Field::some::<GroupMapping>(&["applications"]))
            .required(&["application_id"])
            .body(Field::some::<CreateGroupMappingRequest>(&["resource_key"]))
            .body_example(json!({
                "group_name": "Teachers",
                "organisation_id": "2e8ccd2b-f83f-4fe8-b845-c54ab7808715",
                "roles": ["user"]
            }))
            .answers::<CreateGroupMappingResponse>()
            .with_location("/api/group-mappings/{id}")
            .refuses(&[ResourceKeyTaken])
            .saves_mapping()
            .handle(|call: Call| of_directory(call).forward::<CreateGroupMappingRequest>()),
        Operation::get("/api/group-mappings/{id}", 200)
            .named("getGroupMapping", "Read a group mapping")
            .answers::<GroupMapping>()
            .with_etag()
            .refuses(&[PermissionMissing, GroupMappingNotFound])
            .forward::<GetGroupMappingRequest>(),
        Operation::patch("/api/group-mappings/{id}", 200)
            .named("updateGroupMapping", "Change a group mapping")
            .idempotent()
            .conditional()
            .query(Field::some::<UpdateGroupMappingRequest>(&["validate_only"]))
            .body(Field::some::<GroupMapping>(&[
                "group_name",
                "organisation_id",
                "roles",
                "applications",
            ]))
            .body([Field::etag()])
            .body_example(json!({"roles": ["approver", "user"]}))
            .answers::<UpdateGroupMappingResponse>()
            .refuses(&[GroupMappingNotFound])
            .saves_mapping()
            .forward::<UpdateGroupMappingRequest>(),
        Operation::delete("/api/group-mappings/{id}", 200)
            .named("deleteGroupMapping", "Delete a group mapping")
            .conditional()
            .query(Field::some::<DeleteGroupMappingRequest>(&["validate_only"]))
            .answers::<DeleteGroupMappingResponse>()
            .refuses(&[PermissionMissing, GroupMappingNotFound, DirectoryOff])
            .forward::<DeleteGroupMappingRequest>(),
        Operation::post("/api/group-mappings/{id}/confirm", 200)
            .named("confirmGroupMapping", "Enable a group mapping that a move has disabled")
            .conditional()
            .query(Field::some::<ConfirmGroupMappingRequest>(&["validate_only"]))
            .answers::<ConfirmGroupMappingResponse>()
            .refuses(&[GroupMappingNotFound])
            .saves_mapping()
            .forward::<ConfirmGroupMappingRequest>(),
        Operation::post("/api/group-mappings/{id}/take-over", 200)
            .named("takeOverDirectRoles", "Let a group mapping take over equal direct roles")
            .conditional()
            .query(Field::some::<TakeOverDirectRolesRequest>(&["validate_only"]))
            .answers::<TakeOverDirectRolesResponse>()
            .refuses(&[PermissionMissing, GroupMappingNotFound, OrganisationArchived])
            .refuses(&[OrganisationSuspended, DirectoryOff])
            .forward::<TakeOverDirectRolesRequest>(),
        Operation::post("/api/group-mapping-changes/{id}/undo", 200)
            .named("undoGroupMappingChange", "Undo a change or a deletion of a group mapping")
            .answers::<UndoGroupMappingChangeResponse>()
            .refuses(&[GroupMappingNotFound])
            .saves_mapping()
            .forward::<UndoGroupMappingChangeRequest>(),
        // Staff with `users.manage` may read these too.
        Operation::get("/api/directory-notices", 200)
            .named(
                "getDirectoryNotices",
                "List mass removals, organisations without an owner, and changes to undo",
            )
            .query(Field::all::<GetDirectoryNoticesRequest>(&[]))
            .answers::<GetDirectoryNoticesResponse>()
            .refuses(&[PermissionMissing])
            .forward::<GetDirectoryNoticesRequest>(),
    ]
}

/// Issues a token, and returns it once.
async fn rotate(call: Call) -> Reply {
    let mut call = of_directory(call);
    let has_overlap = call.has("overlap_hours");
    let mut request = call.request::<RotateScimTokenRequest>()?;
    // A missing number is read as zero, which would end the previous token at once.
    request.get_mut().overlap.take_if(|_| !has_overlap);
    let response = call.gateway.scim(call.auth.clone()).rotate_scim_token(request).await;
    call.answer(response).map_err(in_hours)
}

/// Words the refusal of an overlap for REST. The service speaks of its own field, and of seconds.
fn in_hours(mut problem: Problem) -> Problem {
    let Some(error) = problem.errors.iter_mut().find(|it| it.field == "overlap_hours") else {
        return problem;
    };
    "must be 0 to 720 hours".clone_into(&mut error.description);
    Problem::invalid(problem.errors)
}

/// Lists the groups that a directory has sent.
async fn groups(call: Call) -> Reply {
    let mut call = of_directory(call);
    let mut request = call.request::<FindGroupsRequest>()?;
    let FindGroupsRequest { display_name, external_id, member_id, limit, .. } = request.get_mut();
    // A missing parameter is read as empty, or as zero.
    for filter in [display_name, external_id, member_id] {
        filter.take_if(|it| it.is_empty());
    }
    if *limit == 0 {
        *limit = 100;
    }
    let response = call.gateway.groups(call.auth.clone()).find_groups(request).await;
    call.answer(response)
}

impl Operation {
    /// Adds what all operations share that save a mapping.
    fn saves_mapping(self) -> Self {
        self.with_etag()
            .refuses(&[PermissionMissing, GrantCeilingExceeded, DirectoryNotFound])
            .refuses(&[OrganisationNotFound, ApplicationNotFound, GroupMappingExists])
            .refuses(&[GroupLimitReached, OrganisationArchived, OrganisationSuspended])
            .refuses(&[DirectoryOff])
    }
}

/// Lets `{id}` fill the field `directory_id`. The field `id` of these requests names something in it.
pub(super) fn of_directory(mut call: Call) -> Call {
    for (name, _) in &mut call.path {
        "directory_id".clone_into(name);
    }
    call
}
