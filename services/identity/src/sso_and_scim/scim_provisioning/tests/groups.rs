use api::identity::v1::UserStatus;
use kernel::Uuid;
use serde_json::{Value, json};
use testkit::TestInfra;
use tonic::Code;

use super::{BOB, Scene, named};

testkit::on_both_databases!(
    #[long_on_postgres]
    only_users_of_the_directory_join_its_groups,
    #[long_on_postgres]
    errors_of_the_organisation_service_become_scim_errors,
);

fn group_of(ids: &[&String]) -> Value {
    let members = Vec::from_iter(ids.iter().map(|id| json!({"value": id})));
    json!({"displayName": "Staff", "members": members})
}

async fn only_users_of_the_directory_join_its_groups(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.set_domains(&["staff.example", "old.example"]).await;
    let bob = scene.create(named(BOB)).await;
    let stays = scene.create(named("stays@old.example")).await;
    let late = scene.create(named("late@old.example")).await;
    let other = scene.other_directory("other.example").await;
    let foreign = scene.send_with(&other, "POST /Users", named("eve@other.example")).await.1;
    let foreign = foreign["id"].as_str().unwrap().to_owned();
    let invited = scene.invite("invited@staff.example").await;
    // They sort first, so the real member is not in the first query.
    let unknown = Vec::from_iter((1..=600).map(|it| Uuid::from_u128(it).to_string()));
    let ids = Vec::from_iter(unknown.iter().chain([&stays, &foreign, &invited]));
    let mut body = group_of(&ids);
    body["padding"] = "x".repeat(scene.fixture.test_infra.infra.settings.message_bytes).into();
    let (status, group) = scene.send("POST /Groups", body).await;
    assert_eq!((status, &group["members"][0]["value"]), (201, &json!(stays)));
    assert_eq!(scene.members(), [stays.as_str()]);
    assert!(scene.detail().await.contains("skipped"));
    let path = format!("/Groups/{}", group["id"].as_str().unwrap());
    assert_eq!(scene.send_with(&other, &format!("GET {path}"), Value::Null).await.0, 404);

    scene.set_domains(&["staff.example"]).await;
    let (status, group) = scene.send(&format!("PUT {path}"), group_of(&[&stays, &late])).await;
    assert_eq!((status, &group["members"][0]["value"]), (200, &json!(stays)));
    assert_eq!(scene.members(), [stays.as_str()]);

    let patch = json!({"Operations": [
        {"op": "Add", "path": "members", "value": [{"value": bob}, {"value": late}]},
        {"op": "Remove", "path": "members", "value": [{"value": stays}]},
    ]});
    assert_eq!(scene.send(&format!("PATCH {path}"), patch).await.0, 204);
    assert_eq!(scene.members(), [bob.as_str()]);

    let renamed = json!({"displayName": "Taken", "members": []});
    assert_eq!(scene.send(&format!("PUT {path}"), renamed).await.0, 200);
    assert!(scene.detail().await.contains("keeps its displayName"));
}

async fn errors_of_the_organisation_service_become_scim_errors(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let bob = scene.create(named(BOB)).await;
    let staff = scene.send("POST /Groups", group_of(&[&bob])).await.1;
    scene.send("POST /Groups", json!({"displayName": "Cooks"})).await;
    assert_eq!(scene.send("POST /Groups", group_of(&[])).await.0, 409);
    assert_eq!(staff["id"], scene.conflict().await);
    for (code, reason, status) in [
        (Code::NotFound, "GROUP_NOT_FOUND", 404),
        (Code::AlreadyExists, "GROUP_NAME_TAKEN", 409),
        (Code::FailedPrecondition, "GROUP_LIMIT_REACHED", 400),
        (Code::InvalidArgument, "INVALID", 400),
        (Code::NotFound, "DIRECTORY_NOT_FOUND", 503),
        (Code::Unimplemented, "", 503),
    ] {
        let failure = service::refusal("organisation.usher", code, reason, "no", &[], None);
        scene.fixture.organisations().group_failure = Some(failure);
        assert_eq!(scene.send("POST /Groups", group_of(&[])).await.0, status, "{reason}");
    }

    assert_eq!(scene.delete(&bob).await, 503);
    assert_eq!(scene.user(&bob).await.status(), UserStatus::Suspended, "that did not wait");
    scene.fixture.organisations().group_failure = None;
    assert_eq!(scene.delete(&bob).await, 204);
    assert!(scene.members().is_empty());
}
