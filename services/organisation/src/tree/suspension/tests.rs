use api::organisation::v1::*;
use prost_types::FieldMask;
use testkit::TestInfra;
use tonic::Status;

use crate::{
    applications::tests as applications,
    entity::organisation::PLATFORM,
    invitations::tests::{accept, invite, policy, reissue, revoke},
    testing::{Account, reason, violations},
    tests::attributes::{get_member, set_member},
    tree::organisations::tests::{
        archive, deep, get, move_organisation, preview, reserve, restore,
    },
};

testkit::on_both_databases!(
    only_the_platform_suspends_and_resumes_and_no_move_escapes,
    nobody_has_access_on_behalf_of_a_suspended_root,
    #[long_on_postgres]
    a_suspended_root_takes_rights_away_and_gives_none,
    #[long_on_postgres]
    a_suspended_root_demotes_and_never_promotes_or_prolongs,
    #[long_on_postgres]
    a_demotion_keeps_attributes_and_gives_no_reserved_role,
    #[long_on_postgres]
    a_new_message_suspends_nobody,
    #[long_on_postgres]
    a_suspended_root_narrows_roles_and_widens_none,
);

const SUSPENDED: &str = "ORGANISATION_SUSPENDED";

pub(crate) async fn suspend(by: &Account, id: &str, message: &str) -> Result<Organisation, Status> {
    let request = SuspendOrganisationRequest {
        id: id.to_owned(),
        message: message.to_owned(),
        ..Default::default()
    };
    let answer = by.organisations().suspend_organisation(request).await?;
    Ok(answer.into_inner().organisation.unwrap())
}

pub(crate) async fn resume(by: &Account, id: &str) -> Result<Organisation, Status> {
    let request = ResumeOrganisationRequest { id: id.to_owned(), ..Default::default() };
    let answer = by.organisations().resume_organisation(request).await?;
    Ok(answer.into_inner().organisation.unwrap())
}

async fn only_the_platform_suspends_and_resumes_and_no_move_escapes(test_infra: TestInfra) {
    let (fixture, platform, north, south) = &deep(test_infra).await;
    let owner = &fixture.member("ada@example.com", north, &["owner"]).await;
    fixture.member("ada@example.com", south, &["owner"]).await;
    let school = &fixture.organisation(owner, "School", north).await;
    let office = &fixture.organisation(owner, "Office", south).await;
    let user = &fixture.member("tom@example.com", school, &["user"]).await;
    let etag = preview(owner, school, south).await.unwrap().etag;
    assert_eq!(reason(suspend(owner, north, "").await), "PERMISSION_MISSING");
    assert_eq!(violations(suspend(platform, school, "").await), ["id"]);
    assert_eq!(violations(suspend(platform, north, "\0").await), ["message"]);
    assert_eq!(
        reason(suspend(platform, &PLATFORM.to_string(), "").await),
        "ORGANISATION_NOT_FOUND"
    );
    for message in ["Overdue", "Please pay", "Please pay"] {
        assert_eq!(suspend(platform, north, message).await.unwrap().suspension_message, message);
    }
    assert_eq!(fixture.history("organisations.suspend", north).await, 2);
    for (who, message) in [(owner, "Please pay"), (user, "")] {
        let seen = get(who, school).await.unwrap();
        assert_eq!(
            (seen.suspended, seen.may_move, &*seen.suspension_message),
            (true, false, message)
        );
    }

    assert_eq!(reason(resume(owner, north).await), "PERMISSION_MISSING");
    for who in [owner, platform] {
        assert_eq!(reason(move_organisation(who, school, south, &etag).await), SUSPENDED);
        assert_eq!(reason(preview(who, north, south).await), SUSPENDED);
        assert_eq!(reason(preview(who, office, north).await), SUSPENDED);
        let request = CreateOrganisationRequest {
            display_name: "Annex".to_owned(),
            parent_id: north.clone(),
            ..Default::default()
        };
        assert_eq!(reason(who.organisations().create_organisation(request).await), SUSPENDED);
    }
    assert_eq!(reason(reserve(owner, north, &[]).await), SUSPENDED);
    reserve(platform, north, &["approver"]).await.unwrap();
    archive(owner, north).await.unwrap();
    assert_eq!(reason(restore(owner, north).await), SUSPENDED);
    assert!(restore(platform, north).await.unwrap().suspended);
    fixture.check_tree().await;

    for _ in 0..2 {
        let resumed = resume(platform, north).await.unwrap();
        assert_eq!((resumed.suspended, &*resumed.suspension_message), (false, ""));
    }
    assert_eq!(fixture.history("organisations.resume", north).await, 1);
    fixture.check_tree().await;
}

