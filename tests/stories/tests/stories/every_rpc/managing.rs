//! The RPCs that an application with the scope `api.manage` can call.

use serde_json::json;
use stories::Platform;
use tonic::Code;
use tonic_types::StatusExt as _;

use super::{PUBLIC, application_token, call, methods, name, plausible_request};

const ADMITTED: &[&str] = &[
    "ApproveAccessRequest",
    "BatchCheckPermissions",
    "CheckPermission",
    "CreateAccessRequest",
    "CreateInvitation",
    "GetAccessRequest",
    "GetInvitation",
    "GetMembership",
    "GetOrganisation",
    "GrantApplicationAccess",
    "ListAccessRequests",
    "ListApplicationAccess",
    "ListInvitations",
    "ListMemberships",
    "ListOrganisations",
    "ListOwnAccessRequests",
    "ListRoles",
    "ListSubjectPermissions",
    "ReissueInvitation",
    "RejectAccessRequest",
    "RemoveMembership",
    "ResumeMembership",
    "RevokeInvitation",
    "SuspendMembership",
    "UpdateInvitation",
    "UpdateMembership",
    "WithdrawAccessRequest",
    "WithdrawApplicationAccess",
];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_managing_application_does_nothing_else_and_nothing_above() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let below = owner.create_organisation("Office", Some(&root)).await;
    let invitation = owner.invite(&root, "eve@example.com", "user").await;
    // Ada has all rights at both, and is signed in for the lower one.
    let ada = platform.member(&owner, &root, "ada@example.com", "owner").await;
    let member = json!({ "user_id": ada.get("/api/me").await.expect(200)["id"] });
    owner.post(&format!("/api/organisations/{below}/members"), &member).await.expect(201);
    let token = application_token(&platform, &owner, &below, "ada@example.com", "api.manage").await;
    for method in methods() {
        let name = name(&method);
        if PUBLIC.contains(&name.as_str()) {
            continue;
        }
        let request = plausible_request(&method, &root, &invitation);
        let answer = call(&platform, &method, request, Some(&token)).await;
        if method.name() == "ListOwnAccessRequests" {
            assert!(answer.expect(&name).is_empty());
            continue;
        }
        let refused = answer.expect_err(&name);
        let reason = refused.get_details_error_info().map(|info| info.reason).unwrap_or_default();
        assert_eq!(
            reason != "APPLICATION_REFUSED",
            ADMITTED.contains(&method.name()),
            "{name}: {refused:?}"
        );
        let expected = [Code::PermissionDenied, Code::NotFound];
        assert!(expected.contains(&refused.code()), "{name}: {refused:?}");
    }
}
