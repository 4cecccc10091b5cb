//! One update gives a role in the organisation and roles in an application, or neither.

use api::organisation::v1::*;
use kernel::Strength;
use testkit::TestInfra;
use tonic::Status;

use super::{keys, list, update};
use crate::{
    applications::tests::{add_role, create, grant},
    testing::{Account, TestService, reason},
};

testkit::on_both_databases!(
    a_refused_application_role_leaves_the_member_unchanged,
    added_access_needs_the_rights_of_its_own_call,
);

/// Gives a member the role `role`, and adds one role in an application.
async fn promote(
    by: &Account,
    organisation: &str,
    member: &Account,
    role: &str,
    access: MemberApplication,
) -> Result<Membership, Status> {
    let membership =
        Membership { roles: keys(&[role]), applications: vec![access], ..Default::default() };
    update(by, organisation, member, membership, &["roles", "applications"]).await
}

fn access(application: &str, role: &str) -> MemberApplication {
    MemberApplication { id: application.to_owned(), roles: keys(&[role]), ..Default::default() }
}

/// Returns a member's roles in the organisation, and then those in applications.
async fn roles_of(by: &Account, organisation: &str, member: &Account) -> Vec<String> {
    let request = ListMembershipsRequest {
        organisation_id: organisation.to_owned(),
        user_id: member.id.to_string(),
        show_applications: true,
        ..Default::default()
    };
    let member = list(by, request).await.unwrap().remove(0);
    let access = member.applications.into_iter().flat_map(|application| application.roles);
    member.roles.into_iter().chain(access).collect()
}

async fn a_refused_application_role_leaves_the_member_unchanged(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Trust").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let sibling = fixture.organisation(&owner, "Sibling", &root).await;
    let head = fixture.member("head@example.com", &school, &["admin"]).await;
    let ada = fixture.member("ada@example.com", &school, &["user"]).await;
    let payroll = create(&owner, &root).await.id;
    let foreign = create(&owner, &sibling).await.id;
    add_role(&fixture, &payroll, "chief", false).await;
    add_role(&fixture, &payroll, "clerk", false).await;
    let request = grant(&payroll, &school, &ada, &["clerk"]);
    owner.applications().grant_application_access(request).await.unwrap();
    let records = async |action| fixture.history(action, &ada.id.to_string()).await;

    for (access, expected) in [
        (access(&payroll, "chief"), "GRANT_CEILING_EXCEEDED"),
        (access(&payroll, "nobody"), "INVALID_ARGUMENT"),
        (access(&foreign, "user"), "APPLICATION_NOT_FOUND"),
        (MemberApplication { roles: Vec::new(), ..access(&payroll, "") }, "INVALID_ARGUMENT"),
    ] {
        assert_eq!(reason(promote(&head, &school, &ada, "admin", access).await), expected);
        assert_eq!(roles_of(&owner, &school, &ada).await, ["user", "clerk"]);
    }
    let owning = promote(&head, &school, &ada, "owner", access(&payroll, "user")).await;
    assert_eq!(reason(owning), "GRANT_CEILING_EXCEEDED");
    assert_eq!(roles_of(&owner, &school, &ada).await, ["user", "clerk"]);
    assert_eq!(records("members.update").await, 0);

    promote(&head, &school, &ada, "admin", access(&payroll, "user")).await.unwrap();
    assert_eq!(roles_of(&owner, &school, &ada).await, ["admin", "clerk", "user"]);
    assert_eq!(records("members.update").await, 1);
    assert_eq!(records("applications.grant_access").await, 2);
}

async fn added_access_needs_the_rights_of_its_own_call(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Trust").await;
    let role = CreateRoleRequest {
        organisation_id: root.clone(),
        key: "office".to_owned(),
        permissions: keys(&["organisations.read", "members.read", "members.update"]),
        ..Default::default()
    };
    owner.roles().create_role(role).await.unwrap();
    let office = fixture.member("office@example.com", &root, &["office", "user"]).await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let payroll = create(&owner, &root).await.id;
    let other = create(&owner, &root).await.id;
    add_role(&fixture, &payroll, "clerk", true).await;

    for (by, expected) in [
        (office, "PERMISSION_MISSING"),
        (fixture.application_for(&owner, &root), "PERMISSION_MISSING"),
        (fixture.managing(&other, &owner, &root, Strength::Strong), "APPLICATION_NOT_FOUND"),
    ] {
        let refused = promote(&by, &root, &ada, "user", access(&payroll, "clerk")).await;
        assert_eq!(reason(refused), expected);
    }
    assert_eq!(roles_of(&owner, &root, &ada).await, ["user"]);
}
