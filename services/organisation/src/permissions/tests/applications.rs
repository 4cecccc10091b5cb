//! Checks of other people, and of the permissions that applications define.

use api::organisation::v1::*;
use testkit::TestInfra;
use tonic::Status;

use crate::{
    applications::tests::create,
    testing::{Account, TestService, metadata, reason, violations},
};

testkit::on_both_databases!(
    reading_members_is_enough_to_check_them_there,
    a_permission_of_an_application_holds_where_the_access_is_active,
);

/// Asks with both RPCs, which must agree.
async fn ask(by: &Account, about: &Account, at: &str, permission: &str) -> Result<bool, Status> {
    let check = CheckPermissionRequest {
        subject_id: about.id.to_string(),
        organisation_id: at.to_owned(),
        permission: permission.to_owned(),
    };
    let batch = BatchCheckPermissionsRequest { checks: vec![check.clone()] };
    let batch =
        by.permissions().batch_check_permissions(batch).await.map(|it| it.into_inner().allowed[0]);
    let single = by.permissions().check_permission(check).await.map(|it| it.into_inner().allowed);
    assert_eq!(single.as_ref().map_err(Status::code), batch.as_ref().map_err(Status::code));
    single
}

async fn reading_members_is_enough_to_check_them_there(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("Trust").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let ada = fixture.member("ada@example.com", &school, &["user"]).await;
    let portal = fixture.account("portal", "");
    fixture.grant(&portal, school.parse().unwrap(), &["approver"]).await;

    assert!(ask(&portal, &ada, &school, "organisations.read").await.unwrap());
    assert!(!ask(&portal, &ada, &school, "members.read").await.unwrap());
    for (by, at) in [(&portal, &root), (&ada, &school)] {
        let refused = ask(by, &owner, at, "members.read").await;
        assert_eq!(reason(refused.clone()), "SCOPE_MISSING");
        assert_eq!(metadata(refused.clone(), "permission").unwrap(), "members.read");
        assert!(refused.unwrap_err().message().contains("permissions.check"));
    }
    let request =
        ListSubjectPermissionsRequest { subject_id: ada.id.to_string(), organisation_id: root };
    let refused = portal.permissions().list_subject_permissions(request).await;
    assert_eq!(metadata(refused, "scope").unwrap(), "permissions.check");
}

async fn a_permission_of_an_application_holds_where_the_access_is_active(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("Trust").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let class = fixture.organisation(&owner, "Class", &school).await;
    let ada = fixture.member("ada@example.com", &school, &["user"]).await;
    let payroll = create(&owner, &root).await.id;
    let other = create(&owner, &root).await.id;
    let role = CreateRoleRequest {
        application_id: payroll.clone(),
        key: "clerk".to_owned(),
        permissions: vec!["payslips.read".to_owned()],
        ..Default::default()
    };
    owner.roles().create_role(role).await.unwrap();
    let grant = GrantApplicationAccessRequest {
        application_id: payroll.clone(),
        organisation_id: school.clone(),
        user_id: ada.id.to_string(),
        roles: vec!["clerk".to_owned()],
        ..Default::default()
    };
    owner.applications().grant_application_access(grant).await.unwrap();
    let checker = fixture.account("checker", "permissions.check");
    let read = format!("{payroll}:payslips.read");

    assert!(ask(&checker, &ada, &school, &read).await.unwrap());
    assert!(ask(&ada, &ada, &school, &read).await.unwrap());
    for (who, at, permission) in [
        (&ada, &root, &read),
        (&ada, &class, &read),
        (&owner, &school, &read),
        (&ada, &school, &format!("{payroll}:payslips.write")),
        (&ada, &school, &format!("{payroll}:organisations.read")),
        (&ada, &school, &format!("{other}:payslips.read")),
    ] {
        assert!(!ask(&checker, who, at, permission).await.unwrap(), "{permission}");
    }
    // An application learns nothing about the others.
    assert!(!ask(&fixture.application_for(&ada, &school), &ada, &school, &read).await.unwrap());
    for wrong in ["payroll:payslips.read", &format!("{payroll}:payslips")] {
        assert_eq!(violations(ask(&checker, &ada, &school, wrong).await), ["permission"]);
    }

    let request = SuspendMembershipRequest {
        organisation_id: school.clone(),
        user_id: ada.id.to_string(),
        ..Default::default()
    };
    owner.memberships().suspend_membership(request).await.unwrap();
    assert!(!ask(&checker, &ada, &school, &read).await.unwrap());
}
