//! Counts the retries of consumers in the service's database.

use std::{sync::Arc, time::Duration};

use bus::{Handler, HandlerError, Queue, RetrySteps};
use db::{
    Database, DbErr,
    attempts::{self, FailedAttempt},
};
use kernel::{Clock, Uuid};

use crate::deadline;

/// The time limit for the counting of one attempt, including the time to reconnect.
const COUNT_DEADLINE: Duration = Duration::from_secs(15);

/// The attempt counter of a module's consumers, stored in its database.
#[derive(Clone)]
pub(crate) struct Attempts {
    pub(crate) database: Database,
    pub(crate) clock: Clock,
    pub(crate) steps: RetrySteps,
}

impl Attempts {
    /// Wraps a handler so that its errors carry the attempt number from the database.
    ///
    /// That number replaces the one of the bus. While the database is down, the number of the bus counts.
    pub(crate) fn counting(self, queue: Queue, handler: Handler) -> Handler {
        let this = Arc::new(self);
        Arc::new(move |message| {
            let (this, event, is_replayed) = (this.clone(), message.id, message.queue.is_some());
            let handling = handler(message);
            Box::pin(async move {
                match handling.await {
                    Ok(()) => Ok(()),
                    Err(failure) => Err(this.count(queue, event, is_replayed, failure).await),
                }
            })
        })
    }

    async fn count(
        &self,
        queue: Queue,
        event_id: Uuid,
        is_replayed: bool,
        failure: HandlerError,
    ) -> HandlerError {
        let (why, is_permanent) = match &failure {
            HandlerError::Retry(why) | HandlerError::RetryAttempt(.., why) => (why, false),
            HandlerError::Defer(..) => return failure,
            HandlerError::Reject(why) => (why, true),
        };
        let refused =
            FailedAttempt { consumer: queue.name, event_id, is_permanent, is_replayed, why };
        let counting =
            attempts::count(&self.database, refused, self.steps.0.len(), self.clock.now());
        let late = || Err(DbErr::Custom("counting the attempt timed out after 15 s".to_owned()));
        let counted = deadline::within(COUNT_DEADLINE, counting).await.unwrap_or_else(late);
        let min_backoff = failure.min_backoff();
        match (counted, failure) {
            (Ok(attempt), HandlerError::Retry(why) | HandlerError::RetryAttempt(.., why)) => {
                HandlerError::RetryAttempt(attempt, min_backoff, why)
            }
            (Ok(_), failure @ (HandlerError::Defer(..) | HandlerError::Reject(_))) => failure,
            (Err(error), failure) => {
                tracing::warn!(queue = queue.name, %event_id, %error, "an attempt was not counted");
                failure
            }
        }
    }
}
