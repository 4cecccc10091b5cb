use api::organisation::v1::{AccessChanged, CreateApplicationRequest};
use prost::Message as _;
use sea_orm::EntityTrait as _;
use service::{HandlerError, RootSlots};
use testkit::TestInfra;

use super::Scene;
use crate::{
    applications::tests::{grant, new},
    entity::organisation::PLATFORM,
    outbound::webhooks::{
        access::about_person,
        access_callback::{QUEUE, handle},
    },
};

async fn platform_application(scene: &Scene) -> String {
    let request = CreateApplicationRequest {
        callback_hosts: scene.application.callback_hosts.clone(),
        access_url: scene.application.access_url.clone(),
        ..new(&PLATFORM.to_string())
    };
    let created =
        scene.fixture.platform_owner().await.applications().create_application(request).await;
    created.unwrap().into_inner().application.unwrap().id
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_platform_application_uses_the_slots_of_the_customers_root() {
    let scene = Scene::set(TestInfra::sqlite().await).await;
    let fixture = &scene.fixture;
    let (_, other) = fixture.root("Southfield Trust").await;
    let id = platform_application(&scene).await;
    let slots = RootSlots::new(QUEUE);
    let busy = scene.application.organisation_id.parse().unwrap();
    let _taken = Vec::from_iter(std::iter::from_fn(|| slots.take(busy).ok()));
    let send = async |organisation: &str| {
        let event = AccessChanged {
            application_id: id.clone(),
            organisation_id: organisation.to_owned(),
            ..Default::default()
        };
        let message = fixture.identity_event(api::events::APPLICATION_CALLBACK, PLATFORM, &event);
        handle(&fixture.service, &slots, message).await
    };

    assert!(matches!(send(&scene.trust).await, Err(HandlerError::Defer(..))));
    send(&other).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_webhook_about_an_account_names_a_customer() {
    let scene = Scene::set(TestInfra::sqlite().await).await;
    let fixture = &scene.fixture;
    let id = platform_application(&scene).await;
    let ada = fixture.member("platform-user@example.com", &scene.trust, &["user"]).await;
    let request = grant(&id, &scene.trust, &ada, &[]);
    fixture.platform_owner().await.applications().grant_application_access(request).await.unwrap();
    fixture.wait_for_relay().await;

    let change = fixture.service.begin_as_usher(kernel::AuditAction::UsersUpdate).await.unwrap();
    about_person(&change, ada.id).await.unwrap();
    let mut events = db::outbox::Entity::find().all(change.connection()).await.unwrap();
    events.retain(|it| it.routing_key == api::events::APPLICATION_CALLBACK);
    assert_eq!(events.len(), 1);
    let event = AccessChanged::decode(events[0].payload.as_slice()).unwrap();
    assert_eq!(event.organisation_id, scene.trust);
}
