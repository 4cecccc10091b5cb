//! Checks of other people, and of the permissions that applications define.

use api::organisation::v1::*;
use kernel::Strength;
use testkit::TestInfra;
use tonic::Status;

use super::{explain, grounds, permitted};
use crate::{
    applications::tests::create,
    testing::{Account, TestService, metadata, reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    reading_members_is_enough_to_check_them_there,
    #[long_on_postgres]
    a_permission_of_an_application_holds_where_the_access_is_active,
    lists_and_explanations_take_the_permission_of_an_application,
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
    let request = ListSubjectPermissionsRequest {
        subject_id: ada.id.to_string(),
        organisation_id: root,
        ..Default::default()
    };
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
    let list = ListSubjectPermissionsRequest {
        organisation_id: school.clone(),
        application_id: payroll.clone(),
        ..Default::default()
    };
    let managing = |application| fixture.managing(application, &ada, &school, Strength::Strong);
    for (by, count) in [(&ada, 1), (&managing(&payroll), 1), (&managing(&other), 0)] {
        let listed = by.permissions().list_subject_permissions(list.clone()).await.unwrap();
        assert_eq!(listed.into_inner().permissions.len(), count);
    }
    let typo = CheckPermissionRequest {
        organisation_id: school.clone(),
        permission: format!("{payroll}:payslip.read"),
        ..Default::default()
    };
    for (by, learns_it) in [(&checker, true), (&fixture.application_for(&ada, &school), false)] {
        let answer = by.permissions().check_permission(typo.clone()).await.unwrap();
        assert_eq!(answer.into_inner().is_unknown, learns_it);
    }
    for wrong in ["pay+roll:payslips.read", &format!("{payroll}:payslips")] {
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

async fn lists_and_explanations_take_the_permission_of_an_application(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Trust").await;
    let payroll = create(&owner, &root).await.id;
    for (key, permission) in
        [("clerk", "payslips.read"), ("head", "payslips.read"), ("guest", "payslips.read_own")]
    {
        let role = CreateRoleRequest {
            application_id: payroll.clone(),
            key: key.to_owned(),
            permissions: vec![permission.to_owned()],
            ..Default::default()
        };
        owner.roles().create_role(role).await.unwrap();
    }
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let mut schools = Vec::new();
    for (name, roles) in
        [("A", "clerk head"), ("B", "guest head"), ("C", "guest"), ("D", "head"), ("E", "head")]
    {
        let school = fixture.organisation(&owner, &format!("School {name}"), &root).await;
        fixture.grant(&ada, school.parse().unwrap(), &["user"]).await;
        let grant = GrantApplicationAccessRequest {
            application_id: payroll.clone(),
            organisation_id: school.clone(),
            user_id: ada.id.to_string(),
            roles: roles.split(' ').map(str::to_owned).collect(),
            ..Default::default()
        };
        owner.applications().grant_application_access(grant).await.unwrap();
        schools.push(school);
    }
    let request = SuspendMembershipRequest {
        organisation_id: schools[3].clone(),
        user_id: ada.id.to_string(),
        ..Default::default()
    };
    owner.memberships().suspend_membership(request).await.unwrap();
    let request = ArchiveOrganisationRequest { id: schools[4].clone(), ..Default::default() };
    owner.organisations().archive_organisation(request).await.unwrap();

    let checker = fixture.account("checker", "permissions.check");
    let read = format!("{payroll}:payslips.read");
    let mut expected = schools[..2].to_vec();
    expected.sort();
    for size in [1, 10] {
        assert_eq!(permitted(&checker, &ada.id.to_string(), &read, size).await, expected);
    }
    assert!(permitted(&owner, "", &read, 10).await.is_empty());
    assert!(permitted(&ada, "", &format!("{root}:payslips.read"), 10).await.is_empty());
    for (who, at, missing, role) in [
        (&ada, &schools[0], Missing::Unspecified, Some("clerk")),
        (&ada, &schools[1], Missing::Unspecified, Some("head")),
        (&ada, &schools[2], Missing::Permission, Some("guest")),
        (&ada, &schools[3], Missing::Suspended, Some("head")),
        (&ada, &schools[4], Missing::Archived, Some("head")),
        (&ada, &root, Missing::Access, None),
        (&checker, &root, Missing::Membership, None),
    ] {
        let allowed = ask(&checker, who, at, &read).await.unwrap();
        let expected = (allowed, missing, role.and_then(|role| grounds(at, 0, role)));
        assert_eq!(explain(&checker, who, at, &read).await, expected);
    }
    let request = ExplainPermissionRequest {
        subject_id: ada.id.to_string(),
        organisation_id: schools[0].clone(),
        permission: read,
    };
    let stranger = fixture.person("eve@example.com");
    let refused = stranger.permissions().explain_permission(request).await;
    assert_eq!(reason(refused), "ORGANISATION_NOT_FOUND");
}
