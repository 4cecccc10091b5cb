//! What organisations below that of an application see, use and give.

use api::organisation::v1::*;
use prost_types::FieldMask;
use testkit::TestInfra;

use super::{add_role, create, get_client, grant, new};
use crate::{
    invitations::tests::invite_with,
    testing::{Account, TestService, reason, violations},
};

testkit::on_both_databases!(
    an_administrator_below_gives_only_roles_that_are_for_them,
    a_giver_below_keeps_and_takes_away_roles_from_above,
    an_application_can_be_hidden_from_the_organisations_below,
    only_roles_of_applications_are_given_below,
);

async fn set_given_below(by: &Account, application: &str, key: &str, given_below: Option<bool>) {
    let request = ListRolesRequest { application_id: application.to_owned(), ..Default::default() };
    let roles = by.roles().list_roles(request).await.unwrap().into_inner().roles;
    let role = roles.into_iter().find(|role| role.key == key).unwrap();
    let request = UpdateRoleRequest {
        role: Some(Role { given_below, ..role }),
        update_mask: Some(FieldMask { paths: vec!["given_below".to_owned()] }),
        ..Default::default()
    };
    let updated = by.roles().update_role(request).await.unwrap().into_inner().role.unwrap();
    assert_eq!(updated.given_below, given_below);
}

async fn set_for_organisations_below(by: &Account, application: &str, to: Option<bool>) {
    let request = UpdateApplicationRequest {
        application: Some(Application {
            id: application.to_owned(),
            for_organisations_below: to,
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["for_organisations_below".to_owned()] }),
        ..Default::default()
    };
    let updated = by.applications().update_application(request).await.unwrap().into_inner();
    assert_eq!(updated.application.unwrap().for_organisations_below, Some(to != Some(false)));
}

async fn an_administrator_below_gives_only_roles_that_are_for_them(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, service) = fixture.root("Service").await;
    let portal = fixture.organisation(&owner, "Portal", &service).await;
    let console = create(&owner, &service).await.id;
    add_role(&fixture, &console, "ServiceAdmin", false).await;
    let admin = fixture.member("admin@example.com", &portal, &["admin"]).await;
    let ada = fixture.member("ada@example.com", &portal, &["user"]).await;
    let give = async |by: &Account, roles: &[&str]| {
        reason(
            by.applications().grant_application_access(grant(&console, &portal, &ada, roles)).await,
        )
    };
    assert_eq!(give(&admin, &["ServiceAdmin"]).await, "GRANT_CEILING_EXCEEDED");
    assert_eq!(give(&admin, &["user"]).await, "OK");
    assert_eq!(give(&admin, &[]).await, "OK");
    set_given_below(&owner, &console, "ServiceAdmin", Some(true)).await;
    set_given_below(&owner, &console, "user", Some(false)).await;
    assert_eq!(give(&admin, &["ServiceAdmin"]).await, "OK");
    assert_eq!(give(&admin, &[]).await, "GRANT_CEILING_EXCEEDED");
    assert_eq!(give(&owner, &[]).await, "OK");
    // The page of a member offers exactly these roles.
    let grantable = async |by: &Account| {
        let request = ListRolesRequest {
            organisation_id: portal.clone(),
            application_id: console.clone(),
            grantable: true,
            ..Default::default()
        };
        let listed = by.roles().list_roles(request).await.unwrap().into_inner().roles;
        listed.into_iter().map(|role| role.key).collect::<Vec<_>>()
    };
    assert_eq!(grantable(&admin).await, ["ServiceAdmin"]);
    assert_eq!(grantable(&owner).await, ["user", "ServiceAdmin"]);
    assert!(grantable(&ada).await.is_empty());
}

async fn a_giver_below_keeps_and_takes_away_roles_from_above(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, service) = fixture.root("Service").await;
    let portal = fixture.organisation(&owner, "Portal", &service).await;
    let console = create(&owner, &service).await.id;
    add_role(&fixture, &console, "auditor", false).await;
    let admin = fixture.member("admin@example.com", &portal, &["admin"]).await;
    let ada = fixture.member("ada@example.com", &portal, &["user"]).await;
    let give = async |by: &Account, roles: &[&str]| {
        let request = grant(&console, &portal, &ada, roles);
        let given = by.applications().grant_application_access(request).await?;
        Ok::<_, tonic::Status>(given.into_inner().access.unwrap())
    };
    let first = give(&owner, &["auditor"]).await.unwrap();
    fixture.pass(kernel::Duration::minutes(1));
    let more = give(&admin, &["auditor", "user"]).await.unwrap();
    assert_eq!(more.roles, ["auditor", "user"]);
    assert_eq!(more.created_at, first.created_at, "the access goes on");
    assert_eq!(give(&admin, &["user"]).await.unwrap().roles, ["user"]);
    assert_eq!(reason(give(&admin, &["auditor"]).await), "GRANT_CEILING_EXCEEDED");
    let withdrawal = WithdrawApplicationAccessRequest {
        application_id: console.clone(),
        organisation_id: portal.clone(),
        user_id: ada.id.to_string(),
        ..Default::default()
    };
    give(&owner, &["auditor"]).await.unwrap();
    admin.applications().withdraw_application_access(withdrawal).await.unwrap();
}

