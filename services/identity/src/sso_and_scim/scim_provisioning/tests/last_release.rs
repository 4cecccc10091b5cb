//! 0.5.0 changes the tables, during an upgrade or after a rollback.

use api::identity::v1::ConflictDecision::NewIdentifiers;
use sea_orm::{EntityTrait as _, IntoActiveModel as _, sea_query::Expr};
use serde_json::json;
use testkit::TestInfra;

use super::{
    BOB, Scene,
    conflicts::{NEW, user},
    identifiers::okta,
    sign_in::{account_of, vouched},
    subjects::{ALAN, ANN},
};
use crate::{
    entity::{
        scim_user::{self, exact_hash},
        user::Column,
    },
    testing::STAFF,
};

testkit::on_both_databases!(
    the_decision_of_the_last_release_replaces_the_external_id,
    #[long_on_postgres]
    a_deactivation_by_the_last_release_does_not_rebind,
    new_links_and_records_of_the_last_release_are_not_replaceable,
);

async fn the_decision_of_the_last_release_replaces_the_external_id(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, ANN)).await;
    assert_eq!(scene.patch(&ann, user(BOB, ALAN)).await, 409);
    // 0.5.0 clears the identifier with the decision, and deletes the decision with the provider's next request.
    scene.execute("UPDATE directory_conflicts SET is_same_person = true, claimant_id = ''").await;
    scene.execute("DELETE FROM directory_conflicts").await;
    assert_eq!(scene.patch(&ann, user(BOB, ALAN)).await, 200);
    assert_eq!(scene.patch(&ann, user(BOB, ANN)).await, 409);
}

async fn a_deactivation_by_the_last_release_does_not_rebind(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ann = scene.create(user(BOB, ANN)).await;
    assert_eq!(scene.patch(&ann, json!({"externalId": ALAN, "active": false})).await, 200);
    scene.store(&ann, Column::LeaverExternalIdHash, Expr::value(exact_hash(ALAN))).await;
    assert_eq!(scene.set_active(&ann, true).await, 409);
    assert_eq!(scene.post(&user(BOB, ALAN)).await, 409);
    assert_eq!(scene.patch(&ann, json!({"externalId": ANN, "active": true})).await, 200);
}

async fn new_links_and_records_of_the_last_release_are_not_replaceable(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.employ(STAFF.0, &okta(1), &okta(1)).await;
    let linked = scene.employ(NEW, "byron", "before").await;
    let bob = scene.create(user(BOB, &okta(2))).await;
    assert_eq!(scene.patch(&ada, user(STAFF.0, &okta(11))).await, 409);
    assert_eq!(scene.resolve(NewIdentifiers).await, "OK");

    // Neither statement has the directory's new generation.
    scene.store(&linked, Column::DirectorySubject, Expr::value("after")).await;
    let database = scene.fixture.database.write();
    let key = (bob.parse().unwrap(), scene.directory.id.parse().unwrap());
    let row = scim_user::Entity::find_by_id(key).one(database).await.unwrap().unwrap();
    scim_user::Entity::delete_by_id(key).exec(database).await.unwrap();
    let insert = scim_user::Entity::insert(row.into_active_model());
    insert.exec_without_returning(database).await.unwrap();
    for email in [NEW, BOB] {
        assert_eq!(account_of(&scene, vouched(ALAN, email)).await, None, "{email}");
    }
}
