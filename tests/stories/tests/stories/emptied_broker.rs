//! RabbitMQ loses its data while it holds a security email and the retry of a webhook.

use db::{Database, DatabaseUrl, outbox, sent_events};
use sea_orm::EntityTrait as _;
use serde_json::json;
use stories::{PASSWORD, Platform};
use testkit::{HttpSink, eventually, servers::Servers};

const OLD: &str = "ada@example.com";
const NEW: &str = "thief@example.com";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn a_lost_undo_link_and_a_lost_webhook_arrive_once() {
    let settings = [
        ("USHER_ENVIRONMENT", "development"),
        ("USHER_CALLBACK_PRIVATE_NETWORKS", "true"),
        ("FAULT_HASTE", "3"),
    ];
    let mut platform = Platform::on_real_servers_with(&settings).await;
    let url = DatabaseUrl::parse(&platform.database_url()).unwrap();
    let databases = [
        Database::connect(&url, "identity", 1).await.unwrap(),
        Database::connect(&url, "organisation", 1).await.unwrap(),
    ];
    let owner = platform.owner().await;
    let school = owner.create_organisation("School", None).await;
    let ada = platform.member(&owner, &school, OLD, "user").await;
    let cookie = ada.sign_in_at_the_page(OLD, PASSWORD).await;
    ada.post("/api/me/email", &json!({ "email": NEW, "password": PASSWORD })).await.expect(204);
    let confirmation = platform.link_mailed_to(NEW).await;
    platform.process("mailer").terminate();
    platform.process("mailer").exit().await;
    let confirmed = ada.submit_with_cookie(&confirmation, &[], &cookie).await;
    assert!(confirmed.status < 400, "{}", confirmed.page);

    let (sink, access_url) = HttpSink::start(&["503 Service Unavailable"]).await;
    let wiki = json!({ "display_name": "Wiki", "callback_hosts": [access_url.split('/').nth(2)] });
    let created = owner.post(&format!("/api/organisations/{school}/applications"), &wiki).await;
    let created = created.expect(201);
    let path = format!("/api/applications/{}", created["application"]["id"].as_str().unwrap());
    owner.patch(&path, &json!({ "access_url": access_url })).await.expect(200);
    let is_retrying = async || {
        let failed = owner.get(&format!("{path}/failed-callbacks")).await.expect(200);
        failed.to_string().contains("retrying")
    };
    eventually("the first attempt fails", async || is_retrying().await.then_some(())).await;
    for database in &databases {
        let is_empty =
            async || (outbox::backlog(database).await.unwrap().waiting == 0).then_some(());
        eventually("RabbitMQ has all events", is_empty).await;
    }

    Servers::of_this_run().empty_rabbitmq(&platform.bus).await;
    platform.process("mailer").start_again();

    for database in &databases {
        eventually("no event is left to repeat", async || {
            let left = sent_events::Entity::find().one(database.read()).await.unwrap();
            left.is_none().then_some(())
        })
        .await;
    }
    let texts = platform.texts_mailed_to(OLD).await;
    assert_eq!(texts.iter().filter(|it| it.contains("/undo-address/")).count(), 1);
    let ids = Vec::from_iter(sink.got().iter().map(|it| it.header("webhook-id")));
    assert_eq!(ids, [ids[0].as_str(); 2]);
    eventually("the webhook leaves the list", async || (!is_retrying().await).then_some(())).await;
}
