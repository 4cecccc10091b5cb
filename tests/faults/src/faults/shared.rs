use std::{
    collections::BTreeSet,
    future::pending,
    sync::{Arc, Mutex},
    time::Duration,
};

use futures::{StreamExt as _, stream};
use lapin::{
    Channel,
    options::{BasicConsumeOptions, QueueBindOptions, QueueDeclareOptions},
    types::{FieldTable, ShortString},
};
use testkit::proxy::{Mode, Proxy};
use tokio::time::timeout;

use super::{
    FAULT_OFF, FULL_LEASES,
    unbound::{EXCHANGE, KEY, QUEUE, channel_to},
};
use crate::{load::Ledger, outcome::Outcome, scene::Scene};

/// The number of concurrent calls that invite people.
const AT_ONCE: usize = 16;
/// How long the broker takes for the last event. A relay looks into the outbox about once a second.
const SLOW_BROKER: Duration = Duration::from_secs(3);

/// Runs two organisation services that publish the events of one outbox.
///
/// Each event is published once, because a service claims it first. Without the lease of the claim both
/// services would publish each event, again and again. The outcome counts events at the exchange, not mails.
pub async fn share_an_outbox(invitations: usize, disabled_guard: &str) -> Outcome {
    let mut scene = Scene::start().await;
    let (proxy, url) = Proxy::before(&scene.platform.bus).await;
    let variables = [("USHER_BUS_URL", url.as_str()), (FAULT_OFF, disabled_guard), FULL_LEASES];
    scene.restart("organisation", &variables).await;
    let _second = scene.platform.start_another("organisation", &variables).await;
    scene.until_bound(QUEUE).await;
    let channel = channel_to(&scene.platform.bus).await;
    let events = collect_event_ids(&channel).await;
    let ledger = Ledger::default();
    let inviting = stream::iter(1..invitations);
    inviting.for_each_concurrent(AT_ONCE, |_| scene.invite(&ledger)).await;
    scene.until_mailed(invitations - 1).await;
    // The last event is still on its way when both relays look into the outbox again.
    proxy.set(Mode::Cut);
    scene.invite(&ledger).await;
    let _ = timeout(SLOW_BROKER, pending::<()>()).await;
    proxy.set(Mode::Pass);
    let load = format!("{invitations} in all");
    let outcome = scene.drain("outbox shared by two relays", &load, &ledger).await;

    let events = events.lock().expect("the events").clone();
    let published = events.iter().collect::<BTreeSet<_>>().len();
    Outcome {
        times: 1,
        lost: outcome.acknowledged.saturating_sub(published),
        duplicates: events.len() - published,
        ..outcome
    }
}

/// Collects the identifiers of all further events about new invitations, from a queue of its own.
async fn collect_event_ids(channel: &Channel) -> Arc<Mutex<Vec<ShortString>>> {
    let none = FieldTable::default();
    let options = QueueDeclareOptions { exclusive: true, ..Default::default() };
    let queue = channel.queue_declare("".into(), options, none.clone()).await.expect("a queue");
    let (name, options) = (queue.name().clone(), QueueBindOptions::default());
    let bound =
        channel.queue_bind(name.clone(), EXCHANGE.into(), KEY.into(), options, none.clone());
    bound.await.expect("it is bound");
    let options = BasicConsumeOptions { no_ack: true, ..Default::default() };
    let mut coming = channel.basic_consume(name, "".into(), options, none).await.expect("it comes");
    let events = Arc::<Mutex<Vec<_>>>::default();
    let kept = events.clone();
    tokio::spawn(async move {
        while let Some(Ok(event)) = coming.next().await {
            let id = event.properties.message_id().clone().expect("an event's identifier");
            kept.lock().expect("the events").push(id);
        }
    });
    events
}
