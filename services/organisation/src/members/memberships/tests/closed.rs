//! An archived organisation loses rights, and gives none.

use api::organisation::v1::*;
use kernel::Duration;
use testkit::TestInfra;

use super::*;
use crate::{
    applications::tests as applications,
    invitations::tests as invitations,
    testing::{TestService, reason},
    tree::organisations::tests::{archive, restore},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_closed_school_takes_from_its_members_and_gives_nothing,
    #[long_on_postgres]
    a_closed_school_ends_what_waits,
    #[long_on_postgres]
    a_closed_school_only_narrows_its_applications,
);

const ARCHIVED: &str = "ORGANISATION_ARCHIVED";

async fn a_closed_school_takes_from_its_members_and_gives_nothing(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = &fixture.root("Trust").await;
    let school = &fixture.organisation(owner, "School", root).await;
    let admin = &fixture.member("admin@example.com", root, &["admin"]).await;
    let head = &fixture.member("head@example.com", school, &["owner"]).await;
    let tom = &fixture.member("tom@example.com", school, &["admin"]).await;
    let kim = &fixture.member("kim@example.com", school, &["user"]).await;
    archive(owner, school).await.unwrap();

    assert_eq!(reason(remove(admin, school, head).await), "GRANT_CEILING_EXCEEDED");
    assert_eq!(reason(remove(kim, school, tom).await), "ORGANISATION_NOT_FOUND");
    let in_days = |days| Some(api::timestamp(fixture.now() + Duration::days(days)));
    set_roles(admin, school, tom, &["approver"]).await.unwrap();
    set_end(admin, school, tom, in_days(2)).await.unwrap();
    suspend(admin, school, tom).await.unwrap();
    let move_kim = async |from: &str, to: &str| {
        let request = MoveMembershipRequest {
            organisation_id: from.to_owned(),
            user_id: kim.id.to_string(),
            new_organisation_id: to.to_owned(),
            ..Default::default()
        };
        reason(admin.memberships().move_membership(request).await)
    };
    let refusals = [
        reason(set_roles(admin, school, kim, &["admin"]).await),
        reason(set_end(admin, school, tom, in_days(3)).await),
        reason(resume(admin, school, tom).await),
        reason(crate::tests::attributes::set_member(admin, school, kim, "room=7").await),
        move_kim(school, root).await,
        move_kim(root, school).await,
    ];
    assert_eq!(refusals, [ARCHIVED; 6]);
    let allowed = crate::tests::attributes::get_member(admin, school, tom).await;
    let allowed = allowed.allowed_changes.unwrap();
    assert!(allowed.may_remove && !allowed.may_resume && !allowed.may_remove_end, "{allowed:?}");
    assert!(!allowed.roles_to_give.contains(&"admin".to_owned()));

    remove(admin, school, tom).await.unwrap();
    assert_eq!(reason(restoring::restore(admin, school, tom).await), ARCHIVED);
    restore(owner, school).await.unwrap();
    assert_eq!(reason(get(admin, school, tom).await), "MEMBERSHIP_NOT_FOUND");
}

async fn a_closed_school_ends_what_waits(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = &fixture.root("Trust").await;
    let school = &fixture.organisation(owner, "School", root).await;
    let approver = &fixture.member("approver@example.com", root, &["approver"]).await;
    let offer = fixture.invite(owner, school, "eve@example.com").await;
    let ask = async |email| {
        let member = fixture.member(email, school, &["user"]).await;
        let wish = CreateAccessRequestRequest {
            organisation_id: school.clone(),
            role: "approver".to_owned(),
            reason: "For the audit".to_owned(),
            ..Default::default()
        };
        let asked = member.access_requests().create_access_request(wish).await.unwrap();
        (member, asked.into_inner().access_request.unwrap().id)
    };
    let (_, id) = ask("kim@example.com").await;
    let (tom, _) = ask("tom@example.com").await;
    archive(owner, school).await.unwrap();

    assert_eq!(reason(invitations::reissue(owner, &offer).await), ARCHIVED);
    invitations::revoke(owner, &offer).await.unwrap();
    let approval = ApproveAccessRequestRequest { id: id.clone(), ..Default::default() };
    assert_eq!(reason(owner.access_requests().approve_access_request(approval).await), ARCHIVED);
    let rejection =
        RejectAccessRequestRequest { id, reason: "Closed".to_owned(), ..Default::default() };
    approver.access_requests().reject_access_request(rejection).await.unwrap();
    let request = RemoveMembershipRequest {
        organisation_id: root.clone(),
        user_id: tom.id.to_string(),
        recursive: true,
        ..Default::default()
    };
    let answer = owner.memberships().remove_membership(request).await.unwrap().into_inner();
    assert_eq!((answer.memberships_below[0].is_removed, answer.withdrawn_request_count), (true, 1));
}

