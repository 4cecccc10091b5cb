//! The task that hands out a mailer's turns, and reports its send rate.

use std::{sync::OnceLock, time::Duration};

use cache::Cache;
use kernel::Clock;
use service::{Counter, Gauge, Infra, MailPace};
use tokio::{
    sync::mpsc::{UnboundedReceiver, UnboundedSender},
    time::{Instant, timeout},
};

use super::{
    Input, Turn,
    waiting::{Capacity, WaitingMails},
};
use crate::{
    priority::Class,
    send_rate::{
        Outcome,
        shared::{self, SharedPace},
    },
};

const REPORT_INTERVAL: Duration = Duration::from_secs(1);
/// The age of a waiting email's event from which [`MailPace::has_long_wait`] is true.
const LONG_WAIT: kernel::Duration = kernel::Duration::seconds(10);
/// A tenant that had none of this many turns goes before the busy tenants of other mailers.
const RECENT_TURNS: u32 = 8;

pub(super) struct Scheduler {
    inputs: UnboundedSender<Input>,
    waiting: WaitingMails,
    pace: SharedPace,
    /// The outcomes that the pace does not know yet, each with its epoch.
    outcomes: Vec<(Outcome, u64)>,
    is_throttled: bool,
    shortest_deferral: Duration,
    cache: Cache,
    clock: Clock,
    rate_gauge: Gauge,
    waiting_gauge: Gauge,
    paced_gauge: Gauge,
    blocked_gauge: Gauge,
    throttle_counter: Counter,
}

impl Scheduler {
    pub(super) fn new(infra: &Infra, queues: &[Capacity], inputs: UnboundedSender<Input>) -> Self {
        let throttle_counter =
            Counter::new("usher_mail_throttled", "Replies that throttle the account");
        throttle_counter.begin_at_zero(&[]);
        Self {
            inputs,
            waiting: WaitingMails::new(queues),
            pace: SharedPace::new(infra.cache.clone(), infra.settings.mail_rate),
            outcomes: Vec::new(),
            is_throttled: false,
            shortest_deferral: infra.settings.retry_steps.after_or_last(1),
            cache: infra.cache.clone(),
            clock: infra.clock.clone(),
            rate_gauge: Gauge::new("usher_mail_rate_per_hour", "The send rate; 0 without a limit"),
            waiting_gauge: Gauge::new("usher_mail_waiting", "Emails that wait for their turn"),
            paced_gauge: Gauge::new(
                "usher_mail_paced_timestamp_seconds",
                "When a single or bulk email last waited for the send rate, in seconds since 1970",
            ),
            blocked_gauge: Gauge::new(
                "usher_mail_blocked_seconds",
                "How long the mail server has throttled every email",
            ),
            throttle_counter,
        }
    }

    pub(super) async fn run(mut self, mut received: UnboundedReceiver<Input>) {
        let mut inputs = Vec::new();
        let mut next_report = Instant::now();
        loop {
            let wait = self.hand_out().await.unwrap_or(REPORT_INTERVAL).min(REPORT_INTERVAL);
            if Instant::now() >= next_report {
                next_report = Instant::now() + REPORT_INTERVAL;
                self.report();
            }
            let _ = timeout(wait, received.recv_many(&mut inputs, 1_000)).await;
            for input in inputs.drain(..) {
                self.receive(input);
            }
        }
    }

    fn interval(&self) -> Duration {
        Duration::from_micros(self.pace.last.interval())
    }

    fn receive(&mut self, input: Input) {
        match input {
            Input::Waiter(waiter) => {
                self.waiting.add(waiter, self.interval(), self.shortest_deferral);
            }
            Input::Outcome { outcome, epoch } => {
                if outcome == Outcome::Throttled {
                    self.throttle_counter.count(&[]);
                    self.is_throttled = true;
                }
                self.outcomes.push((outcome, epoch));
            }
            Input::FreeSlot { queue } => self.waiting.free_slot(queue),
            Input::Throttled => self.is_throttled = true,
        }
    }

    /// Hands out the turns that are due. Returns the time until the next one, if an email is ready for it.
    async fn hand_out(&mut self) -> Option<Duration> {
        let (demand, total) = self.waiting.demand(self.interval() * RECENT_TURNS);
        let outcomes = std::mem::take(&mut self.outcomes);
        let taking = self.pace.change(std::mem::take(&mut self.is_throttled), |pace, now| {
            for (outcome, epoch) in &outcomes {
                pace.note(*outcome, *epoch, now);
            }
            let mut demand = demand;
            let mut classes = Vec::new();
            while classes.len() < total {
                match pace.take(&mut demand, now) {
                    Ok(class) => classes.push(class),
                    Err(wait) => return (classes, wait),
                }
            }
            (classes, None)
        });
        let (classes, mut wait) = taking.await;
        let epoch = self.pace.last.epoch();
        for class in classes {
            if let Some(waiter) = self.waiting.take(class) {
                let inputs = self.inputs.clone();
                let turn = Turn { inputs, queue: waiter.queue, epoch, outcome: OnceLock::new() };
                let _ = waiter.answer.send(Ok(turn));
            } else {
                // Another class has got the slot.
                self.outcomes.push((Outcome::Unused, epoch));
                wait = Some(0);
            }
        }
        // Jitter gives mailers with the same priority equal chances.
        let jitter = rand::random_range(0..=self.pace.last.head_start() / 2);
        wait.map(|wait| Duration::from_micros(wait + jitter))
    }

    /// Sets the gauges, and tells the other processes. No turn waits for that.
    fn report(&self) {
        let interval =
            Some(Duration::from_micros(self.pace.last.spacing())).filter(|it| !it.is_zero());
        self.rate_gauge.set(&[], interval.map_or(0.0, |it| (3_600.0 / it.as_secs_f64()).round()));
        for class in Class::ALL {
            self.waiting_gauge.set(&[("class", class.as_str())], self.waiting.count(class) as f64);
        }
        let backlog = self.waiting.count(Class::Single) + self.waiting.count(Class::Bulk);
        if interval.is_some() && backlog > 0 {
            self.paced_gauge.set(&[], self.clock.now().timestamp() as f64);
        }
        self.blocked_gauge.set(&[], Duration::from_micros(self.pace.last.blocked()).as_secs_f64());
        let oldest = self.waiting.oldest_event();
        let has_long_wait = oldest.is_some_and(|it| self.clock.now() - it > LONG_WAIT);
        let cache = self.cache.clone();
        let inputs = self.inputs.clone();
        tokio::spawn(async move {
            let _ = MailPace { interval, has_long_wait }.publish(&cache).await;
            if interval.is_none() && shared::is_throttled(&cache).await {
                let _ = inputs.send(Input::Throttled);
            }
        });
    }
}
