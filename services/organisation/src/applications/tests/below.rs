//! What organisations below that of an application see, use and give.

use api::organisation::v1::*;
use prost_types::FieldMask;
use testkit::TestInfra;
use tonic_types::StatusExt as _;

use super::{add_role, create, get_client, grant, new};
use crate::{
    invitations::tests::invite_with,
    testing::{Account, TestService, reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    an_administrator_below_gives_only_roles_that_are_for_them,
    #[long_on_postgres]
    a_giver_below_keeps_and_takes_away_roles_from_above,
    #[long_on_postgres]
    an_application_can_be_hidden_from_the_organisations_below,
    #[long_on_postgres]
    only_roles_of_applications_are_given_below,
    members_are_listed_with_their_usable_applications,
    the_people_of_an_application_are_counted_sorted_and_filtered_by_role,
    #[long_on_postgres]
    a_refusal_names_the_role_and_the_organisation_that_can_grant_it,
    #[long_on_postgres]
    own_invitations_are_filtered_by_application,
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
    assert_eq!(updated.application.unwrap().for_organisations_below, Some(to == Some(true)));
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
    let request = CreateApplicationRequest {
        assign_on_invite: true,
        for_organisations_below: None,
        ..new(&service)
    };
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

    set_for_organisations_below(&owner, &console, None).await;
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

    set_for_organisations_below(&owner, &console, Some(true)).await;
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

async fn a_refusal_names_the_role_and_the_organisation_that_can_grant_it(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, trust) = fixture.root("Northfield Trust").await;
    let school = fixture.organisation(&owner, "Hillside", &trust).await;
    let application_id = create(&owner, &trust).await.id;
    let role = CreateRoleRequest {
        application_id: application_id.clone(),
        key: "staff".to_owned(),
        display_name: "Teacher".to_owned(),
        ..Default::default()
    };
    owner.roles().create_role(role).await.unwrap();
    let admin = fixture.member("admin@example.com", &school, &["admin"]).await;
    let ada = fixture.member("ada@example.com", &school, &["user"]).await;
    let request = grant(&application_id, &school, &ada, &["staff"]);
    let refused = admin.applications().grant_application_access(request).await.unwrap_err();
    let metadata = refused.get_details_error_info().unwrap().metadata;
    let named = ["role", "role_display_name", "reserved_for"].map(|key| &*metadata[key]);
    assert_eq!(named, ["staff", "Teacher", "Northfield Trust"]);
    let application = fixture.application_for(&admin, &school);
    let invited = invite_with(&application, &school, "eve@example.com", |it| {
        it.application_id = application_id.clone();
        it.application_roles = vec!["staff".to_owned()];
    });
    let refused = invited.await.unwrap_err().get_details_error_info().unwrap();
    assert!(!refused.metadata.values().any(|it| it.contains("Northfield")), "{refused:?}");

    let request = CreateAccessRequestRequest {
        organisation_id: school,
        application_id,
        role: "staff".to_owned(),
        ..Default::default()
    };
    let asked = ada.access_requests().create_access_request(request).await.unwrap().into_inner();
    let id = asked.access_request.unwrap().id;
    let read = admin.access_requests().get_access_request(GetAccessRequestRequest { id }).await;
    let role = read.unwrap().into_inner().access_request.unwrap().reserved_role.unwrap();
    assert_eq!([role.display_name, role.organisation_display_name], named[1..]);
}

async fn own_invitations_are_filtered_by_application(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, trust) = fixture.root("Trust").await;
    let school = fixture.organisation(&owner, "Hillside", &trust).await;
    let (stranger, club) = fixture.root("Club").await;
    let application_id = create(&owner, &trust).await.id;
    invite_with(&owner, &school, "ada@example.com", |_| {}).await.unwrap();
    invite_with(&stranger, &club, "ada@example.com", |_| {}).await.unwrap();
    let request = ListOwnInvitationsRequest { application_id, ..Default::default() };
    let ada = fixture.person("ada@example.com");
    let own = ada.invitations().list_own_invitations(request).await.unwrap().into_inner();
    let names = own.invitations.into_iter().map(|it| it.organisation_display_name);
    assert_eq!(Vec::from_iter(names), ["Hillside"]);
}

