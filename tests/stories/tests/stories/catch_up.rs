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

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_suspension_that_the_identity_service_has_lost_is_repeated() {
    let scene = Scene::set().await;
    let owner = &scene.owner;
    let ada = format!("/api/users/{}", scene.ada);
    let set_status = async |status: &str, action: &str| {
        owner.patch(&ada, &json!({ "status": status })).await.expect(200);
        eventually(action, async || {
            let records = owner.get(&format!("/api/audit-records?action={action}")).await;
            records.expect(200).to_string().contains(action).then_some(())
        })
        .await;
    };
    let status = async || owner.get(&ada).await.expect(200)["status"].clone();
    set_status("suspended", "users.suspend").await;
    let folder = db::DatabaseUrl::Sqlite(scene.platform.folder());
    let identity = db::Database::connect(&folder, "identity", 1).await.unwrap();
    let fail_over =
        "UPDATE users SET status = 'active', suspension_causes = 0, suspended_at = NULL";
    identity.write().execute_unprepared(fail_over).await.unwrap();

    // The account is now newer than its copy.
    owner.patch(&ada, &json!({ "display_name": "Ada King" })).await.expect(200);
    eventually("Ada is suspended again", async || (status().await == "suspended").then_some(()))
        .await;
    set_status("active", "users.resume").await;
    assert_eq!(status().await, "active");
}
