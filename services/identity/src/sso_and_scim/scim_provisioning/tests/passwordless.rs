//! Adopted accounts whose own way in is a passkey or a linked identity.

use api::identity::v1::*;
use sea_orm::sea_query::Expr;
use serde_json::json;
use testkit::TestInfra;

use super::{BOB, Scene, accounts::unlink, named};
use crate::{
    entity::user::{Cause, Column},
    testing::{STAFF, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    an_adopted_passwordless_account_keeps_its_way_in_until_it_is_closed,
    a_passwordless_account_keeps_its_address_and_is_only_released,
    the_end_of_a_link_revives_no_passkey,
    an_older_release_leaves_no_way_in_for_an_intruder_or_a_leaver,
);

async fn an_adopted_passwordless_account_keeps_its_way_in_until_it_is_closed(
    test_infra: TestInfra,
) {
    let scene = Scene::set(test_infra).await;
    scene.fixture.make_passwordless(STAFF.0).await;
    scene.fixture.give_linked_identity(STAFF.0).await;
    let id = scene.create(json!({"userName": STAFF.0, "externalId": "1"})).await;
    let reset = SendPasswordResetRequest { id: id.clone(), ..Default::default() };
    let mut users = scene.fixture.manager().users();
    users.send_password_reset(reset.clone()).await.unwrap();
    assert!(scene.user(&id).await.is_passwordless());

    assert_eq!(scene.set_active(&id, false).await, 200);
    assert_eq!(scene.set_active(&id, true).await, 200);
    assert_eq!(scene.fixture.linked_identity_count().await, 0);
    assert!(!scene.user(&id).await.is_passwordless());
    assert_eq!(reason(users.send_password_reset(reset).await), "DIRECTORY_REQUIRED");
}

async fn a_passwordless_account_keeps_its_address_and_is_only_released(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.fixture.make_passwordless(STAFF.0).await;
    let id = scene.create(named(STAFF.0)).await;
    assert_eq!(scene.patch(&id, named(BOB)).await, 200);
    assert!(scene.detail().await.contains("another sign-in method"));
    scene.set_domains(&["new.example"]).await;
    scene.other_directory("staff.example").await;
    assert_eq!(scene.set_active(&id, false).await, 200);
    let ada = scene.user(&id).await;
    assert_eq!((&*ada.email, ada.status()), (STAFF.0, UserStatus::Active));
}

async fn the_end_of_a_link_revives_no_passkey(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.fixture.make_passwordless(STAFF.0).await;
    let id = scene.create(named(STAFF.0)).await;
    // Usher 0.4.0 links the account after a rollback.
    let directory = kernel::parse_id(&scene.directory.id).unwrap();
    scene.store(&id, Column::DirectorySubject, Expr::value("ada")).await;
    scene.store(&id, Column::DirectoryId, Expr::value(directory)).await;
    assert_eq!(scene.user(&id).await.password_since, None);
    unlink(&scene, &id).await;
    assert!(!scene.user(&id).await.is_passwordless());
}

async fn an_older_release_leaves_no_way_in_for_an_intruder_or_a_leaver(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let id = scene.create(named(STAFF.0)).await;
    fixture.give_linked_identity(STAFF.0).await;
    // Usher 0.4.0 resets the password.
    let later = fixture.test_infra.infra.clock.now() + kernel::Duration::seconds(1);
    scene.store(&id, Column::PasswordChangedAt, Expr::value(later)).await;
    assert_eq!(fixture.linked_identity_count().await, 0);

    // It suspends and reactivates the account.
    fixture.make_passwordless(STAFF.0).await;
    fixture.give_linked_identity(STAFF.0).await;
    for (cause, keeps_them) in [(Cause::Administrator, true), (Cause::Directory, false)] {
        for causes in [cause as i32, 0] {
            scene.store(&id, Column::SuspensionCauses, Expr::value(causes)).await;
        }
        assert_eq!(fixture.linked_identity_count().await, u64::from(keeps_them));
        assert_eq!(scene.user(&id).await.is_passwordless(), keeps_them);
    }
}
