//! The in-process bus of the embedded mode.

use std::{
    panic::AssertUnwindSafe,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use futures::{FutureExt as _, future::join_all};
use tokio::{sync::Semaphore, time::timeout};
use tokio_util::{sync::CancellationToken, task::TaskTracker};

use crate::{
    DeadLetter, DeadLetterHandler, FailureReason, Handler, HandlerError, Message, PublishError,
    Queue, RetrySteps,
};

/// The bus inside one process. It stores nothing itself.
///
/// A publish waits until the consumer of every queue has handled the message, or until the message is stored
/// as a dead letter. So the outbox of the publisher is the store.
#[derive(Clone)]
pub struct MemoryBus {
    steps: RetrySteps,
    consumers: Arc<Mutex<Vec<Consumer>>>,
    dead_letters: Arc<Mutex<Option<DeadLetterHandler>>>,
}

#[derive(Clone)]
struct Consumer {
    queue: Queue,
    handler: Handler,
    permits: Arc<Semaphore>,
    /// The permits of messages with priority, which so wait for no others.
    priority_permits: Arc<Semaphore>,
    running: TaskTracker,
}

impl MemoryBus {
    pub(crate) fn new(steps: RetrySteps) -> Self {
        Self { steps, consumers: Arc::default(), dead_letters: Arc::default() }
    }

    pub(crate) async fn publish(&self, batch: Vec<Message>) -> Vec<Result<(), PublishError>> {
        join_all(batch.into_iter().map(|message| self.deliver(message))).await
    }

    async fn deliver(&self, message: Message) -> Result<(), PublishError> {
        let bound = self.bound_to(&message);
        if bound.is_empty() && message.must_arrive {
            return Err(PublishError::Unroutable(message.routing_key));
        }
        let message = Message { must_arrive: true, ..message };
        let handling = bound.iter().map(|consumer| self.handle(consumer, message.clone()));
        // After a failure the message comes again to all consumers. Those that have handled it skip it, by
        // their inboxes.
        join_all(handling).await.into_iter().collect()
    }

    async fn handle(&self, consumer: &Consumer, message: Message) -> Result<(), PublishError> {
        let Err(refusal) = consumer.handle(message.clone()).await else { return Ok(()) };
        let attempt = refusal.attempt(&message);
        let min_backoff = self.steps.at_least(refusal.min_backoff());
        let (reason, error) = match refusal {
            HandlerError::Defer(pause, why) => {
                return Err(PublishError::Defer(self.steps.longest_within(pause), why));
            }
            HandlerError::Reject(why) => (FailureReason::Rejected, why),
            HandlerError::Retry(why) | HandlerError::RetryAttempt(.., why) => {
                match self.steps.after(attempt) {
                    Some(_) => return Err(PublishError::Refused(min_backoff, why)),
                    None => (FailureReason::Exhausted, why),
                }
            }
        };
        let message = Message { attempt, ..message };
        let queue = consumer.queue.name.to_owned();
        let dead = DeadLetter { queue, reason, error, message: Ok(message) };
        let handler = lock(&self.dead_letters).clone();
        let handler = handler.ok_or_else(|| {
            PublishError::Unavailable("no handler for dead letters is running".to_owned())
        })?;
        handler(dead).await.map_err(PublishError::Unavailable)
    }

    /// Returns one consumer for each queue that gets the message: the least busy one of that queue.
    fn bound_to(&self, message: &Message) -> Vec<Consumer> {
        let mut bound: Vec<Consumer> = Vec::new();
        for consumer in lock(&self.consumers).iter() {
            let is_bound = match &message.queue {
                Some(queue) => consumer.queue.name == queue,
                None => consumer.queue.bindings.contains(&message.routing_key.as_str()),
            };
            if !is_bound {
                continue;
            }
            match bound.iter_mut().find(|other| other.queue.name == consumer.queue.name) {
                Some(other) => {
                    let free = consumer.permits.available_permits();
                    if free > other.permits.available_permits() {
                        *other = consumer.clone();
                    }
                }
                None => bound.push(consumer.clone()),
            }
        }
        bound
    }

    /// Binds the queue of a consumer. It stays bound until its [`Binding`] has run or is dropped.
    pub(crate) fn bind(&self, queue: Queue, handler: Handler) -> Binding {
        let consumer = Consumer {
            queue,
            handler,
            permits: Arc::new(Semaphore::new(queue.concurrency.into())),
            priority_permits: Arc::new(Semaphore::new(queue.concurrency.into())),
            running: TaskTracker::new(),
        };
        lock(&self.consumers).push(consumer.clone());
        Binding { bus: self.clone(), consumer }
    }

    pub(crate) fn bind_dead_letters(&self, handler: DeadLetterHandler) {
        *lock(&self.dead_letters) = Some(handler);
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(crate) struct Binding {
    bus: MemoryBus,
    consumer: Consumer,
}

impl Binding {
    pub(crate) async fn run(self, stop: CancellationToken) {
        stop.cancelled().await;
        // Messages that wait for a permit, and new ones, now find the semaphore closed and are postponed.
        // Messages that have begun are finished. Then the queue is unbound.
        self.consumer.permits.close();
        self.consumer.priority_permits.close();
        self.consumer.running.close();
        self.consumer.running.wait().await;
    }

    fn unbind(&self) {
        lock(&self.bus.consumers).retain(|it| !Arc::ptr_eq(&it.permits, &self.consumer.permits));
    }
}

impl Drop for Binding {
    fn drop(&mut self) {
        self.unbind();
    }
}

/// The longest time that a message waits for a busy consumer. Then it is deferred, so that messages for other queues
/// get their turn.
const PERMIT_WAIT: Duration = Duration::from_secs(1);

impl Consumer {
    async fn handle(&self, message: Message) -> Result<(), HandlerError> {
        let permits = if message.has_priority { &self.priority_permits } else { &self.permits };
        let Ok(Ok(_permit)) = timeout(PERMIT_WAIT, permits.acquire()).await else {
            // The handler has not begun, so this uses no attempt.
            let why = "the consumer is busy or stopping".to_owned();
            return Err(HandlerError::Defer(Duration::ZERO, why));
        };
        let (queue, event_id) = (self.queue.name, message.id);
        // A panic does not end the process here, so this code must count the attempt and return an error.
        let handling = AssertUnwindSafe(async { (self.handler)(message).await }).catch_unwind();
        self.running.track_future(handling).await.unwrap_or_else(|_| {
            // The panic message is not logged: it could contain data of the message.
            tracing::error!(queue, %event_id, "a handler panicked");
            Err(HandlerError::Retry("the handler panicked".to_owned()))
        })
    }
}

#[cfg(test)]
mod tests {
    use kernel::{Clock, Uuid};

    use super::*;

    const QUEUE: Queue =
        Queue { name: "test.created", bindings: &["test.created.v1"], concurrency: 1 };

    fn message() -> Message {
        Message {
            id: Clock::System.new_id(),
            routing_key: "test.created.v1".to_owned(),
            source: "usher/test".to_owned(),
            subject: Uuid::nil(),
            time: Clock::System.now(),
            payload: Vec::new(),
            traceparent: None,
            attempt: 1,
            must_arrive: true,
            queue: None,
            redelivered: false,
            has_priority: false,
        }
    }

    #[tokio::test]
    async fn a_message_that_waits_when_its_consumer_stops_uses_no_attempt() {
        let (bus, stop) = (MemoryBus::new(RetrySteps::default()), CancellationToken::new());
        let finish = CancellationToken::new();
        let (stopping, finished) = (stop.clone(), finish.clone());
        let handler: Handler = Arc::new(move |_| {
            // The second message waits by now: both futures are polled in turn.
            stopping.cancel();
            Box::pin(finished.clone().cancelled_owned().map(Ok))
        });
        let consumer = tokio::spawn(bus.bind(QUEUE, handler).run(stop));
        let (first, [waiting, late]) = tokio::join!(bus.publish(vec![message()]), async {
            let waiting = bus.publish(vec![message()]).await;
            let late = bus.publish(vec![message()]).await;
            finish.cancel();
            [waiting, late]
        });
        let pause = RetrySteps::default().0[0];
        let postponed =
            vec![Err(PublishError::Defer(pause, "the consumer is busy or stopping".to_owned()))];
        assert_eq!((first, waiting, late), (vec![Ok(())], postponed.clone(), postponed));
        consumer.await.unwrap();
    }

    #[tokio::test(start_paused = true)]
    async fn a_message_for_a_busy_consumer_is_postponed() {
        let bus = MemoryBus::new(RetrySteps::default());
        let handler: Handler = Arc::new(|_| Box::pin(std::future::pending()));
        let _bound = bus.bind(QUEUE, handler);
        let handling = tokio::spawn({
            let bus = bus.clone();
            async move { bus.publish(vec![message()]).await }
        });
        tokio::task::yield_now().await;
        let [postponed] = bus.publish(vec![message()]).await.try_into().unwrap();
        assert!(matches!(postponed, Err(PublishError::Defer(..))), "{postponed:?}");
        assert!(!handling.is_finished());
    }

    #[tokio::test]
    async fn a_panic_in_a_handler_is_retried_and_does_not_stop_the_consumer() {
        let bus = MemoryBus::new(RetrySteps::default());
        let poison = message();
        let id = poison.id;
        let handler: Handler = Arc::new(move |message| {
            assert_ne!(message.id, id, "the handler panics before it returns a future");
            Box::pin(async { Ok(()) })
        });
        let _bound = bus.bind(QUEUE, handler);
        let refused =
            Err(PublishError::Refused(Duration::from_secs(5), "the handler panicked".to_owned()));
        for _ in 0..2 {
            assert_eq!(bus.publish(vec![poison.clone()]).await, std::slice::from_ref(&refused));
        }
        assert_eq!(bus.publish(vec![message()]).await, [Ok(())]);
    }
}
