use std::time::Duration;

use testkit::{
    eventually,
    proxy::{Mode, Proxy},
};

use super::FAULT_OFF;
use crate::{load::Ledger, outcome::Outcome, scene::Scene};

/// Loses the events that the organisation service publishes on their way to the broker, and then closes the
/// connection.
///
/// Unconfirmed events are published again, so no mail is lost. Without publisher confirms the mails would be
/// lost.
pub async fn swallow_events(invitations: usize, disabled_guard: &str) -> Outcome {
    let mut scene = Scene::start().await;
    let (proxy, url) = Proxy::before(&scene.platform.bus).await;
    scene.restart("organisation", &[("USHER_BUS_URL", &url), (FAULT_OFF, disabled_guard)]).await;
    let ledger = Ledger::default();
    // The connection works, so this invitation is mailed.
    scene.invite(&ledger).await;
    scene.until_mailed(1).await;

    proxy.set(Mode::Swallow);
    for _ in 0..invitations {
        scene.invite(&ledger).await;
    }
    eventually("something was swallowed", async || (proxy.swallowed() > 0).then_some(())).await;
    proxy.reset().await;
    scene.patience = Duration::from_secs(20);
    scene.drain("publishes swallowed", &format!("{invitations} in all"), &ledger).await
}
