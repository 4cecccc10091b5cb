//! Who can create and see a link, and what it can offer.

use std::sync::Arc;

use api::organisation::v1::*;
use kernel::Duration;
use testkit::TestInfra;

use super::{Scene, create, get, revoke};
use crate::{
    applications::tests::add_role,
    entity::organisation::PLATFORM,
    invitations::tests::{policy, update},
    testing::{Account, reason, violations},
};

testkit::on_both_databases!(
    a_link_offers_only_plain_roles_that_its_creator_may_grant,
    a_link_needs_domains_or_an_approval_and_no_required_names,
    only_those_who_could_offer_the_same_get_the_url,
);

async fn a_link_offers_only_plain_roles_that_its_creator_may_grant(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, teacher, school, application, .. } = &scene;
    let link = scene.link().await;
    assert_eq!(link.allowed_domains, ["school.example"]);
    assert_eq!(link.max_uses, 50);
    assert_eq!(link.expires_at, Some(api::timestamp(fixture.now() + Duration::days(7))));
    assert_eq!(fixture.history("join_links.create", &link.id).await, 1);

    let offering =
        |role: &str| CreateJoinLinkRequest { roles: vec![role.to_owned()], ..scene.request() };
    for role in ["admin", "teacher"] {
        assert_eq!(reason(create(owner, offering(role)).await), "JOIN_LINK_ROLE_ADMINISTRATIVE");
    }
    add_role(fixture, application, "chief", true).await;
    assert_eq!(reason(create(teacher, offering("chief")).await), "GRANT_CEILING_EXCEEDED");
    assert_eq!(create(owner, offering("chief")).await.unwrap().application_roles, ["chief"]);
    let pupil = fixture.member("ada@school.example", school, &["pupil"]).await;
    assert_eq!(reason(create(&pupil, scene.request()).await), "PERMISSION_MISSING");
    let at_platform =
        CreateJoinLinkRequest { organisation_id: PLATFORM.to_string(), ..scene.request() };
    assert_eq!(
        reason(create(&fixture.platform_owner().await, at_platform).await),
        "ORGANISATION_NOT_FOUND"
    );

    let wrong = CreateJoinLinkRequest {
        allowed_domains: vec!["no domain".to_owned()],
        max_uses: 501,
        life: Some(prost_types::Duration { seconds: 60, nanos: 0 }),
        ..offering("nobody")
    };
    assert_eq!(
        violations(create(owner, wrong).await),
        ["allowed_domains[0]", "max_uses", "life", "roles[0]"]
    );

    // Neither an edit of the invitation nor one of the role leads a visitor to administration.
    let invited = scene.invited(&link, "bob@school.example").await;
    let as_admin = Invitation { roles: vec!["admin".to_owned()], ..invited };
    assert_eq!(reason(update(owner, as_admin, &["roles"]).await), "JOIN_LINK_ROLE_ADMINISTRATIVE");
    let roles = ListRolesRequest { organisation_id: scene.root.clone(), ..Default::default() };
    let roles = owner.roles().list_roles(roles).await.unwrap().into_inner().roles;
    let mut role = roles.into_iter().find(|role| role.key == "pupil").unwrap();
    role.permissions.push("invitations.create".to_owned());
    let request = UpdateRoleRequest {
        role: Some(role),
        update_mask: Some(prost_types::FieldMask { paths: vec!["permissions".to_owned()] }),
        ..Default::default()
    };
    owner.roles().update_role(request).await.unwrap();
    assert_eq!(scene.get(&link).await.obstacle, "JOIN_LINK_ROLE_ADMINISTRATIVE");
    assert_eq!(
        scene.pending("bob@school.example").await.unwrap().obstacle,
        "JOIN_LINK_ROLE_ADMINISTRATIVE"
    );
}

