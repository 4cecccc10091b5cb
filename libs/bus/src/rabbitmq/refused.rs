//! Sends refused messages to their delay queue or to the dead letters, in batches.
//!
//! A mailer that starts after a crash defers hundreds of messages at once. If each waited for the confirmation of
//! the one before, the last would still be unacknowledged at the next crash, and in the end reach the delivery limit.

use std::{
    mem,
    sync::{Mutex as StdMutex, MutexGuard, PoisonError},
    time::Duration,
};

use lapin::Acker;
use tokio::{
    sync::{Mutex, oneshot},
    task::yield_now,
};

use super::{
    RabbitMq,
    publish::{Outgoing, Publisher},
};
use crate::PublishError;

/// The publisher of refused messages, and those that wait for its next batch.
pub(super) struct Refused {
    publisher: Publisher,
    /// The consumers' prefetch bounds this list.
    waiting: StdMutex<Vec<Waiter>>,
    /// Locked while a batch is sent. The publisher's time limits end each batch.
    turn: Mutex<()>,
}

struct Waiter {
    copy: Outgoing,
    original: Acker,
    answer: oneshot::Sender<Result<(), PublishError>>,
}

impl Refused {
    pub(super) fn new(timeout: Duration) -> Self {
        let publisher = Publisher::new("refuse", timeout);
        Self { publisher, waiting: StdMutex::default(), turn: Mutex::default() }
    }

    fn waiting(&self) -> MutexGuard<'_, Vec<Waiter>> {
        self.waiting.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl RabbitMq {
    /// Sends the copy of a message in the next batch. The first caller to get the turn sends it for all.
    pub(super) async fn send_refused(
        &self,
        copy: &Outgoing,
        original: &Acker,
    ) -> Result<(), PublishError> {
        let (answer, mut answered) = oneshot::channel();
        let waiter = Waiter { copy: copy.clone(), original: original.clone(), answer };
        self.refused.waiting().push(waiter);
        let answer = tokio::select! {
            biased;
            answer = &mut answered => answer,
            _turn = self.refused.turn.lock() => {
                self.send_waiting().await;
                answered.await
            }
        };
        answer.unwrap_or_else(|_| Err(PublishError::Unavailable("it was not sent".to_owned())))
    }

    async fn send_waiting(&self) {
        // Messages that were refused at the same moment join the batch.
        yield_now().await;
        let waiting = mem::take(&mut *self.refused.waiting());
        // An original whose connection is lost has returned to its queue, and needs no copy.
        let held = waiting.into_iter().filter(|it| it.original.usable());
        let (batch, answers): (Vec<_>, Vec<_>) = held.map(|it| (it.copy, it.answer)).unzip();
        let results = self.send(&self.refused.publisher, &batch).await;
        for (answer, result) in answers.into_iter().zip(results) {
            let _ = answer.send(result);
        }
    }
}
