//! The services pull each other's events, although none of them reaches the bus.

use sea_orm::ConnectionTrait as _;
use serde_json::json;
use testkit::{HttpSink, eventually};

use crate::openid::scene::Scene;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn lost_events_of_all_three_services_have_their_effects() {
    let scene = Scene::set().await;
    let owner = &scene.owner;
    let (logouts, url) = HttpSink::start(&[]).await;
    let wiki = scene.register_for_ada(json!({ "backchannel_logout_url": url })).await;
    scene.sign_in(&wiki, "scope=openid").await;
    let folder = db::DatabaseUrl::Sqlite(scene.platform.folder());
    for service in ["identity", "organisation", "notification"] {
        let database = db::Database::connect(&folder, service, 1).await.unwrap();
        let lose = "CREATE TRIGGER lose BEFORE INSERT ON outbox WHEN new.id IN (SELECT id FROM event_log) \
                    BEGIN SELECT RAISE(IGNORE); END";
        database.write().execute_unprepared(lose).await.unwrap();
    }

    scene.withdraw(&wiki, &scene.trust).await;
    owner.post("/api/service-accounts", &json!({ "name": "robot" })).await.expect(201);
    let sender = format!("/api/organisations/{}/mail-sender", scene.trust);
    owner.put(&sender, &json!({ "display_name": "The trust" })).await.expect(200);

    eventually("the application signs Ada out", async || logouts.got().pop()).await;
    for action in ["service_accounts.create", "senders.update"] {
        eventually(action, async || {
            let records = owner.get(&format!("/api/audit-records?action={action}")).await;
            records.expect(200).to_string().contains(action).then_some(())
        })
        .await;
    }
}
