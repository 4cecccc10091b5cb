use api::identity::v1::{UpdateUserRequest, User};
use prost_types::FieldMask;
use sea_orm::sea_query::Expr;
use serde_json::{Value, json};
use testkit::{TestInfra, eventually};

use super::{BOB, Scene};
use crate::{
    Identity,
    entity::user::Column,
    sso_and_scim::scim_provisioning::fill_name_parts::fill_name_parts,
    testing::{STAFF, names},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    parts_follow_scim_and_not_sso,
    outdated_parts_are_cleared_and_refilled,
    sso_adds_parts_but_keeps_edited_ones,
);

fn bob() -> Value {
    json!({"userName": BOB, "name": {"givenName": "Bob de", "familyName": "Ray"}})
}

async fn sign_in(scene: &Scene, email: &str, given_name: &str, family_name: &str) -> User {
    let claims = json!({"sub": email.replace('@', " at "), "email": email, "email_verified": true,
        "given_name": given_name, "family_name": family_name});
    let user = scene.fixture.sign_in_at(&scene.issuer, claims).await.user.unwrap();
    scene.user(&user.id).await
}

async fn parts_follow_scim_and_not_sso(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = scene.create(bob()).await;
    assert_eq!(names(&scene.user(&id).await), ["Bob de Ray", "Bob de", "Ray"]);
    scene.patch(&id, json!({"name": {"givenName": "Bob", "familyName": "de Ray"}})).await;
    assert_eq!(scene.changes(&id).await[1..], ["Updated given_name family_name"]);
    assert_eq!(
        names(&sign_in(&scene, BOB, "Bob de", "Ray").await),
        ["Bob de Ray", "Bob", "de Ray"]
    );
    scene.send(&format!("PUT /Users/{id}"), json!({"userName": BOB, "displayName": "Rob"})).await;
    assert_eq!(names(&scene.user(&id).await), ["Rob", "", ""]);
}

async fn outdated_parts_are_cleared_and_refilled(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let identity =
        Identity::open(&scene.fixture.test_infra.infra, scene.fixture.database.clone()).unwrap();
    let id = scene.create(bob()).await;
    // Releases up to 0.4.0 write only this column.
    let rename = async |name: &str| {
        scene.store(&id, Column::DisplayName, Expr::value(name)).await;
        fill_name_parts(&identity).await.unwrap();
    };
    rename("Bob de Ray").await;
    rename("Bobby").await;
    assert_eq!(names(&scene.user(&id).await), ["Bobby", "", ""]);
    assert!(!fill_name_parts(&identity).await.unwrap(), "each account is read once");

    rename("Bob de Ray").await;
    // The service's own timer may have taken the row.
    eventually("the parts are back", async || {
        (scene.user(&id).await.given_name == "Bob de").then_some(())
    })
    .await;
    assert_eq!(scene.changes(&id).await[1..], ["Updated given_name family_name"]);
}

async fn sso_adds_parts_but_keeps_edited_ones(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let ada = scene.fixture.id_of(STAFF.0).await;
    scene.store(&ada, Column::DisplayName, Expr::value("Lady Ada King")).await;
    for family_name in ["King", "Byron"] {
        let ada = sign_in(&scene, STAFF.0, "Ada", family_name).await;
        assert_eq!(names(&ada), ["Lady Ada King", "Ada", "King"]);
    }
    scene.store(&ada, Column::DisplayName, Expr::value("Dr Ada Byron")).await;
    assert_eq!(names(&sign_in(&scene, STAFF.0, "Ada", "King").await), ["Dr Ada Byron", "", ""]);
    let ada = sign_in(&scene, STAFF.0, "Ada", "Byron").await;
    assert_eq!(names(&ada), ["Dr Ada Byron", "Ada", "Byron"]);

    let id = scene.invite(BOB).await;
    assert_eq!(names(&sign_in(&scene, BOB, "Bob", "Fox").await), ["Bob Fox", "Bob", "Fox"]);
    assert_eq!(
        names(&sign_in(&scene, BOB, "Bob de", "Ray").await),
        ["Bob de Ray", "Bob de", "Ray"]
    );
    for (given_name, family_name) in [("Bob", "de Ray"), ("", "")] {
        let request = UpdateUserRequest {
            user: Some(User {
                id: id.clone(),
                given_name: given_name.into(),
                family_name: family_name.into(),
                ..Default::default()
            }),
            update_mask: Some(FieldMask { paths: vec!["given_name".into(), "family_name".into()] }),
            ..Default::default()
        };
        scene.fixture.manager().users().update_user(request).await.unwrap();
        assert_eq!(
            names(&sign_in(&scene, BOB, "Bob de", "Ray").await),
            ["Bob de Ray", given_name, family_name]
        );
    }
}
