use std::time::Duration;

use futures::future::join_all;
use testkit::{proxy::Proxy, servers};
use tokio::time::Instant;

use super::{FAULT_OFF, migrate};
use crate::{
    outcome::Outcome,
    scene::{Layout, Scene},
};

/// Lets all open connections to PostgreSQL go silent after a burst has filled the pools. New connections work.
///
/// The first unanswered statement retires the old connections, and calls succeed again. Without a time limit on the
/// client, they would keep their slots.
pub async fn silence_primary(layout: Layout, per_second: u32, disabled_guard: &str) -> Outcome {
    let database = servers::postgres().await;
    migrate(&database.url()).await;
    let (proxy, url) = Proxy::before(&database.url()).await;
    let pool = testkit::size("4", "16");
    let settings =
        [("USHER_DATABASE_URL", &*url), ("USHER_DATABASE_POOL", pool), (FAULT_OFF, disabled_guard)];
    let scene = Scene::start_as(layout, &settings).await;
    let owner = scene.platform.owner().await;
    let members = format!("/api/organisations/{}/members", scene.organisation);
    join_all((0..testkit::size(16, 64)).map(|_| owner.get(&members))).await;
    let load = scene.load(per_second);
    scene.until_mailed(1).await;

    proxy.silence_open_connections();
    let fault = "PostgreSQL goes silent";
    let Some(recovery) = load.recovery(Instant::now(), 3, Duration::from_secs(60)).await else {
        load.abort();
        return Outcome { fault: fault.to_owned(), is_unfinished: true, ..Outcome::default() };
    };
    let ledger = load.finish().await;
    let outcome = scene.drain(fault, &format!("{per_second}/s"), &ledger).await;
    Outcome { recovery: Some(recovery), ..outcome }
}
