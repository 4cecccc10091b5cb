//! The SCIM tokens, the groups and the group mappings of the test double.

use api::{
    identity::v1::{scim_service_server::ScimService, *},
    organisation::v1::{
        group_mapping_service_server::GroupMappingService, group_service_server::GroupService, *,
    },
};
use tonic::{Request, Response, Status};

use super::{FakeServices, answering};

const URL: &str = "https://usher.example.com/scim/v2";
const IMPACT: Option<MappingImpact> = Some(MappingImpact { gaining: 1, losing: 30 });

/// Returns a mapping whose group was renamed.
pub(super) fn mapping() -> Option<GroupMapping> {
    let roles = vec!["teacher".to_owned()];
    let payroll = MappedApplication { application_id: "a1".to_owned(), roles: roles.clone() };
    Some(GroupMapping {
        id: "m1".to_owned(),
        directory_id: "d1".to_owned(),
        group_name: "Staff".to_owned(),
        organisation_id: "o1".to_owned(),
        roles,
        applications: vec![payroll],
        group_id: "g1".to_owned(),
        group_display_name: "Teachers".to_owned(),
        member_count: 31,
        organisation_display_name: "ABC Holdings".to_owned(),
        application_display_names: vec!["Payroll".to_owned()],
        etag: "3".to_owned(),
        role_display_names: vec!["Class teacher".to_owned()],
        application_role_display_names: vec!["Payee".to_owned()],
        disabled: false,
    })
}

fn stored(services: &FakeServices) -> Option<GroupMapping> {
    Some(GroupMapping { disabled: services.has_left_root(), ..mapping()? })
}

/// Returns a person who is in no group.
fn people() -> Vec<ProvisionedPerson> {
    let display_name = "Joan <C>".to_owned();
    vec![ProvisionedPerson { user_id: "u3".to_owned(), display_name, ..Default::default() }]
}

fn status() -> GetScimStatusResponse {
    let refused = ScimRequest {
        method: "POST".to_owned(),
        endpoint: "Users".to_owned(),
        status: 409,
        detail: "The userName is taken.".to_owned(),
        conflict_id: "u2".to_owned(),
        resource_name: "tom@staff.example".to_owned(),
        ..Default::default()
    };
    let of_group = ScimRequest {
        endpoint: "Groups".to_owned(),
        conflict_id: "g1".to_owned(),
        ..refused.clone()
    };
    GetScimStatusResponse {
        waiting_users: 12,
        url: URL.to_owned(),
        tokens: vec![ScimToken::default()],
        active_users: 70,
        inactive_users: 2,
        requests: vec![refused, of_group],
    }
}

fn notices() -> GetDirectoryNoticesResponse {
    let removal = MassRemoval {
        directory_id: "d1".to_owned(),
        directory_display_name: "Entra".to_owned(),
        people: 30,
        ..Default::default()
    };
    let root = OwnerlessOrganisation {
        organisation_id: "o2".to_owned(),
        display_name: "Hillside".to_owned(),
        ..Default::default()
    };
    let change =
        GroupMappingChange { id: "c1".to_owned(), before: mapping(), ..Default::default() };
    GetDirectoryNoticesResponse {
        mass_removals: vec![removal],
        ownerless_organisations: vec![root],
        mapping_changes: vec![change],
        pending_changes: 5,
    }
}

answering!(ScimService as services {
    rotate_scim_token(RotateScimTokenRequest) -> RotateScimTokenResponse =
        RotateScimTokenResponse { secret: "usher_scim_x".to_owned(), url: URL.to_owned() };
    revoke_scim_tokens(RevokeScimTokensRequest) -> RevokeScimTokensResponse =
        RevokeScimTokensResponse {};
    get_scim_status(GetScimStatusRequest) -> GetScimStatusResponse = status();
    check_scim_token(CheckScimTokenRequest) -> CheckScimTokenResponse =
        CheckScimTokenResponse { is_valid: !services.0.lock().unwrap().denies };
    answer_scim_request(AnswerScimRequestRequest) -> AnswerScimRequestResponse =
        AnswerScimRequestResponse { status: 200, ..Default::default() };
});

answering!(GroupService {
    find_groups(FindGroupsRequest) -> FindGroupsResponse = FindGroupsResponse {
        groups: vec![Group { display_name: "Teachers".to_owned(), ..Default::default() }],
        total: 1,
    };
    list_provisioned_groups(ListProvisionedGroupsRequest) -> ListProvisionedGroupsResponse =
        ListProvisionedGroupsResponse {
            groups: vec![ProvisionedGroup { display_name: "R&D".to_owned(), ..Default::default() }],
            next_page_token: "g2".to_owned(),
            total_size: 21,
        };
    list_provisioned_people(ListProvisionedPeopleRequest) -> ListProvisionedPeopleResponse =
        ListProvisionedPeopleResponse { people: people(), total_size: 1, ..Default::default() };
});

answering!(GroupMappingService as services {
    create_group_mapping(CreateGroupMappingRequest) -> CreateGroupMappingResponse =
        CreateGroupMappingResponse { group_mapping: mapping(), impact: IMPACT };
    get_group_mapping(GetGroupMappingRequest) -> GetGroupMappingResponse =
        GetGroupMappingResponse { group_mapping: stored(services) };
    list_group_mappings(ListGroupMappingsRequest) -> ListGroupMappingsResponse =
        ListGroupMappingsResponse {
            group_mappings: stored(services).into_iter().collect(),
            next_page_token: String::new(),
        };
    update_group_mapping(UpdateGroupMappingRequest) -> UpdateGroupMappingResponse =
        UpdateGroupMappingResponse { group_mapping: stored(services), impact: IMPACT };
    delete_group_mapping(DeleteGroupMappingRequest) -> DeleteGroupMappingResponse =
        DeleteGroupMappingResponse { impact: IMPACT };
    undo_group_mapping_change(UndoGroupMappingChangeRequest) -> UndoGroupMappingChangeResponse =
        UndoGroupMappingChangeResponse { group_mapping: mapping(), impact: IMPACT };
    confirm_group_mapping(ConfirmGroupMappingRequest) -> ConfirmGroupMappingResponse =
        ConfirmGroupMappingResponse { group_mapping: mapping(), impact: IMPACT };
    take_over_direct_roles(TakeOverDirectRolesRequest) -> TakeOverDirectRolesResponse =
        TakeOverDirectRolesResponse { people: people(), total_size: 1 };
    get_directory_notices(GetDirectoryNoticesRequest) -> GetDirectoryNoticesResponse = notices();
});
