use sea_orm::EntityTrait as _;
use serde_json::json;
use service::{Message, RootSlots};

use super::*;
use crate::{
    entity::former_subject,
    outbound::webhooks::{
        access_callback::{QUEUE, handle},
        failed_callback,
    },
};

testkit::on_both_databases!(a_webhook_has_the_former_subject_for_as_long_as_it_can_be_sent);

async fn a_webhook_has_the_former_subject_for_as_long_as_it_can_be_sent(test_infra: TestInfra) {
    let answers = ["200 OK", "200 OK", "503 Later", "503 Later"];
    let mut scene = Scene::answering(test_infra, &answers).await;
    scene.fixture.add_former_subject(&scene.ada, "auth0", "auth0|1").await;
    scene.owner = scene.fixture.platform_owner().await;
    let source = Application { subject_source: "auth0".to_owned(), ..Default::default() };
    scene.update("subject_source", source).await.unwrap();
    scene.is_told_to_compare().await;

    let application_id = &scene.application.id;
    let user_id = scene.ada.id.to_string();
    let request = WithdrawApplicationAccessRequest {
        application_id: application_id.clone(),
        organisation_id: scene.trust.clone(),
        user_id: user_id.clone(),
        ..Default::default()
    };
    scene.owner.applications().withdraw_application_access(request).await.unwrap();
    scene.failure(1, 1).await;
    let database = scene.fixture.service.database.write();
    former_subject::mark_erased(database, scene.ada.id, scene.fixture.now()).await.unwrap();
    assert_eq!(scene.fixture.former_subjects_after(36).await, ["auth0|1"], "it can be resent");

    let expected =
        json!({ "application_id": application_id, "user_id": user_id, "subject": "auth0|1" });
    let data = |got: HttpRequest| serde_json::from_str::<Value>(&got.body).unwrap()["data"].take();
    assert_eq!(data(scene.sink.got().remove(2)), expected);

    // An attempt after the removal of the application has it too.
    let failed = failed_callback::Entity::find().one(database).await.unwrap().unwrap();
    scene.remove().await;
    eventually("the final webhook", async || scene.sink.got().into_iter().nth(3)).await;
    let message = Message {
        id: scene.fixture.service.clock.new_id(),
        routing_key: failed.routing_key,
        source: "usher/organisation".to_owned(),
        subject: failed.application_id,
        time: failed.created_at,
        payload: failed.payload,
        traceparent: None,
        attempt: 2,
        must_arrive: true,
        queue: None,
        redelivered: false,
        has_priority: false,
    };
    handle(&scene.fixture.service, &RootSlots::new(QUEUE), message).await.unwrap();
    assert_eq!(data(scene.sink.got().remove(4)), expected);
}