async fn an_application_can_be_hidden_from_the_organisations_below(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, service) = fixture.root("Service").await;
    let portal = fixture.organisation(&owner, "Portal", &service).await;
    let request = CreateApplicationRequest { assign_on_invite: true, ..new(&service) };
    let created = owner.applications().create_application(request).await.unwrap().into_inner();
    let console = created.application.unwrap();
    assert_eq!(console.for_organisations_below, Some(true));
    let console = console.id;
    let request =
        CreateApplicationRequest { for_organisations_below: Some(false), ..new(&service) };
    let created = owner.applications().create_application(request).await.unwrap().into_inner();
    assert_eq!(created.application.unwrap().for_organisations_below, Some(false));

    let admin = fixture.member("admin@example.com", &portal, &["admin"]).await;
    let ada = fixture.member("ada@example.com", &portal, &["user"]).await;
    let bob = fixture.member("bob@example.com", &service, &["user"]).await;
    for (organisation, member) in [(&portal, &ada), (&service, &bob)] {
        let request = grant(&console, organisation, member, &[]);
        owner.applications().grant_application_access(request).await.unwrap();
    }
    let invited = invite_with(&admin, &portal, "eve@example.com", |it| {
        it.application_id = console.clone();
    });
    let invited = invited.await.unwrap();
    let request = CreateAccessRequestRequest {
        organisation_id: portal.clone(),
        application_id: console.clone(),
        ..Default::default()
    };
    let eva = fixture.member("eva@example.com", &portal, &["user"]).await;
    let asked = eva.access_requests().create_access_request(request.clone()).await.unwrap();
    let asked = asked.into_inner().access_request.unwrap().id;
    let signs_in = async |who: &Account| {
        let request = GetClientRequest {
            client_id: console.clone(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        !get_client(&fixture, request).await.unwrap().access.is_empty()
    };
    let get = || GetApplicationRequest { id: console.clone() };
    let list = |organisation: &str| ListApplicationsRequest {
        organisation_id: organisation.to_owned(),
        ..Default::default()
    };
    assert_eq!(reason(ada.applications().get_application(get()).await), "OK");
    assert!(signs_in(&ada).await && signs_in(&bob).await);

    set_for_organisations_below(&owner, &console, Some(false)).await;
    for who in [&ada, &admin] {
        let read = who.applications().get_application(get()).await;
        assert_eq!(reason(read), "APPLICATION_NOT_FOUND");
        let listed = who.applications().list_applications(list(&portal)).await.unwrap();
        assert!(listed.into_inner().applications.is_empty());
        let roles = ListRolesRequest { application_id: console.clone(), ..Default::default() };
        assert_eq!(reason(who.roles().list_roles(roles).await), "APPLICATION_NOT_FOUND");
    }
    let listed = owner.applications().list_applications(list(&service)).await.unwrap();
    assert_eq!(listed.into_inner().applications.len(), 2);
    assert!(!signs_in(&ada).await && signs_in(&bob).await);
    let gift = grant(&console, &portal, &eva, &[]);
    let refused = admin.applications().grant_application_access(gift).await;
    assert_eq!(reason(refused), "APPLICATION_NOT_FOUND");
    let refused = ada.access_requests().create_access_request(request).await;
    assert_eq!(reason(refused), "APPLICATION_NOT_FOUND");
    let approve = ApproveAccessRequestRequest { id: asked, ..Default::default() };
    let refused = owner.access_requests().approve_access_request(approve).await;
    assert_eq!(reason(refused), "APPLICATION_NOT_FOUND");
    let refused = invite_with(&admin, &portal, "zoe@example.com", |it| {
        it.application_id = console.clone();
    });
    assert_eq!(violations(refused.await), ["invitation.application_id"]);
    // An earlier invitation still makes its invitee a member, but does not lead them to the application.
    let eve = fixture.person("eve@example.com");
    let request = AcceptInvitationRequest { id: invited.id, ..Default::default() };
    let own = ListOwnInvitationsRequest::default();
    let own = eve.invitations().list_own_invitations(own).await.unwrap().into_inner();
    assert_eq!(own.invitations[0].application_display_name, "");
    let accepted = eve.invitations().accept_invitation(request).await.unwrap().into_inner();
    assert_eq!(accepted.redirect_url, "");
    assert!(fixture.allows(&eve, &portal, "organisations.read").await && !signs_in(&eve).await);

    set_for_organisations_below(&owner, &console, None).await;
    assert!(signs_in(&ada).await);
}

async fn only_roles_of_applications_are_given_below(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let request = CreateRoleRequest {
        organisation_id: root.clone(),
        key: "clerk".to_owned(),
        given_below: Some(true),
        ..Default::default()
    };
    assert_eq!(violations(owner.roles().create_role(request.clone()).await), ["given_below"]);
    let request = CreateRoleRequest { given_below: None, ..request };
    let role = owner.roles().create_role(request).await.unwrap().into_inner().role;
    let request = UpdateRoleRequest {
        role,
        update_mask: Some(FieldMask { paths: vec!["given_below".to_owned()] }),
        ..Default::default()
    };
    assert_eq!(violations(owner.roles().update_role(request).await), ["role.given_below"]);
    let application_id = create(&owner, &root).await.id;
    let request = CreateRoleRequest {
        application_id: application_id.clone(),
        key: "clerk".to_owned(),
        given_below: Some(false),
        ..Default::default()
    };
    let role = owner.roles().create_role(request).await.unwrap().into_inner().role.unwrap();
    assert_eq!(role.given_below, Some(false));
    set_given_below(&owner, &application_id, "clerk", None).await;
}
