//! Accounts whose mailbox may be somebody else's.

use api::identity::v1::GetUserRequest;
use serde_json::json;
use testkit::TestInfra;

use super::{
    BOB, Scene,
    conflicts::user,
    sign_in::{account_of, vouched},
};
use crate::testing::STAFF;

testkit::on_both_databases!(
    #[long_on_postgres]
    a_given_up_address_is_in_doubt,
    #[long_on_postgres]
    an_address_is_in_doubt_while_its_conflict_is_open,
);

pub(super) async fn is_in_doubt(scene: &Scene, id: &str) -> bool {
    let request = GetUserRequest { id: id.to_owned(), show_email_doubt: true };
    let answer = scene.fixture.account("users.read").users().get_user(request).await;
    answer.unwrap().into_inner().is_email_in_doubt.unwrap()
}

async fn a_given_up_address_is_in_doubt(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(STAFF.0, "ann")).await;
    assert!(!is_in_doubt(&scene, &ann).await);
    assert_eq!(scene.patch(&ann, json!({"userName": BOB})).await, 200);
    assert!(is_in_doubt(&scene, &ann).await);
}

async fn an_address_is_in_doubt_while_its_conflict_is_open(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = account_of(&scene, vouched("ann", STAFF.0)).await.unwrap();
    assert_eq!(account_of(&scene, vouched("alan", STAFF.0)).await, None);
    assert!(is_in_doubt(&scene, &ann).await);
    account_of(&scene, vouched("ann", BOB)).await.unwrap();
    assert!(!is_in_doubt(&scene, &ann).await);
}