async fn nobody_has_access_on_behalf_of_a_suspended_root(test_infra: TestInfra) {
    let (fixture, platform, north, south) = &deep(test_infra).await;
    let school = &fixture.organisation(platform, "School", north).await;
    let ada = &fixture.member("ada@example.com", school, &["admin"]).await;
    fixture.member("ada@example.com", south, &["admin"]).await;
    let request = CreateApplicationRequest {
        open: true,
        registration: ApplicationRegistration::Everybody.into(),
        ..applications::new(school)
    };
    let created = platform.applications().create_application(request).await.unwrap();
    let wiki = created.into_inner().application.unwrap().id;
    let request = applications::grant(&wiki, school, ada, &[]);
    platform.applications().grant_application_access(request).await.unwrap();
    let identity = fixture.account("identity", "clients.read");
    let ways_in = async || {
        let request = GetClientRequest {
            client_id: wiki.clone(),
            user_id: ada.id.to_string(),
            ..Default::default()
        };
        let client = applications::get_client(fixture, request).await.unwrap();
        let application = client.application.unwrap();
        let sign_in = ClientSignIn {
            application_id: wiki.clone(),
            user_id: ada.id.to_string(),
            ..Default::default()
        };
        let request = FindLostAccessRequest { sign_ins: vec![sign_in] };
        let lost = identity.applications().find_lost_access(request).await.unwrap();
        [
            !client.access.is_empty(),
            application.open,
            application.registration() == ApplicationRegistration::Everybody,
            lost.into_inner().ids.is_empty(),
            fixture.allows(ada, school, "invitations.create").await,
        ]
    };

    suspend(platform, north, "").await.unwrap();
    assert_eq!(ways_in().await, [false; 5]);
    for (organisation_id, recursive) in [(school.clone(), false), (PLATFORM.to_string(), true)] {
        let request = ListApplicationAccessRequest {
            application_id: wiki.clone(),
            organisation_id,
            recursive,
            ..Default::default()
        };
        let listed = platform.applications().list_application_access(request).await.unwrap();
        let diagnosis = listed.into_inner().access[0].membership_diagnosis();
        assert_eq!(diagnosis, DiagnosisReason::OrganisationSuspended);
    }
    assert!(fixture.allows(ada, school, "audit.read").await);
    let permission = "organisations.update";
    assert!(fixture.allows(platform, school, permission).await);
    let request = ListPermittedOrganisationsRequest {
        permission: permission.to_owned(),
        ..Default::default()
    };
    let permitted = ada.permissions().list_permitted_organisations(request).await.unwrap();
    assert_eq!(permitted.into_inner().organisation_ids, [south.as_str()]);
    let request = ExplainPermissionRequest {
        organisation_id: school.clone(),
        permission: permission.to_owned(),
        ..Default::default()
    };
    let explained = ada.permissions().explain_permission(request).await.unwrap();
    assert_eq!(explained.into_inner().missing(), Missing::OrganisationSuspended);
    resume(platform, north).await.unwrap();
    assert_eq!(ways_in().await, [true; 5]);
}

