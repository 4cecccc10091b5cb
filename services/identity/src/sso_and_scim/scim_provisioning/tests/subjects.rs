//! An SSO subject and an `externalId` that name two people.

use api::identity::v1::{ConflictDecision::*, DirectoryConflictKind as Kind, *};
use serde_json::json;
use testkit::TestInfra;

use super::{
    BOB, Scene,
    conflicts::{NEW, UUID, user},
    sign_in::{account_of, vouched},
};
use crate::testing::STAFF;

testkit::on_both_databases!(
    #[long_on_postgres]
    a_linked_account_is_not_adopted_under_another_okta_id,
    #[long_on_postgres]
    an_inactive_predecessor_does_not_suspend_the_successor,
    #[long_on_postgres]
    a_provisioned_account_is_not_linked_under_another_okta_id,
    #[long_on_postgres]
    a_linked_user_gets_another_okta_id_only_by_a_decision,
    another_okta_id_does_not_pass_with_a_deactivation,
    #[long_on_postgres]
    a_second_decision_frees_the_user_name_of_a_predecessor,
    #[long_on_postgres]
    uuids_are_compared_only_once_an_account_shows_that_there_is_no_broker,
);

pub(super) const ANN: &str = "00ub0oNGTSWTBKOLGLNR";
pub(super) const ALAN: &str = "00u1f96ECLNVOKVMUSEA";

async fn a_linked_account_is_not_adopted_under_another_okta_id(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = account_of(&scene, vouched(ANN, STAFF.0)).await.unwrap();
    let etag = scene.user(&ann).await.etag;
    assert_eq!(scene.post(&user(STAFF.0, ALAN)).await, 409);
    assert_eq!(scene.user(&ann).await.etag, etag);
    assert_eq!(scene.doubts().await, [(Kind::Successor, ann.clone())]);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    assert_ne!(scene.create(user(STAFF.0, ALAN)).await, ann);

    // Okta gives a new identifier to a user who is created again.
    let bob = scene.invite(BOB).await;
    account_of(&scene, vouched("00u00000000000000old", BOB)).await.unwrap();
    let again = "00u00000000000000new";
    assert_eq!(scene.post(&user(BOB, again)).await, 409);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.send_reset_link(&bob).await, "DIRECTORY_REQUIRED");
    assert_eq!(scene.create(user(BOB, again)).await, bob);
    assert_eq!(account_of(&scene, vouched(again, BOB)).await, Some(bob));
}

async fn an_inactive_predecessor_does_not_suspend_the_successor(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let alan = account_of(&scene, vouched(ALAN, STAFF.0)).await.unwrap();
    let left = json!({"userName": STAFF.0, "externalId": ANN, "active": false});
    assert_eq!(scene.post(&left).await, 409);
    let conflict = scene.conflicts().await.remove(0);
    assert!(conflict.is_inactive && conflict.is_predecessor);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");
    let ann = scene.create(left).await;
    assert_eq!(scene.user(&ann).await.status(), UserStatus::Suspended);
    assert_eq!(scene.doubts().await, []);
    assert_eq!(account_of(&scene, vouched(ALAN, STAFF.0)).await, Some(alan.clone()));

    assert_eq!(scene.set_active(&ann, true).await, 409, "an active person needs the address");
    assert_eq!(scene.doubts().await, [(Kind::Successor, alan.clone())]);
    assert_eq!(scene.patch(&ann, json!({"userName": NEW, "active": true})).await, 200);
    assert_eq!(account_of(&scene, vouched(ANN, NEW)).await, Some(ann));
    assert_eq!(scene.create(user(STAFF.0, ALAN)).await, alan);
    assert_eq!(scene.doubts().await, []);
}

async fn a_provisioned_account_is_not_linked_under_another_okta_id(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, ANN)).await;
    assert_eq!(account_of(&scene, vouched(ALAN, BOB)).await, None);
    assert_eq!(scene.doubts().await, [(Kind::Successor, ann.clone())]);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(account_of(&scene, vouched(ALAN, BOB)).await, Some(ann.clone()));
    assert_eq!(scene.patch(&ann, user(NEW, ANN)).await, 200, "the decision lasts");
}

async fn a_linked_user_gets_another_okta_id_only_by_a_decision(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, ANN)).await;
    account_of(&scene, vouched(ANN, BOB)).await.unwrap();
    assert_eq!(scene.patch(&ann, user(BOB, ALAN)).await, 409);
    assert_eq!(scene.user(&ann).await.status(), UserStatus::Active);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.patch(&ann, user(BOB, ALAN)).await, 200);
    assert_eq!(account_of(&scene, vouched(ALAN, BOB)).await, Some(ann));
}

async fn another_okta_id_does_not_pass_with_a_deactivation(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, ANN)).await;
    account_of(&scene, vouched(ANN, BOB)).await.unwrap();
    assert_eq!(scene.patch(&ann, json!({"externalId": ALAN, "active": false})).await, 200);
    assert_eq!(scene.set_active(&ann, true).await, 409);
    assert_eq!(scene.patch(&ann, json!({"externalId": ANN, "active": true})).await, 200);
}

async fn a_second_decision_frees_the_user_name_of_a_predecessor(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let alan = account_of(&scene, vouched(ALAN, STAFF.0)).await.unwrap();
    let left = json!({"userName": STAFF.0, "externalId": ANN, "active": false});
    for (record, is_alan) in [(left, false), (user(STAFF.0, ALAN), true)] {
        assert_eq!(scene.post(&record).await, 409);
        assert_eq!(scene.resolve(DifferentPerson).await, "OK");
        assert_eq!(scene.create(record).await == alan, is_alan);
    }
    assert_eq!(account_of(&scene, vouched(ALAN, STAFF.0)).await, Some(alan));
}

async fn uuids_are_compared_only_once_an_account_shows_that_there_is_no_broker(
    test_infra: TestInfra,
) {
    let scene = Scene::set(test_infra).await;
    let uuid = || scene.fixture.new_id().to_string();
    let ada = account_of(&scene, vouched(UUID, STAFF.0)).await.unwrap();
    assert_eq!(scene.create(user(STAFF.0, &uuid())).await, ada);
    let bob = scene.create(user(BOB, &uuid())).await;
    assert_eq!(account_of(&scene, vouched(&uuid(), BOB)).await, Some(bob));

    assert_eq!(scene.patch(&ada, user(STAFF.0, UUID)).await, 200);
    scene.invite(NEW).await;
    account_of(&scene, vouched(&uuid(), NEW)).await.unwrap();
    assert_eq!(scene.post(&user(NEW, &uuid())).await, 409);
}