async fn a_link_needs_domains_or_an_approval_and_no_required_names(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, teacher, root, .. } = &scene;
    let open = CreateJoinLinkRequest { allowed_domains: Vec::new(), ..scene.request() };
    assert_eq!(reason(create(teacher, open.clone()).await), "JOIN_LINK_UNRESTRICTED");

    policy(fixture, root, |row| row.allowed_domains = "trust.example".to_owned()).await;
    assert_eq!(reason(create(teacher, scene.request()).await), "DOMAIN_NOT_ALLOWED");
    let link = create(teacher, open).await.unwrap();
    assert_eq!(scene.enter(&link, "ada@school.example").await, "DOMAIN_NOT_ALLOWED");
    scene.invited(&link, "ada@trust.example").await;

    policy(fixture, root, |row| row.allowed_domains.clear()).await;
    assert_eq!(scene.enter(&link, "bob@trust.example").await, "JOIN_LINK_PAUSED");
    assert_eq!(scene.get(&link).await.obstacle, "JOIN_LINK_UNRESTRICTED");

    let api = CreateApplicationRequest {
        redirect_urls: Vec::new(),
        ..crate::applications::tests::new(root)
    };
    let api = scene.owner.applications().create_application(api).await.unwrap().into_inner();
    let to_api =
        CreateJoinLinkRequest { application_id: api.application.unwrap().id, ..scene.request() };
    assert_eq!(reason(create(teacher, to_api).await), "APPLICATION_WITHOUT_REDIRECT");

    let link = scene.link().await;
    policy(fixture, root, |row| row.required_fields = "institution".to_owned()).await;
    assert_eq!(reason(create(teacher, scene.request()).await), "JOIN_LINK_FIELDS_REQUIRED");
    assert_eq!(scene.enter(&link, "bob@school.example").await, "JOIN_LINK_PAUSED");
}

async fn only_those_who_could_offer_the_same_get_the_url(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, teacher, school, .. } = &scene;
    let link = scene.link().await;
    let of_owner = create(owner, scene.request()).await.unwrap();
    let list = async |by: &Account| {
        let request =
            ListJoinLinksRequest { organisation_id: school.clone(), ..Default::default() };
        let listed = by.join_links().list_join_links(request).await?.into_inner().join_links;
        Ok(Vec::from_iter(listed.into_iter().map(|link| link.url)))
    };
    assert_eq!(list(owner).await.unwrap(), [&*of_owner.url, &link.url]);
    assert_eq!(list(teacher).await.unwrap(), [&*link.url]);
    assert_eq!(reason(get(teacher, &of_owner).await), "JOIN_LINK_NOT_FOUND");

    let reader = fixture.member("approver@school.example", school, &["approver"]).await;
    assert_eq!(list(&reader).await.unwrap(), ["", ""]);
    assert_eq!(reason(revoke(&reader, &link, false).await), "PERMISSION_MISSING");
    let (stranger, _) = fixture.root("other").await;
    assert_eq!(reason(list(&stranger).await), "ORGANISATION_NOT_FOUND");
    assert_eq!(reason(revoke(&stranger, &link, false).await), "JOIN_LINK_NOT_FOUND");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_platform_can_turn_links_off() {
    let mut scene = Scene::set(TestInfra::sqlite().await).await;
    let link = scene.link().await;
    let invited = scene.invited(&link, "ada@school.example").await;
    Arc::make_mut(&mut scene.fixture.test_infra.infra.settings).join_links = false;
    scene.fixture.restart_after(Duration::zero()).await;
    scene.pass(Duration::zero()).await;
    assert_eq!(reason(create(&scene.teacher, scene.request()).await), "JOIN_LINKS_DISABLED");
    assert_eq!(scene.enter(&link, "bob@school.example").await, "JOIN_LINK_PAUSED");
    let resent = crate::invitations::tests::reissue(&scene.owner, &invited.id).await;
    assert_eq!(reason(resent), "JOIN_LINKS_DISABLED");
    assert_eq!(revoke(&scene.teacher, &link, false).await.unwrap().state(), JoinLinkState::Revoked);
}
