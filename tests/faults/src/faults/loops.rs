use api::notification::v1::{
    ReplayDeadLetterRequest, dead_letter_service_client::DeadLetterServiceClient,
};
use testkit::{eventually, settled, with_token};

use super::kills::IN_FLIGHT;
use crate::{lists::dead_letters, load::Ledger, outcome::Outcome, scene::Scene};

/// The result of a mailer that crashed many times in a row.
#[derive(Debug)]
pub struct CrashLoopOutcome {
    /// The number of dead letters when the mailer ran again.
    pub dead_letters: usize,
    /// The outcome after the dead letters were replayed.
    pub outcome: Outcome,
}

/// Crashes the mailer at the first mail of each start, more often than the broker delivers a message, while
/// other mails wait.
///
/// Every invitation is mailed when the mailer runs again, or becomes a dead letter and is mailed when that is
/// replayed. Use more invitations than the mailer sends at once (8, the setting `mails_at_once`): a message
/// in progress becomes a dead letter after 21 crashes, but one that only waits for its turn must not.
pub async fn crash_in_a_loop(invitations: usize, crashes: usize) -> CrashLoopOutcome {
    let mut scene = Scene::start().await;
    scene.platform.process("mailer").kill();
    let ledger = Ledger::default();
    for _ in 0..invitations {
        scene.invite(&ledger).await;
    }
    for _ in 0..crashes {
        scene.restart_without_waiting("mailer", &[("FAULT_ABORT", "before-claim")]);
        scene.until_crashed("mailer").await;
    }
    scene.platform.process("mailer").start_again();
    scene.platform.wait_until_ready().await;
    let sink = scene.sink();
    // The backlog takes as long as the machine needs, so only a standstill ends this wait.
    settled(scene.patience, || sink.taken(), || sink.taken() + IN_FLIGHT >= invitations).await;
    eventually("each event is mailed or a dead letter", async || {
        (sink.taken() + dead_letters(&scene).await.len() >= invitations).then_some(())
    })
    .await;
    let dead_letters = replay(&scene).await;
    let load = format!("{invitations} in all");
    let outcome = scene.drain("mailer in a crash loop", &load, &ledger).await;
    CrashLoopOutcome { dead_letters, outcome: Outcome { times: crashes, ..outcome } }
}

/// Replays all dead letters. Returns their number.
async fn replay(scene: &Scene) -> usize {
    let (owner, dead_letters) = (scene.platform.owner().await, dead_letters(scene).await);
    let mut client = DeadLetterServiceClient::new(scene.platform.notification());
    for dead in &dead_letters {
        let request = ReplayDeadLetterRequest { id: dead.id.clone() };
        let replayed = client.replay_dead_letter(with_token(owner.token(), request)).await;
        replayed.expect("the dead letter is replayed");
    }
    dead_letters.len()
}
