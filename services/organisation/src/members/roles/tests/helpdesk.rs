//! The built-in roles `helpdesk` and `auditor`, and what they must not take from roots.

use api::organisation::v1::{ListOrganisationsRequest, ListPermittedOrganisationsRequest};
use testkit::TestInfra;

use super::{create, delete, keys};
use crate::{
    domain::{
        permission::{Permission, Permissions},
        role::BuiltIn,
    },
    entity::organisation::PLATFORM,
    invitations::tests::{accept, invite},
    testing::{TestService, reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    only_an_owner_grants_helpdesk_and_only_at_the_platform,
    #[long_on_postgres]
    a_root_keeps_its_own_role_with_the_key_helpdesk,
    #[long_on_postgres]
    the_platforms_auditor_only_reads_and_a_root_keeps_its_own,
    #[long_on_postgres]
    a_role_with_all_earlier_permissions_still_makes_owners,
);

async fn only_an_owner_grants_helpdesk_and_only_at_the_platform(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, root) = fixture.root("ABC Holdings").await;
    let platform = fixture.platform_owner().await;
    let top = PLATFORM.to_string();
    let admin = fixture.member("admin@example.com", &top, &["admin"]).await;
    let by_admin = invite(&admin, &top, "ada@example.com", &["helpdesk"]).await;
    assert_eq!(reason(by_admin), "GRANT_CEILING_EXCEEDED");
    let at_root = invite(&platform, &root, "ada@example.com", &["helpdesk"]).await;
    assert_eq!(violations(at_root), ["invitation.roles[0]"]);

    let offered = invite(&platform, &top, "ada@example.com", &["helpdesk"]).await.unwrap();
    let ada = fixture.person("ada@example.com");
    accept(&ada, &offered.id).await.unwrap();
    assert!(fixture.allows(&ada, &top, "users.support").await);
    assert!(!fixture.allows(&ada, &top, "users.manage").await);
    let id = BuiltIn::Helpdesk.id().to_string();
    assert_eq!(reason(delete(&platform, &id, "").await), "ROLE_BUILT_IN");
}

async fn a_root_keeps_its_own_role_with_the_key_helpdesk(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let permissions = ["organisations.read", "invitations.create"];
    let own = create(&owner, &root, "helpdesk", &permissions).await.unwrap();
    assert!(!own.built_in);
    let listed = keys(&owner, &root).await.unwrap();
    assert_eq!(listed, ["owner", "admin", "approver", "user", "helpdesk"]);

    let offered = invite(&owner, &root, "ada@example.com", &["helpdesk"]).await.unwrap();
    let ada = fixture.person("ada@example.com");
    accept(&ada, &offered.id).await.unwrap();
    assert!(fixture.allows(&ada, &root, "invitations.create").await);
    assert!(!fixture.allows(&ada, &root, "users.support").await);
    let staff = fixture.member("hal@example.com", &PLATFORM.to_string(), &["helpdesk"]).await;
    assert!(!fixture.allows(&staff, &root, "invitations.create").await);
    delete(&owner, &own.id, "user").await.unwrap();
}

async fn the_platforms_auditor_only_reads_and_a_root_keeps_its_own(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let at_root = invite(&owner, &root, "ada@example.com", &["auditor"]).await;
    assert_eq!(violations(at_root), ["invitation.roles[0]"]);
    let own = ["organisations.read", "invitations.create"];
    create(&owner, &root, "auditor", &own).await.unwrap();

    let top = PLATFORM.to_string();
    let admin = fixture.member("admin@example.com", &top, &["admin"]).await;
    let reads =
        ["organisations.read", "members.read", "invitations.read", "requests.read", "audit.read"];
    for (place, email, expected) in
        [(&root, "ada@example.com", &own[..]), (&top, "eve@example.com", &reads[..])]
    {
        let offered = invite(&admin, place, email, &["auditor"]).await.unwrap();
        let auditor = fixture.person(email);
        accept(&auditor, &offered.id).await.unwrap();
        for key in Permissions::all().iter().map(Permission::as_str) {
            let is_allowed = fixture.allows(&auditor, &root, key).await;
            assert_eq!(is_allowed, expected.contains(&key), "{email}: {key}");
        }
    }
}

async fn a_role_with_all_earlier_permissions_still_makes_owners(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let earlier = Permissions::all().iter().filter(|it| *it != Permission::UsersSupport);
    let permissions: Vec<_> = earlier.map(Permission::as_str).collect();
    create(&owner, &root, "director", &permissions).await.unwrap();
    let ada = fixture.member("ada@example.com", &root, &["director"]).await;
    invite(&ada, &root, "eve@example.com", &["owner"]).await.unwrap();

    // Lists decide like checks: a permission of the platform is false at a customer's root.
    assert!(!fixture.allows(&ada, &root, "users.support").await);
    let permission = "users.support".to_owned();
    let permitted =
        ListPermittedOrganisationsRequest { permission: permission.clone(), ..Default::default() };
    let permitted = ada.permissions().list_permitted_organisations(permitted).await.unwrap();
    assert_eq!(permitted.into_inner().organisation_ids, [""; 0]);
    let request = ListOrganisationsRequest { permission, recursive: true, ..Default::default() };
    let listed = ada.organisations().list_organisations(request).await.unwrap().into_inner();
    assert_eq!(listed.organisations, []);
}