async fn a_suspended_root_takes_rights_away_and_gives_none(test_infra: TestInfra) {
    let (fixture, platform, north, _) = &deep(test_infra).await;
    let owner = &fixture.member("ada@example.com", north, &["owner"]).await;
    let tom = &fixture.member("tom@example.com", north, &["admin"]).await;
    let eve = &fixture.person("eve@example.com");
    let kept = fixture.invite(owner, north, "eve@example.com").await;
    let revoked = fixture.invite(owner, north, "bob@example.com").await;
    let wiki = applications::create(owner, north).await.id;
    let wish = CreateAccessRequestRequest {
        organisation_id: north.clone(),
        role: "approver".to_owned(),
        reason: "For the audit".to_owned(),
        ..Default::default()
    };
    let kim = &fixture.member("kim@example.com", north, &["user"]).await;
    let asked = kim.access_requests().create_access_request(wish.clone()).await.unwrap();
    let asked = asked.into_inner().access_request.unwrap().id;
    let set_role = async |by: &Account, role: &str| {
        let request = UpdateMembershipRequest {
            membership: Some(Membership {
                organisation_id: north.clone(),
                user_id: tom.id.to_string(),
                roles: vec![role.to_owned()],
                ..Default::default()
            }),
            update_mask: Some(FieldMask { paths: vec!["roles".to_owned()] }),
            ..Default::default()
        };
        reason(by.memberships().update_membership(request).await)
    };

    suspend(platform, north, "").await.unwrap();
    assert_eq!(set_role(owner, "user").await, "OK");
    for who in [owner, platform] {
        let access = applications::grant(&wiki, north, tom, &[]);
        let approval = ApproveAccessRequestRequest { id: asked.clone(), ..Default::default() };
        let refusals = [
            set_role(who, "admin").await,
            reason(invite(who, north, "new@example.com", &["user"]).await),
            reason(reissue(who, &kept).await),
            reason(who.applications().grant_application_access(access).await),
            reason(who.access_requests().approve_access_request(approval).await),
        ];
        assert_eq!(refusals, [SUSPENDED; 5]);
    }
    assert_eq!(reason(accept(eve, &kept).await), SUSPENDED);
    assert_eq!(reason(tom.access_requests().create_access_request(wish).await), SUSPENDED);

    let request = GetAccessRequestRequest { id: asked.clone() };
    let waiting = owner.access_requests().get_access_request(request).await.unwrap();
    assert_eq!(waiting.into_inner().access_request.unwrap().obstacle, SUSPENDED);

    revoke(owner, &revoked).await.unwrap();
    let request = RejectAccessRequestRequest {
        id: asked,
        reason: "Not now".to_owned(),
        ..Default::default()
    };
    owner.access_requests().reject_access_request(request).await.unwrap();
    let request = RemoveMembershipRequest {
        organisation_id: north.clone(),
        user_id: tom.id.to_string(),
        ..Default::default()
    };
    owner.memberships().remove_membership(request).await.unwrap();
    resume(platform, north).await.unwrap();
    accept(eve, &kept).await.unwrap();
}

async fn a_new_message_suspends_nobody(test_infra: TestInfra) {
    let (_fixture, platform, north, south) = &deep(test_infra).await;
    suspend(platform, north, "Pay").await.unwrap();
    for (id, expected) in [(north, (true, "Pay now")), (south, (false, ""))] {
        let request = SuspendOrganisationRequest {
            id: id.clone(),
            message: "Pay now".to_owned(),
            message_only: true,
            ..Default::default()
        };
        platform.organisations().suspend_organisation(request).await.unwrap();
        let found = get(platform, id).await.unwrap();
        assert_eq!((found.suspended, found.suspension_message.as_str()), expected);
    }
}

