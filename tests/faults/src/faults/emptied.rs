use std::time::Duration;

use api::organisation::v1::InvitationDeliveryState;
use db::{Database, DatabaseUrl};
use sea_orm::ConnectionTrait as _;
use testkit::{eventually, servers::Servers};
use tokio::time::Instant;

use super::{FAULT_OFF, unbound::QUEUE};
use crate::{
    lists,
    load::Ledger,
    outcome::Outcome,
    scene::{Layout, Scene},
};

/// Lets RabbitMQ lose its data while it holds the events of invitations. The report about one mail is lost, too, and
/// one further invitation has no stored event, like those of Usher 0.2.0.
///
/// The lost events are published again, and the lost report is made up for. The further invitation is shown as failed.
/// Without `waits`, the trial makes the invitations three minutes older instead of waiting for that.
pub async fn empty_broker(invitations: usize, waits: bool, disabled_guard: &str) -> Outcome {
    let mut scene = Scene::start_as(Layout::Services, &[(FAULT_OFF, disabled_guard)]).await;
    let url = DatabaseUrl::parse(&scene.platform.database_url()).expect("a URL");
    let database = Database::connect(&url, "organisation", 1).await.expect("the database");
    let update = async |change: &str| {
        let statement = format!("UPDATE invitations SET {change}");
        database.write().execute_unprepared(&statement).await.expect("a change");
    };
    let count = async |scene: &Scene, state| {
        lists::invitations(scene).await.iter().filter(|it| it.delivery_state() == state).count()
    };
    let ledger = Ledger::default();
    scene.until_bound(QUEUE).await;
    scene.invite(&ledger).await;
    let is_sent = async || (count(&scene, InvitationDeliveryState::Sent).await == 1).then_some(());
    eventually("the first mail is reported", is_sent).await;
    update("delivery_state = 'queued', delivery_changed_at = NULL, delivery_version = 0").await;

    scene.platform.process("mailer").kill();
    scene.inviter.invite(&Ledger::default(), "released.example").await;
    update("mail_event_id = NULL, mail_event_issue = 0 WHERE email LIKE '%@released.example'")
        .await;
    for _ in 1..invitations {
        scene.invite(&ledger).await;
    }
    let is_published = async || {
        (db::outbox::backlog(&database).await.expect("the outbox").waiting == 0).then_some(())
    };
    eventually("RabbitMQ has all events", is_published).await;
    Servers::of_this_run().empty_rabbitmq(&scene.platform.bus).await;
    let start = Instant::now();
    scene.platform.process("mailer").start_again();
    scene.platform.wait_until_ready().await;
    for queue in [QUEUE, "organisation.deliveries"] {
        scene.until_bound(queue).await;
    }
    if waits {
        scene.patience += Duration::from_secs(180);
    } else {
        update("updated_at = updated_at - interval '3 minutes'").await;
    }
    scene.until_all_mailed(&ledger).await;
    let recovery = (scene.sink().taken() == invitations).then(|| start.elapsed());
    if recovery.is_some() {
        let is_listed =
            async || (count(&scene, InvitationDeliveryState::Failed).await == 1).then_some(());
        eventually("the invitation without a stored event is listed", is_listed).await;
    }
    scene.patience = Duration::ZERO;
    let outcome =
        scene.drain("RabbitMQ loses its data", &format!("{invitations} in all"), &ledger).await;
    assert!(scene.sink().recipients().iter().all(|it| !it.ends_with("@released.example")));
    Outcome { recovery, ..outcome }
}
