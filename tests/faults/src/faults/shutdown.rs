use std::{future::pending, time::Duration};

use testkit::{Reply, eventually};
use tokio::time::{Instant, timeout};

use super::FAULT_OFF;
use crate::{
    load::Ledger,
    outcome::Outcome,
    scene::{Layout, Scene},
};

const MAILS: usize = 5;

/// Sends SIGTERM to the mailer while the mail server takes `delay` for its answers to five mails.
///
/// The mailer waits for the answers and records them. Otherwise the next mailer would send all five again.
pub async fn stop_mailer(layout: Layout, delay: Duration, disabled_guard: &str) -> Outcome {
    let mut scene = Scene::start_as(layout, &[(FAULT_OFF, disabled_guard)]).await;
    let name = if layout == Layout::Services { "mailer" } else { "usher" };
    scene.sink().reply(&[Reply::Hold; MAILS]);
    let ledger = Ledger::default();
    for _ in 0..MAILS {
        scene.invite(&ledger).await;
    }
    let is_held = async || (scene.sink().offered().len() == MAILS).then_some(());
    eventually("the mail server has all mails", is_held).await;

    scene.platform.process(name).terminate();
    let start = Instant::now();
    // This is the duration of the fault, not a wait for an event.
    let _ = timeout(delay, pending::<()>()).await;
    scene.sink().accept_all();
    let process = scene.platform.process(name);
    assert!(process.exit().await.success(), "{}", process.stderr());
    process.start_again();
    scene.platform.wait_until_ready().await;
    let recovery = Some(start.elapsed());
    let fault = format!("SIGTERM while the mail server takes {} s", delay.as_secs());
    Outcome { recovery, ..scene.drain(&fault, &format!("{MAILS} in all"), &ledger).await }
}
