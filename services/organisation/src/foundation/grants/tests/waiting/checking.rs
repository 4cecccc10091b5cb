//! A check of what somebody holds also counts what can return. And a suspension opens no way around a rule.

use api::organisation::v1::*;
use testkit::TestInfra;

use super::{
    super::credentials::{add, rotate},
    Scene,
};
use crate::{
    applications::{
        bookings::tests::{book, cancel, create_limited},
        tests::grant,
    },
    invitations::tests::policy,
    requests_and_reviews::access_reviews::tests as reviews,
    testing::{reason, violations},
    tree::suspension::tests::suspend,
};

testkit::on_both_databases!(
    a_review_shows_the_roles_that_return_with_a_booking,
    #[long_on_postgres]
    a_rotation_counts_a_removal_that_can_be_undone,
    a_credential_never_counts_as_an_owner,
    #[long_on_postgres]
    a_suspension_lets_no_new_role_past_an_approval,
    #[long_on_postgres]
    a_suspended_root_closes_its_application_and_changes_nothing_else,
);

const SUSPENDED: &str = "ORGANISATION_SUSPENDED";

async fn a_review_shows_the_roles_that_return_with_a_booking(test_infra: TestInfra) {
    let Scene { fixture, owner, ada, root, .. } = &Scene::set(test_infra).await;
    let staff = &fixture.platform_owner().await;
    let limited = &create_limited(staff).await;
    book(staff, limited, root).await.unwrap();
    staff.applications().grant_application_access(grant(limited, root, ada, &[])).await.unwrap();
    cancel(staff, limited, root).await.unwrap();

    let review = reviews::create(owner, reviews::new(fixture, root)).await.unwrap().id;
    let during = reviews::item_of(owner, &review, ada).await;
    book(staff, limited, root).await.unwrap();
    let after = reviews::item_of(owner, &review, ada).await;

    assert_eq!(during.etag, after.etag, "the decision is about the same rights");
    for (item, unavailable) in [(during, true), (after, false)] {
        let shown = &item.membership.unwrap().applications[0];
        assert_eq!((&*shown.roles[0], shown.unavailable), ("user", unavailable));
    }
}

async fn a_rotation_counts_a_removal_that_can_be_undone(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, .. } = &scene;
    scene.create_role("keeper", &["organisations.read", "owners.manage"]).await;
    let keeper = &fixture.member("keeper@example.com", root, &["keeper", "user"]).await;
    let credential = &fixture.api_credential(root);
    add(owner, root, credential, "user").await;
    scene.remove(credential, root).await.unwrap();
    assert_eq!(rotate(keeper, root, credential.id).await, "OK");

    policy(fixture, root, |row| row.approval_required = true).await;
    assert_eq!(rotate(keeper, root, credential.id).await, "PERMISSION_MISSING");
    assert_eq!(rotate(owner, root, credential.id).await, "OK");
    fixture.pass(crate::domain::MAX_UNDO_TIME);
    assert_eq!(rotate(&fixture.renew(keeper), root, credential.id).await, "OK");
}

async fn a_credential_never_counts_as_an_owner(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, .. } = &scene;
    let id = scene.create_role("reader", &["organisations.read"]).await;
    let credential = &fixture.api_credential(root);
    add(owner, root, credential, "reader").await;
    let request = DeleteRoleRequest { id, replacement: "owner".to_owned(), ..Default::default() };
    assert_eq!(violations(owner.roles().delete_role(request).await), ["replacement"]);

    // Release 0.5.0 has allowed that replacement.
    fixture.grant(credential, root.parse().unwrap(), &["owner"]).await;
    scene.remove(&fixture.platform_owner().await, root).await.unwrap();
    assert_eq!(reason(scene.remove(owner, root).await), "LAST_OWNER");
    scene.remove(credential, root).await.unwrap();
}

async fn a_suspension_lets_no_new_role_past_an_approval(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, ada, root, .. } = &scene;
    scene.create_clerk().await;
    scene.create_role("badge", &[]).await;
    scene.grant(ada, root, &["clerk"]).await.unwrap();
    policy(fixture, root, |row| row.approval_required = true).await;
    suspend(&fixture.platform_owner().await, root, "").await.unwrap();

    for roles in [&["clerk", "chief"][..], &["chief"]] {
        assert_eq!(reason(scene.grant(ada, root, roles).await), SUSPENDED);
    }
    for roles in [&["admin", "badge"][..], &["badge"]] {
        assert_eq!(reason(scene.set_roles_at(ada, root, roles).await), SUSPENDED);
    }
    scene.grant(ada, root, &["user"]).await.unwrap();
    scene.set_roles(ada, &["user"]).await;
}

async fn a_suspended_root_closes_its_application_and_changes_nothing_else(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, ada, root, .. } = &scene;
    let set = |is_on| Application {
        open: is_on,
        for_organisations_below: Some(is_on),
        display_name: "Wages".to_owned(),
        ..Default::default()
    };
    scene.change_application(ada, set(true), &["open"]).await.unwrap();
    suspend(&fixture.platform_owner().await, root, "").await.unwrap();

    for field in ["open", "for_organisations_below"] {
        let with_more = scene.change_application(ada, set(false), &[field, "display_name"]).await;
        assert_eq!(reason(with_more), SUSPENDED);
        scene.change_application(ada, set(false), &[field]).await.unwrap();
        assert_eq!(reason(scene.change_application(ada, set(true), &[field]).await), SUSPENDED);
    }
}