async fn a_closed_school_only_narrows_its_applications(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = &fixture.root("Trust").await;
    let school = &fixture.organisation(owner, "School", root).await;
    let tom = &fixture.member("tom@example.com", school, &["user"]).await;
    let eve = &fixture.person("eve@example.com");
    fixture.invite(owner, school, &eve.email).await;
    let wiki = &applications::create(owner, school).await.id;
    let editor = CreateRoleRequest {
        application_id: wiki.clone(),
        key: "editor".to_owned(),
        permissions: keys(&["pages.read", "pages.write"]),
        ..Default::default()
    };
    let editor = owner.roles().create_role(editor).await.unwrap().into_inner().role.unwrap();
    let grant = async |to, roles: &[&str]| {
        let request = applications::grant(wiki, school, to, roles);
        reason(owner.applications().grant_application_access(request).await)
    };
    assert_eq!(grant(tom, &["editor"]).await, "OK");
    applications::add_role(&fixture, wiki, "admin", false).await;
    archive(owner, school).await.unwrap();

    for roles in [&["admin"][..], &["editor", "admin"], &["editor", "user"]] {
        assert_eq!(grant(tom, roles).await, ARCHIVED, "{roles:?}");
    }
    assert_eq!(grant(tom, &[]).await, "OK");
    assert_eq!([grant(tom, &["editor"]).await, grant(eve, &[]).await], [ARCHIVED; 2]);
    let withdrawal = WithdrawApplicationAccessRequest {
        application_id: wiki.clone(),
        organisation_id: school.clone(),
        user_id: tom.id.to_string(),
        ..Default::default()
    };
    owner.applications().withdraw_application_access(withdrawal).await.unwrap();
    assert_eq!(grant(tom, &[]).await, ARCHIVED);

    for (permission, invitable, expected) in [
        ("pages.read", false, "OK"),
        ("pages.write", false, ARCHIVED),
        ("pages.read", true, ARCHIVED),
    ] {
        let role = Role {
            id: editor.id.clone(),
            permissions: keys(&[permission]),
            invitable,
            ..Default::default()
        };
        let request = UpdateRoleRequest {
            role: Some(role),
            update_mask: Some(FieldMask { paths: keys(&["permissions", "invitable"]) }),
            ..Default::default()
        };
        assert_eq!(reason(owner.roles().update_role(request).await), expected);
    }
    for (field, is_on, expected) in [
        ("for_organisations_below", false, "OK"),
        ("for_organisations_below", true, ARCHIVED),
        ("display_name", false, ARCHIVED),
    ] {
        let application = Application {
            id: wiki.clone(),
            display_name: "Renamed".to_owned(),
            for_organisations_below: Some(is_on),
            ..Default::default()
        };
        let request = UpdateApplicationRequest {
            application: Some(application),
            update_mask: Some(FieldMask { paths: keys(&[field]) }),
            ..Default::default()
        };
        assert_eq!(reason(owner.applications().update_application(request).await), expected);
    }
    let removal = RemoveApplicationRequest { id: wiki.clone(), ..Default::default() };
    owner.applications().remove_application(removal).await.unwrap();
}
