use std::time::Duration;

use testkit::{
    Reply, eventually,
    proxy::{Mode, Proxy},
};

use super::{FAULT_OFF, FULL_LEASES};
use crate::{load::Ledger, outcome::Outcome, scene::Scene};

/// Cuts a mailer off from the broker while it waits for the mail server. A second mailer receives the event
/// before the first has recorded anything.
///
/// The claim of the first mailer is still valid, so the second waits, and one mail goes out. Without the
/// lease of the claim both would send the mail.
pub async fn overtake_a_mailer(disabled_guard: &str) -> Outcome {
    let mut scene = Scene::start().await;
    let (proxy, url) = Proxy::before(&scene.platform.bus).await;
    scene.restart("notification", &[(FAULT_OFF, disabled_guard), FULL_LEASES]).await;
    scene.restart("mailer", &[("USHER_BUS_URL", &url)]).await;
    let sink = scene.platform.sink.as_ref().expect("a mail server");
    sink.reply(&[Reply::Hold]);
    let ledger = Ledger::default();
    scene.invite(&ledger).await;
    eventually("the first mailer sends", async || (sink.offered().len() == 1).then_some(())).await;

    let second = scene.platform.start_another("mailer", &[]).await;
    proxy.set(Mode::Close);
    let sink = scene.platform.sink.as_ref().expect("a mail server");
    eventually("the second mailer has the event", async || {
        let refused = second.stderr().contains("ClaimDelivery: Aborted");
        (refused || sink.offered().len() == 2).then_some(())
    })
    .await;
    sink.release();
    eventually("the first mail is taken", async || (sink.taken() > 0).then_some(())).await;
    // The second mailer also sends this later mail. If it wanted to send the first mail too, it would have
    // done so before.
    scene.invite(&ledger).await;
    // The second mailer may defer the event for as long as the claim lasts, which is a full minute here.
    scene.patience = Duration::from_secs(100);
    Outcome { permitted: 0, ..scene.drain("mailer overtaken", "2 in all", &ledger).await }
}
