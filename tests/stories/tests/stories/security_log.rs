//! A SIEM gets the sign-ins, the failures and the changes, in both forms of installation.

use serde_json::{Value, json};
use stories::{PASSWORD, Platform};
use testkit::eventually;

use crate::openid::scene::{ADA, Scene};

/// The security log must not follow these.
const SETTINGS: [(&str, &str); 2] =
    [("USHER_SECURITY_LOG", "stdout"), ("USHER_LOG_FILTER", "error")];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_process_writes_the_security_log() {
    check(Platform::up(&SETTINGS).await, &["usher"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn separate_services_write_the_security_log() {
    check(Platform::on_real_servers_with(&SETTINGS).await, &["identity", "organisation"]).await;
}

async fn check(platform: Platform, writers: &[&str]) {
    let mut scene = Scene::on(platform).await;
    let wiki = scene.register_for_ada(json!({})).await;
    scene.sign_in(&wiki, "scope=openid").await;
    let visitor = scene.platform.anonymous();
    visitor.try_sign_in("nobody@example.com", PASSWORD).await;
    for _ in 0..12 {
        visitor.try_sign_in(ADA, "not the password of Ada").await;
    }
    let member = format!("/api/organisations/{}/members/{}", scene.school, scene.ada);
    scene.owner.patch(&member, &json!({ "roles": ["admin"] })).await.expect(200);

    let platform = std::cell::RefCell::new(&mut scene.platform);
    let log = eventually("the change is sealed", async || {
        let log = String::from_iter(
            writers.iter().map(|name| platform.borrow_mut().process(name).stdout()),
        );
        log.contains("members.update").then_some(log)
    })
    .await;
    let lines = log.lines();
    let lines =
        Vec::from_iter(lines.map(|line| serde_json::from_str::<Value>(line).expect("JSON")));
    let find =
        |name: &str, value: &str| lines.iter().find(|line| line[name] == value).expect(value);
    for outcome in ["wrong_password", "locked_out"] {
        let line = find("usher.outcome", outcome);
        assert_eq!([&line["user.id"], &line["client.address"]], [&scene.ada, "127.0.0.1"]);
        assert_eq!(line["usher.methods"], json!(["password"]));
    }
    assert_eq!(find("usher.outcome", "unknown_account").get("user.id"), None);
    let to_wiki = find("usher.application.id", &wiki.id);
    assert_eq!([&to_wiki["usher.outcome"], &to_wiki["client.address"]], ["succeeded", "127.0.0.1"]);
    let change = find("usher.action", "members.update");
    assert_eq!(change["usher.target.id"], scene.ada);
    assert!(change["usher.audit.details"].to_string().contains("roles=admin"), "{change}");
    let all = Value::from(lines).to_string();
    assert!(!all.contains('@') && !all.contains(PASSWORD) && !all.contains("of Ada"), "{all}");
}
