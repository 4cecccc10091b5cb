//! SCIM sends an inactive user at an invited address.

use api::identity::v1::{ConflictDecision::*, *};
use serde_json::{Value, json};
use testkit::TestInfra;

use super::{
    BOB, Scene,
    conflicts::NEW,
    named,
    sign_in::{account_of, vouched},
    subjects::{ALAN, ANN},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_deactivation_after_a_refused_activation_reaches_the_invitee,
    #[long_on_postgres]
    an_inactive_user_leaves_an_invitation_to_its_reader,
    #[long_on_postgres]
    an_activation_before_the_invitee_joins_takes_the_invitation_over,
    #[long_on_postgres]
    a_deactivation_takes_the_invitation_at_a_further_address_along,
    same_person_moves_the_record_and_keeps_its_id_valid,
    #[long_on_postgres]
    an_account_that_was_used_is_never_removed_for_its_record,
);

fn inactive() -> Value {
    json!({"userName": BOB, "externalId": ANN, "active": false})
}

async fn an_inactive_user_leaves_an_invitation_to_its_reader(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let invited = scene.invite(BOB).await;
    let ann = scene.create(inactive()).await;
    assert!(scene.user(&ann).await.email.ends_with(".invalid"));
    assert_eq!(account_of(&scene, vouched(ANN, BOB)).await, None);
    assert_eq!(account_of(&scene, vouched(ALAN, BOB)).await, Some(invited.clone()));
    assert_eq!(scene.delete(&ann).await, 204);
    assert_eq!(scene.user(&invited).await.status(), UserStatus::Active);
}

async fn a_deactivation_takes_the_invitation_at_a_further_address_along(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(json!({"userName": BOB, "emails": [{"value": NEW}]})).await;
    let invited = scene.invite(BOB).await;
    assert_eq!(scene.set_active(&ann, false).await, 200);
    assert_eq!(scene.user(&invited).await.replaced_by_id, ann);

    let successor = scene.invite(BOB).await;
    assert_eq!(scene.delete(&ann).await, 204);
    assert_eq!(scene.user(&successor).await.status(), UserStatus::Invited);
}

async fn an_activation_before_the_invitee_joins_takes_the_invitation_over(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let invited = scene.invite(BOB).await;
    let staged = scene.create(inactive()).await;
    assert_eq!(scene.set_active(&staged, true).await, 200);
    assert_eq!(scene.user(&invited).await.replaced_by_id, staged);
    assert_eq!(account_of(&scene, vouched(ANN, BOB)).await, Some(staged));
}

async fn same_person_moves_the_record_and_keeps_its_id_valid(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.invite(BOB).await;
    let staged = scene.create(inactive()).await;
    let members = json!([{"value": staged}]);
    let (_, group) =
        scene.send("POST /Groups", json!({"displayName": "Heads", "members": members})).await;
    assert_eq!(group["members"][0]["value"], staged);
    account_of(&scene, vouched("b", BOB)).await.unwrap();
    assert_eq!(scene.set_active(&staged, true).await, 409);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.user(&staged).await.replaced_by_id, bob);
    assert_eq!(scene.user(&bob).await.provisioned_by_id, scene.directory.id);
    assert_eq!(scene.set_active(&staged, true).await, 200);
    assert_eq!(scene.doubts().await, []);

    let is_member = || scene.fixture.organisations().groups[0].member_ids.contains(&bob);
    assert!(is_member());
    let removal = json!({"Operations": [{"op": "remove", "path": "members", "value": members}]});
    scene.send(&format!("PATCH /Groups/{}", group["id"].as_str().unwrap()), removal).await;
    assert!(!is_member());
    assert_eq!(scene.set_active(&staged, false).await, 200);
    assert_eq!(scene.user(&bob).await.status(), UserStatus::Suspended);
}

async fn an_account_that_was_used_is_never_removed_for_its_record(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(json!({"userName": NEW, "externalId": ANN})).await;
    account_of(&scene, vouched(ANN, NEW)).await.unwrap();
    scene.delete(&ann).await;
    assert_eq!(scene.post(&named(NEW)).await, 409);
    assert_eq!(scene.resolve(DifferentPerson).await, "OK");

    scene.invite(BOB).await;
    assert_eq!(scene.create(inactive()).await, ann);
    account_of(&scene, vouched("b", BOB)).await.unwrap();
    assert_eq!(scene.set_active(&ann, true).await, 409);
    assert_eq!(scene.resolve(SamePerson).await, "CONFLICT_NOT_RESOLVED");
}

async fn a_deactivation_after_a_refused_activation_reaches_the_invitee(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.invite(BOB).await;
    let staged = scene.create(inactive()).await;
    account_of(&scene, vouched("b", BOB)).await.unwrap();
    assert_eq!(scene.set_active(&staged, true).await, 409);
    assert_eq!(scene.patch(&staged, json!({"displayName": "Bob"})).await, 200);
    assert_eq!(scene.user(&bob).await.status(), UserStatus::Active);
    assert_eq!(scene.set_active(&staged, false).await, 200);
    assert_eq!(scene.user(&bob).await.status(), UserStatus::Suspended);
    assert_eq!(scene.resolve(SamePerson).await, "OK");
    assert_eq!(scene.get(&format!("/Users/{staged}")).await.1["active"], false);
}
