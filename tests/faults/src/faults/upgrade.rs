use std::{path::Path, time::Duration};

use stories::binary;

use crate::{faults::SERVICES, outcome::Outcome, scene::Scene};

/// Replaces the last release by this version and rolls back, while people are invited for this time.
///
/// First `usher migrate` of this version runs. Then a new process of each service starts beside the old one.
/// They share the database, the outbox and the queues. Later, each old process restarts once, as a pod may do
/// at any moment, and is then replaced by a new one. At last the old processes return, one by one.
///
/// No mail is lost or sent twice. Calls fail only while the process that serves them is away.
pub async fn upgrade(released: &Path, time: Duration, per_second: u32) -> Outcome {
    let mut scene = Scene::start_program(released).await;
    let load = scene.load(per_second);
    scene.until_mailed(1).await;
    scene.platform.migrate().await;
    let step = time / (4 * SERVICES.len() as u32);
    let mut beside = Vec::new();
    for service in SERVICES {
        beside.push(scene.platform.start_another(service, &[]).await);
        load.continue_for(step).await;
    }
    for service in SERVICES {
        scene.platform.replace(service, released).await;
        load.continue_for(step).await;
        scene.platform.replace(service, &binary()).await;
        load.continue_for(step).await;
    }
    for (service, mut process) in SERVICES.into_iter().zip(beside) {
        process.terminate();
        assert!(process.exit().await.success(), "{service}: {}", process.stderr());
        scene.platform.replace(service, released).await;
        load.continue_for(step).await;
    }
    let ledger = load.finish().await;
    scene.drain("upgrade", &format!("{per_second}/s"), &ledger).await
}
