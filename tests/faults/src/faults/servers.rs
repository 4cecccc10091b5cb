use super::kills::wait_for_random_moment;
use crate::{
    outcome::Outcome,
    own_servers::{Kind, OwnServers},
    scene::Scene,
};

/// Kills the broker, the database or the cache and starts it again, `times` times.
///
/// No mail is lost or sent twice:
///
/// - Events that the broker has not confirmed are published again.
/// - If the broker delivers an event again, its mail is already claimed or sent.
/// - Every acknowledged invitation is in the database.
/// - The cache never has the only copy of anything.
pub async fn kill_server(kind: Kind, times: usize, per_second: u32) -> Outcome {
    let own = OwnServers::start(&[kind]).await;
    let mut scene = Scene::start_on(own.urls().clone()).await;
    let load = scene.load(per_second);
    scene.until_mailed(1).await;
    for _ in 0..times {
        wait_for_random_moment(&load, per_second).await;
        own.kill(kind).await;
        own.start_again(kind).await;
    }
    let ledger = load.finish().await;
    scene.platform.wait_until_ready().await;
    let load = format!("{per_second}/s");
    let outcome = scene.drain(&format!("kill -9 of {kind}"), &load, &ledger).await;
    Outcome { times, ..outcome }
}
