use std::time::Duration;

use serde_json::json;
use stories::{Process, free_address};
use testkit::eventually;
use tokio::time::Instant;
use xtask::servers::Patroni;

use super::migrate;
use crate::{
    outcome::Outcome,
    scene::{Layout, Scene},
};

/// The other settings that `usher doctor organisation` needs.
const SETTINGS: [&str; 7] = [
    "USHER_BUS_URL",
    "USHER_CACHE_URL",
    "USHER_SECRET_KEY",
    "USHER_SERVICE_SECRET",
    "USHER_IDENTITY_URL",
    "USHER_NOTIFICATION_URL",
    "USHER_MANAGEMENT_LISTEN",
];

/// Asks Patroni for a switchover to the synchronous standby, under load. `database_url` names both hosts.
///
/// Usher finds the new primary itself, and loses nothing. `usher doctor` tells the standby from the primary.
pub async fn switch_patroni_over(per_second: u32) -> Outcome {
    let [postgres, api, raft] = [(); 3].map(|()| [free_address(), free_address()]);
    let addresses = (postgres.clone(), api.clone(), raft);
    let starting = tokio::task::spawn_blocking(move || {
        Patroni::start(&addresses.0, &addresses.1, &addresses.2)
    });
    let _patroni = starting.await.expect("an outcome").expect("Patroni starts");
    let node_with = async |role: &str| {
        eventually(&format!("a node is {role}"), async || {
            for (node, api) in api.iter().enumerate() {
                let answer = testkit::http::get(format!("http://{api}/{role}")).await;
                if answer.is_ok_and(|it| it.status().is_success()) {
                    return Some(node);
                }
            }
            None
        })
        .await
    };
    let (standby, primary) = (node_with("synchronous").await, node_with("primary").await);
    let url_of = |hosts: &str| format!("postgres://postgres@{hosts}/postgres");
    let url = url_of(&format!("{},{}", postgres[standby], postgres[primary]));
    migrate(&url).await;
    let mut scene = Scene::start_as(Layout::Services, &[("USHER_DATABASE_URL", &url)]).await;
    for (url, expected) in [
        (url_of(&postgres[standby]), "the database is a read-only standby"),
        (url.clone(), "commits wait for a synchronous standby"),
    ] {
        let mut settings = vec![("USHER_DATABASE_URL", url)];
        for name in SETTINGS {
            settings
                .extend(scene.platform.process("organisation").variable(name).map(|it| (name, it)));
        }
        let settings: Vec<_> = settings.iter().map(|(name, value)| (*name, &**value)).collect();
        let screen = Process::run(&["doctor", "organisation"], &settings, "").await.stdout;
        let screen = String::from_utf8_lossy(&screen);
        assert!(screen.contains(expected), "{screen}");
    }
    let load = scene.load(per_second);
    load.continue_for(Duration::from_secs(5)).await;

    let start = Instant::now();
    let nodes =
        json!({ "leader": format!("node{primary}"), "candidate": format!("node{standby}") });
    let request = testkit::http::client().post(format!("http://{}/switchover", api[primary]));
    let answer = request.json(&nodes).timeout(Duration::from_secs(60)).send().await;
    answer.and_then(reqwest::Response::error_for_status).expect("a switchover");
    let recovery = load.recovery(start, 3, Duration::from_secs(90)).await;
    assert_eq!(node_with("primary").await, standby);
    let ledger = load.finish().await;
    let outcome = scene.drain("Patroni switchover", &format!("{per_second}/s"), &ledger).await;
    Outcome { recovery, ..outcome }
}