async fn a_suspended_root_demotes_and_never_promotes_or_prolongs(test_infra: TestInfra) {
    let (fixture, platform, north, _) = &deep(test_infra).await;
    let owner = &fixture.member("ada@example.com", north, &["owner"]).await;
    let tom = &fixture.member("tom@example.com", north, &["admin"]).await;
    let wiki = applications::create(owner, north).await.id;
    for (key, permissions, applies_below) in [
        ("editor", "pages.read pages.write", false),
        ("viewer", "pages.read", false),
        ("inspector", "pages.read", true),
        ("guest", "", false),
    ] {
        let request = CreateRoleRequest {
            application_id: wiki.clone(),
            key: key.to_owned(),
            permissions: permissions.split_whitespace().map(str::to_owned).collect(),
            applies_below,
            ..Default::default()
        };
        owner.roles().create_role(request).await.unwrap();
    }
    let grant = async |roles: &[&str]| {
        let request = applications::grant(&wiki, north, tom, roles);
        reason(owner.applications().grant_application_access(request).await)
    };
    assert_eq!(grant(&["editor"]).await, "OK");

    suspend(platform, north, "").await.unwrap();
    for (role, expected) in
        [("inspector", SUSPENDED), ("viewer", "OK"), ("editor", SUSPENDED), ("guest", SUSPENDED)]
    {
        assert_eq!(grant(&[role]).await, expected, "{role}");
    }
    policy(fixture, north, |row| row.approval_required = true).await;
    assert_eq!(grant(&[]).await, "OK");
    assert_eq!(grant(&["guest"]).await, SUSPENDED);
    policy(fixture, north, |row| row.approval_required = false).await;

    let tomorrow = api::timestamp(fixture.now() + std::time::Duration::from_hours(24));
    for (role, expires_at, expected) in
        [("approver", Some(tomorrow), "OK"), ("user", None, SUSPENDED)]
    {
        let request = UpdateMembershipRequest {
            membership: Some(Membership {
                organisation_id: north.clone(),
                user_id: tom.id.to_string(),
                roles: vec![role.to_owned()],
                expires_at,
                ..Default::default()
            }),
            update_mask: Some(FieldMask {
                paths: vec!["roles".to_owned(), "expires_at".to_owned()],
            }),
            ..Default::default()
        };
        assert_eq!(reason(owner.memberships().update_membership(request).await), expected);
    }
}

async fn a_suspended_root_narrows_roles_and_widens_none(test_infra: TestInfra) {
    let (fixture, platform, north, _) = &deep(test_infra).await;
    let owner = &fixture.member("ada@example.com", north, &["owner"]).await;
    let request = CreateRoleRequest {
        application_id: applications::create(owner, north).await.id,
        key: "editor".to_owned(),
        permissions: vec!["pages.read".to_owned(), "pages.write".to_owned()],
        ..Default::default()
    };
    let id = owner.roles().create_role(request).await.unwrap().into_inner().role.unwrap().id;

    suspend(platform, north, "").await.unwrap();
    for (permission, applies_below, expected) in [
        ("pages.read", false, "OK"),
        ("pages.write", false, SUSPENDED),
        ("pages.read", true, SUSPENDED),
    ] {
        let permissions = vec![permission.to_owned()];
        let paths = vec!["permissions".to_owned(), "applies_below".to_owned()];
        let request = UpdateRoleRequest {
            role: Some(Role { id: id.clone(), permissions, applies_below, ..Default::default() }),
            update_mask: Some(FieldMask { paths }),
            ..Default::default()
        };
        assert_eq!(reason(owner.roles().update_role(request).await), expected, "{permission}");
    }
}

async fn a_demotion_keeps_attributes_and_gives_no_reserved_role(test_infra: TestInfra) {
    let (fixture, platform, north, _) = &deep(test_infra).await;
    let owner = &fixture.member("ada@example.com", north, &["owner"]).await;
    let tom = &fixture.member("tom@example.com", north, &["admin"]).await;
    let before = set_member(owner, north, tom, "room=7").await.unwrap();
    reserve(platform, north, &["approver"]).await.unwrap();
    suspend(platform, north, "").await.unwrap();
    for (who, expected) in [(owner, "GRANT_CEILING_EXCEEDED"), (platform, "OK")] {
        assert_eq!(reason(set_member(who, north, tom, "room=8").await), SUSPENDED);
        let request = UpdateMembershipRequest {
            membership: Some(Membership { roles: vec!["approver".to_owned()], ..before.clone() }),
            update_mask: Some(FieldMask { paths: vec!["roles".to_owned()] }),
            ..Default::default()
        };
        assert_eq!(reason(who.memberships().update_membership(request).await), expected);
    }
    let after = get_member(owner, north, tom).await;
    assert_eq!(after.membership.unwrap().attributes, before.attributes);
    assert!(!after.allowed_changes.unwrap().may_set_attributes);
}
