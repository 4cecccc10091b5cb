use std::{ops::Range, time::Duration};

use lapin::{
    Channel,
    message::Delivery,
    options::{BasicGetOptions, BasicPublishOptions, QueueBindOptions, QueueDeclareOptions},
    types::FieldTable,
};
use rand::{RngExt as _, SeedableRng as _, rngs::StdRng, seq::SliceRandom as _};
use stories::Provisioning;
use tokio::time::{Instant, interval};

use super::{
    start_scene,
    tenant::{Step, Tenant},
    until_published,
};
use crate::faults::unbound::{EXCHANGE, channel_to};

/// The events that are disturbed, each with its consumer's queue.
const ROUTES: [(&str, &str); 2] = [
    (api::events::USER_CHANGED, "organisation.users"),
    (api::events::SERVICE_ACCOUNT_CHANGED, "organisation.history"),
];
const TAP: &str = "test.tap";
const PEOPLE: usize = 4;

/// Makes the same random changes in two tenants, and drops, delays and doubles events of the second.
///
/// Both end with the same rights, copies and audit records.
pub async fn disturb_events(seeds: Range<u64>, steps: usize) {
    let scene = start_scene().await;
    let staff = Provisioning::at(&scene.platform).await;
    let channel = channel_to(&scene.platform.bus).await;
    let options = QueueDeclareOptions { exclusive: true, ..Default::default() };
    channel.queue_declare(TAP.into(), options, FieldTable::default()).await.expect("a queue");
    for seed in seeds {
        let tenant = async |name: &str| {
            Tenant::new(&scene.platform, &staff, &format!("{name}{seed}"), PEOPLE).await
        };
        let mut calm = tenant("calm").await;
        let mut rough = tenant("rough").await;
        change(&mut calm, seed, steps, None).await;
        assert!(scene.becomes_idle().await, "the events without faults are handled");

        let mut tap = Tap::new(&channel, seed).await;
        change(&mut rough, seed, steps, Some(&mut tap)).await;
        until_published(&scene).await;
        tap.forward().await;
        expect_equal(&calm, &rough, seed).await;
        // The last late events arrive after the consumer has caught up.
        tap.close().await;
        assert!(scene.becomes_idle().await, "the late events are handled");
        assert_eq!(state(&calm).await, state(&rough).await, "seed {seed}");
    }
}

async fn change(tenant: &mut Tenant<'_>, seed: u64, steps: usize, mut tap: Option<&mut Tap<'_>>) {
    let mut random = StdRng::seed_from_u64(seed);
    for _ in 0..steps {
        let step = match random.random_range(0..24) {
            0..3 => Step::Suspend,
            3..8 => Step::Resume,
            8..11 => Step::Deactivate,
            11..16 => Step::Reactivate,
            16..19 => Step::Rename,
            19 => Step::LeaveGroup,
            20 => Step::JoinGroup,
            21 => Step::Erase,
            _ => {
                tenant.join().await;
                continue;
            }
        };
        tenant.apply(step, random.random_range(0..tenant.people.len())).await;
        if let Some(tap) = &mut tap {
            tap.forward().await;
        }
    }
    tenant.delete_robot().await;
}

async fn state(tenant: &Tenant<'_>) -> Vec<String> {
    let actions = tenant.audit_actions().await.into_iter().map(|it| it.join(" "));
    tenant.rights().await.into_iter().chain(actions).collect()
}

/// Waits until two tenants are equal. Unlike `eventually`, it shows what still differs.
async fn expect_equal(calm: &Tenant<'_>, rough: &Tenant<'_>, seed: u64) {
    let deadline = Instant::now() + Duration::from_secs(60);
    let mut pace = interval(Duration::from_secs(1));
    loop {
        pace.tick().await;
        let states = [state(calm).await, state(rough).await];
        if states[0] == states[1] {
            return;
        }
        assert!(Instant::now() < deadline, "seed {seed}: {states:#?}");
    }
}

/// Takes the events of [`ROUTES`] in place of their consumers, and passes them on badly.
struct Tap<'a> {
    channel: &'a Channel,
    random: StdRng,
    late: Vec<Delivery>,
    dropped: usize,
}

impl<'a> Tap<'a> {
    async fn new(channel: &'a Channel, seed: u64) -> Self {
        for (key, queue) in ROUTES {
            rebind(channel, key, queue, TAP).await;
        }
        Self { channel, random: StdRng::seed_from_u64(seed), late: Vec::new(), dropped: 0 }
    }

    /// Decides the fate of the events that have arrived, and may release a late one.
    async fn forward(&mut self) {
        let options = BasicGetOptions { no_ack: true };
        while let Some(got) = self.channel.basic_get(TAP.into(), options).await.expect("an answer")
        {
            match self.random.random_range(0..6) {
                0 | 1 => self.dropped += 1,
                2 => self.late.push(got.delivery),
                3 => {
                    self.send(&got.delivery).await;
                    self.late.push(got.delivery);
                }
                4 => {
                    self.send(&got.delivery).await;
                    self.send(&got.delivery).await;
                }
                _ => self.send(&got.delivery).await,
            }
            self.late.shuffle(&mut self.random);
            if self.random.random_ratio(1, 6)
                && let Some(event) = self.late.pop()
            {
                self.send(&event).await;
            }
        }
    }

    async fn send(&self, event: &Delivery) {
        let route = ROUTES.iter().find(|(key, _)| *key == event.routing_key.as_str());
        let queue = route.expect("a tapped event").1.into();
        let options = BasicPublishOptions::default();
        let properties = event.properties.clone();
        let published =
            self.channel.basic_publish("".into(), queue, options, &event.data, properties);
        published.await.expect("it is published");
    }

    /// Sends the remaining late events, and gives the consumers their bindings back.
    async fn close(self) {
        assert!(self.dropped > 0, "no event was dropped");
        for event in &self.late {
            self.send(event).await;
        }
        for (key, queue) in ROUTES {
            rebind(self.channel, key, TAP, queue).await;
        }
    }
}

/// Moves the binding of a routing key from one queue to another.
async fn rebind(channel: &Channel, key: &str, from: &str, to: &str) {
    let options = QueueBindOptions::default();
    let bound =
        channel.queue_bind(to.into(), EXCHANGE.into(), key.into(), options, FieldTable::default());
    bound.await.expect("a new binding");
    let unbound =
        channel.queue_unbind(from.into(), EXCHANGE.into(), key.into(), FieldTable::default());
    unbound.await.expect("the old binding is removed");
}
