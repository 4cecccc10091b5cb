//! Changes that the model test has no steps for: those of applications, access and accounts.

use api::organisation::v1::*;
use kernel::Duration;
use prost_types::FieldMask;
use testkit::TestInfra;

use super::move_to;
use crate::{
    applications::tests::create,
    members::memberships::begin_and_end::begin_and_end,
    testing::{Account, Replica, TestService},
};

testkit::on_both_databases!(
    #[long_on_sqlite]
    a_copy_follows_each_derived_change
);

/// Follows the feed, and requires that the copy equals the lists.
async fn check(fixture: &TestService, replica: &mut Replica, step: &str) {
    fixture.seal_feed().await;
    replica.reader = fixture.renew(&replica.reader);
    assert_eq!(replica.differences().await.unwrap(), [""; 0], "{step}");
}

async fn add_role(by: &Account, organisation: &str, application: &str, key: &str) -> String {
    let request = CreateRoleRequest {
        organisation_id: organisation.to_owned(),
        application_id: application.to_owned(),
        key: key.to_owned(),
        permissions: vec!["organisations.read".to_owned()],
        ..Default::default()
    };
    by.roles().create_role(request).await.unwrap().into_inner().role.unwrap().id
}

async fn a_copy_follows_each_derived_change(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = fixture.platform_owner().await;
    let root = fixture.organisation(&owner, "Trust", "").await;
    let other = fixture.organisation(&owner, "Other", "").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let replica = &mut Replica::new(owner.clone(), &root).await;
    let mask = |path: &str| Some(FieldMask { paths: vec![path.to_owned()] });

    let payroll = create(&owner, &root).await;
    let clerk = add_role(&owner, "", &payroll.id, "clerk").await;
    let teacher = add_role(&owner, &root, "", "teacher").await;
    let mut people = Vec::new();
    for name in ["ada", "bob", "cy", "di", "eve"] {
        let who = fixture.member(&format!("{name}@example.com"), &school, &["teacher"]).await;
        people.push(who.id.to_string());
    }
    let invitation = Invitation {
        organisation_id: school.clone(),
        email: "new@example.com".to_owned(),
        roles: vec!["teacher".to_owned()],
        application_id: payroll.id.clone(),
        application_roles: vec!["clerk".to_owned()],
        ..Default::default()
    };
    let request = CreateInvitationRequest { invitation: Some(invitation), ..Default::default() };
    owner.invitations().create_invitation(request).await.unwrap();
    check(&fixture, replica, "created").await;

    let grant = async |user_id: &String, role: &str| {
        let request = GrantApplicationAccessRequest {
            application_id: payroll.id.clone(),
            organisation_id: school.clone(),
            user_id: user_id.clone(),
            roles: vec![role.to_owned()],
            ..Default::default()
        };
        fixture.renew(&owner).applications().grant_application_access(request).await.unwrap();
    };
    for person in &people {
        grant(person, "clerk").await;
    }
    check(&fixture, replica, "access granted").await;
    grant(&people[0], "user").await;
    let request = WithdrawApplicationAccessRequest {
        application_id: payroll.id.clone(),
        organisation_id: school.clone(),
        user_id: people[1].clone(),
        ..Default::default()
    };
    owner.applications().withdraw_application_access(request).await.unwrap();
    check(&fixture, replica, "access changed and withdrawn").await;

    for id in [clerk, teacher] {
        let request =
            DeleteRoleRequest { id, replacement: "user".to_owned(), ..Default::default() };
        owner.roles().delete_role(request).await.unwrap();
        check(&fixture, replica, "role deleted").await;
    }
    let request = RemoveMembershipRequest {
        organisation_id: school.clone(),
        user_id: people[2].clone(),
        ..Default::default()
    };
    owner.memberships().remove_membership(request).await.unwrap();
    check(&fixture, replica, "access ends with its membership").await;

    for is_below in [false, true] {
        let application = Application {
            for_organisations_below: Some(is_below),
            etag: String::new(),
            ..payroll.clone()
        };
        let request = UpdateApplicationRequest {
            application: Some(application),
            update_mask: mask("for_organisations_below"),
            ..Default::default()
        };
        owner.applications().update_application(request).await.unwrap();
        check(&fixture, replica, "application closed or opened").await;
    }
    let request = RotateCallbackSecretRequest { id: payroll.id.clone(), ..Default::default() };
    owner.applications().rotate_callback_secret(request).await.unwrap();
    check(&fixture, replica, "secret rotated").await;

    let membership = Membership {
        organisation_id: school.clone(),
        user_id: people[3].clone(),
        expires_at: Some(api::timestamp(fixture.now() + Duration::minutes(1))),
        ..Default::default()
    };
    let request = UpdateMembershipRequest {
        membership: Some(membership),
        update_mask: mask("expires_at"),
        ..Default::default()
    };
    owner.memberships().update_membership(request).await.unwrap();
    check(&fixture, replica, "end set").await;
    fixture.pass(Duration::minutes(2));
    testkit::eventually("the membership has ended", async || {
        begin_and_end(&fixture.service).await.unwrap();
        let request = GetMembershipRequest {
            organisation_id: school.clone(),
            user_id: people[3].clone(),
            ..Default::default()
        };
        owner.memberships().get_membership(request).await.err()
    })
    .await;
    check(&fixture, replica, "ended by time").await;

    move_to(&owner, &school, &other).await;
    check(&fixture, replica, "moved out").await;
    move_to(&owner, &school, &root).await;
    check(&fixture, replica, "moved in").await;

    grant(&people[4], "user").await;
    check(&fixture, replica, "access granted again").await;
    let request = RemoveApplicationRequest { id: payroll.id.clone(), ..Default::default() };
    owner.applications().remove_application(request).await.unwrap();
    check(&fixture, replica, "application removed").await;
}
