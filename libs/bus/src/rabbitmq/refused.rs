//! Sends refused messages to their delay queue or to the dead letters, in batches.
//!
//! A mailer that starts after a crash defers hundreds of messages at once. If each waited for the confirmation of
//! the one before, the last would see the next crash too, and in the end reach the delivery limit.

use std::{
    mem,
    sync::{Mutex as StdMutex, MutexGuard, PoisonError},
    time::Duration,
};

use tokio::{
    sync::{Mutex, oneshot},
    task::yield_now,
};

use super::{
    RabbitMq,
    publish::{Outgoing, Publisher, late},
};
use crate::PublishError;

type Answer = oneshot::Sender<Result<(), PublishError>>;

/// The publisher of refused messages, and those that wait for its next batch.
pub(super) struct Refused {
    publisher: Publisher,
    /// The consumers' prefetch bounds this list.
    waiting: StdMutex<Vec<(Outgoing, Answer)>>,
    /// Locked while a batch is sent. The publisher's time limits end each batch.
    turn: Mutex<()>,
}

impl Refused {
    pub(super) fn new(timeout: Duration) -> Self {
        let publisher = Publisher::new("refuse", timeout);
        Self { publisher, waiting: StdMutex::default(), turn: Mutex::default() }
    }

    fn waiting(&self) -> MutexGuard<'_, Vec<(Outgoing, Answer)>> {
        self.waiting.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl RabbitMq {
    /// Sends a message in the next batch. The first caller to get the turn sends it for all.
    pub(super) async fn send_refused(&self, outgoing: &Outgoing) -> Result<(), PublishError> {
        let (answer, mut answered) = oneshot::channel();
        self.refused.waiting().push((outgoing.clone(), answer));
        let _turn = self.refused.turn.lock().await;
        if let Ok(result) = answered.try_recv() {
            return result;
        }
        // Messages that were refused at the same moment join the batch.
        yield_now().await;
        let waiting = mem::take(&mut *self.refused.waiting());
        let (batch, answers): (Vec<_>, Vec<_>) = waiting.into_iter().unzip();
        let results = self.send(&self.refused.publisher, &batch).await;
        for (answer, result) in answers.into_iter().zip(results) {
            let _ = answer.send(result);
        }
        // There is no answer if an earlier caller took the message, and was cancelled.
        answered.try_recv().unwrap_or_else(|_| Err(late()))
    }
}
