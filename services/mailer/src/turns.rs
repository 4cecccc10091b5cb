//! Each email waits for its turn: a free slot of its queue, and a moment within the send rate.
//!
//! It waits before its contents are fetched and its delivery is claimed. So a crash during the wait costs nothing, and
//! an invitation that is revoked meanwhile gets no email.

mod scheduler;
mod waiting;

use std::{sync::OnceLock, time::Duration};

use kernel::Time;
use service::{HandlerError, Infra, Message};
use tokio::{
    sync::{mpsc, oneshot},
    time::{Instant, timeout_at},
};
use tokio_util::sync::CancellationToken;

use crate::{priority::Flow, send_rate::Outcome};
use scheduler::Scheduler;
pub(crate) use waiting::Capacity;

/// Internal: time for which a mailer holds a message that waits for its turn. Then the message is deferred, which keeps
/// it within the broker's consumer timeout and uses no retry step.
const TURN_TIMEOUT: Duration = Duration::from_secs(180);
/// Time for which a mailer holds a redelivered message. It is short, because each crash of the mailer meanwhile adds to
/// the message's delivery count. Deferring the message resets that count.
const REDELIVERED_WAIT: Duration = Duration::from_secs(1);

/// The handle of a mailer's scheduler.
pub(crate) struct Turns {
    /// The consumers' prefetch bounds this channel.
    inputs: mpsc::UnboundedSender<Input>,
}

/// The right to send one email. Dropping it frees its slot, and returns an unused turn.
pub(crate) struct Turn {
    inputs: mpsc::UnboundedSender<Input>,
    queue: usize,
    epoch: u64,
    outcome: OnceLock<Outcome>,
}

/// A message to the scheduler.
enum Input {
    Waiter(Waiter),
    Outcome {
        outcome: Outcome,
        epoch: u64,
    },
    FreeSlot {
        queue: usize,
    },
    /// Another mailer may have got a throttle reply.
    Throttled,
}

/// An email that waits for its turn.
struct Waiter {
    /// The index of its queue in [`service::MAIL_QUEUES`].
    queue: usize,
    flow: Flow,
    event_time: Time,
    arrived_at: Instant,
    /// The earliest of a flow goes first.
    place: Time,
    /// The error is the time for which the message is to wait at the broker.
    answer: oneshot::Sender<Result<Turn, Duration>>,
}

/// Returns the time until which a message that has just arrived may wait for turns.
pub(crate) fn deadline(event: &Message) -> Instant {
    Instant::now() + if event.redelivered { REDELIVERED_WAIT } else { TURN_TIMEOUT }
}

impl Turns {
    /// Starts the scheduler. When `stopping` is cancelled, all waiting messages are deferred.
    pub(crate) fn start(infra: &Infra, queues: &[Capacity], stopping: CancellationToken) -> Self {
        let (inputs, received) = mpsc::unbounded_channel();
        let scheduler = Scheduler::new(infra, queues, inputs.clone());
        tokio::spawn(async move { stopping.run_until_cancelled(scheduler.run(received)).await });
        Self { inputs }
    }

    /// Waits for a turn, behind those emails of the same flow whose `place` is earlier.
    pub(crate) async fn wait(
        &self,
        queue: usize,
        flow: Flow,
        event_time: Time,
        place: Time,
        deadline: Instant,
    ) -> Result<Turn, HandlerError> {
        let (answer, answered) = oneshot::channel();
        let waiter = Waiter { queue, flow, event_time, arrived_at: Instant::now(), place, answer };
        let _ = self.inputs.send(Input::Waiter(waiter));
        let defer = |pause, why: &str| Err(HandlerError::Defer(pause, why.to_owned()));
        match timeout_at(deadline, answered).await {
            Ok(Ok(Ok(turn))) => Ok(turn),
            Ok(Ok(Err(pause))) => defer(pause, "too many emails wait for their turn"),
            Ok(Err(_)) => defer(Duration::ZERO, "the mailer shuts down"),
            Err(_) => defer(Duration::ZERO, "the email waits for its turn"),
        }
    }
}

impl Turn {
    /// Reports the mail server's answer. Only the first report counts.
    pub(crate) fn report(&self, outcome: Outcome) {
        if self.outcome.set(outcome).is_ok() {
            let _ = self.inputs.send(Input::Outcome { outcome, epoch: self.epoch });
        }
    }

    pub(crate) fn was_throttled(&self) -> bool {
        self.outcome.get() == Some(&Outcome::Throttled)
    }
}

impl Drop for Turn {
    fn drop(&mut self) {
        self.report(Outcome::Unused);
        let _ = self.inputs.send(Input::FreeSlot { queue: self.queue });
    }
}

#[cfg(test)]
mod tests;