async fn members_are_listed_with_their_usable_applications(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, trust) = fixture.root("Trust").await;
    let school = fixture.organisation(&owner, "School", &trust).await;
    let payroll = create(&owner, &trust).await.id;
    add_role(&fixture, &payroll, "Clerk", false).await;
    let ada = fixture.member("ada@example.com", &school, &["user"]).await;
    fixture.member("ada@example.com", &trust, &["user"]).await;
    let request = grant(&payroll, &school, &ada, &["user", "Clerk"]);
    owner.applications().grant_application_access(request).await.unwrap();
    let listed = async |application: &str| {
        let request = ListMembershipsRequest {
            organisation_id: trust.clone(),
            query: "ada@".to_owned(),
            recursive: true,
            show_applications: true,
            application_id: application.to_owned(),
            ..Default::default()
        };
        let answer = owner.memberships().list_memberships(request).await.unwrap().into_inner();
        let words = |it: &Membership| {
            let held =
                it.applications.iter().map(|it| format!("{} {:?}", it.display_name, it.roles));
            format!("{}: {}", it.organisation_display_name, held.collect::<String>())
        };
        let mut found: Vec<_> = answer.memberships.iter().map(words).collect();
        found.sort();
        found
    };
    let at_school = r#"School: Payroll ["Clerk", "user"]"#;
    assert_eq!(listed("").await, [at_school, "Trust: "]);
    assert_eq!(listed(&payroll).await, [at_school]);
    set_for_organisations_below(&owner, &payroll, Some(false)).await;
    assert_eq!(listed("").await, ["School: ", "Trust: "]);
    assert!(listed(&payroll).await.is_empty());

    let application = fixture.application_for(&owner, &trust);
    for (show_applications, application_id, expected) in [
        (false, String::new(), "OK"),
        (true, String::new(), "PERMISSION_MISSING"),
        (false, payroll, "PERMISSION_MISSING"),
    ] {
        let request = ListMembershipsRequest {
            organisation_id: trust.clone(),
            show_applications,
            application_id,
            ..Default::default()
        };
        assert_eq!(reason(application.memberships().list_memberships(request).await), expected);
    }
}

async fn the_people_of_an_application_are_counted_sorted_and_filtered_by_role(
    test_infra: TestInfra,
) {
    let fixture = TestService::set(test_infra).await;
    let (owner, trust) = fixture.root("Trust").await;
    let payroll = create(&owner, &trust).await.id;
    add_role(&fixture, &payroll, "Clerk", false).await;
    for (name, role) in [("cid", "Clerk"), ("ada", "user")] {
        let member = fixture.member(&format!("{name}@example.com"), &trust, &["user"]).await;
        let request = grant(&payroll, &trust, &member, &[role]);
        owner.applications().grant_application_access(request).await.unwrap();
    }
    let invitation = Invitation {
        organisation_id: trust.clone(),
        email: "bea@example.com".to_owned(),
        display_name: "Bea".to_owned(),
        application_id: payroll.clone(),
        application_roles: vec!["Clerk".to_owned()],
        ..Default::default()
    };
    let request = CreateInvitationRequest { invitation: Some(invitation), ..Default::default() };
    owner.invitations().create_invitation(request).await.unwrap();
    let of = |role: &str, order_by: &str| ListApplicationAccessRequest {
        application_id: payroll.clone(),
        organisation_id: trust.clone(),
        include_invited: true,
        show_total: true,
        page_size: 1,
        role: role.to_owned(),
        order_by: order_by.to_owned(),
        ..Default::default()
    };
    for (role, order_by, expected) in [
        ("", "display_name", &["ada", "bea", "cid"][..]),
        ("", "display_name desc", &["cid", "bea", "ada"]),
        ("clerk", "display_name", &["bea", "cid"]),
        ("user", "", &["ada"]),
    ] {
        let mut request = of(role, order_by);
        for name in expected {
            let page = owner.applications().list_application_access(request.clone()).await;
            let page = page.unwrap().into_inner();
            assert!(page.access[0].email.starts_with(*name), "{role} {order_by}: {name}");
            assert_eq!(usize::try_from(page.total_size).unwrap(), expected.len());
            request.page_token = page.next_page_token;
        }
        assert_eq!(request.page_token, "");
    }
    let unknown = owner.applications().list_application_access(of("nobody", "")).await;
    assert_eq!(violations(unknown), ["role"]);
}
