//! Batching: concurrent calls of one kind share their round trips and commits.
//!
//! The next batch gathers while the last one runs. So a call that comes alone does not wait, and a read is
//! exact: a batch begins after its last call has arrived.

use std::{
    collections::{HashMap, VecDeque},
    future::Future,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use anyhow::{Context as _, anyhow};
use futures::FutureExt as _;
use kernel::Fields;
use tokio::{
    sync::oneshot,
    task::yield_now,
    time::{Instant, timeout},
};
use tonic::Status;
use tracing::{Instrument as _, Span};

use crate::deadline;

/// A kind of call that is cheaper in a batch.
pub trait Batched: Clone + Send + 'static {
    /// The parts that the calls work with, such as a database. All calls of a [`Batches`] have the same.
    type Context: Clone + Send + Sync + 'static;
    /// The answer or the error of one call.
    type Answer: Send + 'static;
    /// The number of calls in a full batch.
    const BATCH_SIZE: usize = MAX_REQUESTS;
    /// The number of batches in flight at which the next one waits.
    const CONCURRENCY: usize = 1;

    /// Runs one call.
    fn run_one(self, context: &Self::Context) -> impl Future<Output = Self::Answer> + Send;

    /// Runs two or more calls, and returns their answers in the same order.
    ///
    /// A call without an answer runs alone afterwards. After an error all of them do, so that one call cannot
    /// make the others fail. The error is logged, so it must not contain personal data.
    fn run_batch(
        calls: Vec<Self>,
        context: &Self::Context,
    ) -> impl Future<Output = anyhow::Result<Vec<Option<Self::Answer>>>> + Send;
}

/// The calls of one kind that wait for their batch. Clones share them.
#[derive(Clone)]
pub struct Batches<T: Batched>(Arc<Mutex<Queue<T>>>);

struct Queue<T: Batched> {
    waiting: VecDeque<(T, Waiter<T::Answer>)>,
    /// True while a task is about to take the waiting calls.
    is_gathering: bool,
    /// The batches in flight, the oldest first. Each closes its channel when it ends.
    running: VecDeque<oneshot::Sender<()>>,
}

struct Waiter<A> {
    answer: oneshot::Sender<A>,
    deadline: Option<Instant>,
    span: Span,
}

/// The longest wait for the previous batch, which may hang on a lock or a dead connection.
pub const BATCH_WAIT: Duration = Duration::from_millis(100);

impl<T: Batched> Default for Batches<T> {
    fn default() -> Self {
        let queue =
            Queue { waiting: VecDeque::new(), is_gathering: false, running: VecDeque::new() };
        Self(Arc::new(Mutex::new(queue)))
    }
}

impl<T: Batched> Batches<T> {
    /// Runs a call in the next batch, and returns its answer.
    ///
    /// A call that is dropped before its batch begins has no effect. Afterwards only its answer is lost.
    pub async fn run(&self, call: T, context: &T::Context) -> T::Answer {
        let (answer, answered) = oneshot::channel();
        let waiter = Waiter { answer, deadline: deadline::current(), span: Span::current() };
        let was_gathering = {
            let mut queue = self.lock();
            queue.waiting.push_back((call.clone(), waiter));
            std::mem::replace(&mut queue.is_gathering, true)
        };
        if !was_gathering {
            tokio::spawn(self.clone().start_batches(Arc::new(context.clone())));
        }
        match answered.await {
            Ok(answer) => answer,
            Err(_) => call.run_one(context).boxed().await,
        }
    }

    /// Waits for its turn, and runs all waiting calls. A full batch does not hold up the next one.
    async fn start_batches(self, context: Arc<T::Context>) {
        let (running, _until_done) = oneshot::channel();
        if let Some(mut oldest) = self.take_turn(running) {
            let _ = timeout(BATCH_WAIT, oldest.closed()).await;
        }
        loop {
            // Calls that have reached the process join the batch. Otherwise the first of them would go alone.
            yield_now().await;
            let Some(batch) = self.next_batch() else { return };
            if batch.len() < T::BATCH_SIZE {
                return execute(batch, context).await;
            }
            tokio::spawn(execute(batch, context.clone()));
        }
    }

    /// Counts a batch as in flight. Returns the one that must end first, if there are too many.
    fn take_turn(&self, batch: oneshot::Sender<()>) -> Option<oneshot::Sender<()>> {
        let mut queue = self.lock();
        queue.running.retain(|it| !it.is_closed());
        queue.running.push_back(batch);
        if queue.running.len() > T::CONCURRENCY { queue.running.pop_front() } else { None }
    }

    fn next_batch(&self) -> Option<Vec<(T, Waiter<T::Answer>)>> {
        let mut queue = self.lock();
        let waiting = std::iter::from_fn(|| queue.waiting.pop_front());
        let waiting = waiting.filter(|(_, waiter)| !waiter.answer.is_closed());
        let batch: Vec<_> = waiting.take(T::BATCH_SIZE).collect();
        queue.is_gathering = batch.len() == T::BATCH_SIZE;
        (!batch.is_empty()).then_some(batch)
    }

    fn lock(&self) -> MutexGuard<'_, Queue<T>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Runs a batch in the trace of its first call, until the latest deadline of its calls.
async fn execute<T: Batched>(batch: Vec<(T, Waiter<T::Answer>)>, context: Arc<T::Context>) {
    let (calls, waiters): (Vec<_>, Vec<_>) = batch.into_iter().unzip();
    let span = waiters.first().map_or_else(Span::none, |first| first.span.clone());
    let deadlines: Option<Vec<_>> = waiters.iter().map(|waiter| waiter.deadline).collect();
    // Boxed, because each wrapper below would hold and move a copy of the larger future.
    let work = async {
        match <[T; 1]>::try_from(calls) {
            Ok([call]) => vec![Some(call.run_one(&context).boxed().await)],
            Err(calls) => T::run_batch(calls, &context).boxed().await.unwrap_or_else(|error| {
                tracing::info!(%error, "a batch failed, so its calls run one by one");
                Vec::new()
            }),
        }
    };
    let work = work.instrument(span);
    let answers = match deadlines.into_iter().flatten().max() {
        Some(last) => deadline::until(last, work).await.unwrap_or_default(),
        None => work.await,
    };
    for (waiter, answer) in waiters.into_iter().zip(answers) {
        if let Some(answer) = answer {
            let _ = waiter.answer.send(answer);
        }
    }
}

/// Runs a step of a batch in half of the remaining time, and in ten seconds at most. If the step hangs, the calls
/// still have time to run alone.
pub async fn with_half_deadline<T>(step: impl Future<Output = T>) -> anyhow::Result<T> {
    const STEP_LIMIT: Duration = Duration::from_secs(10);
    let time = deadline::remaining().map_or(STEP_LIMIT, |left| STEP_LIMIT.min(left / 2));
    deadline::within(time, Box::pin(step)).await.context("no answer in time")
}

/// Returns a batch RPC's responses in request order. A refused call is `None`, and is retried alone to get its error.
pub async fn in_order<T>(
    count: usize,
    call: impl Future<Output = Result<HashMap<u32, T>, Status>>,
) -> anyhow::Result<Vec<Option<Result<T, Status>>>> {
    // Another service's message could hold personal data.
    let mut responses = with_half_deadline(call).await?.map_err(|it| anyhow!("{:?}", it.code()))?;
    Ok((0..).take(count).map(|index| responses.remove(&index).map(Ok)).collect())
}

/// Requests in one call of a batch RPC.
pub const MAX_REQUESTS: usize = 100;

/// Checks the field `requests` of a batch RPC.
pub fn require_at_most<T>(requests: &[T], max: usize) -> Result<(), Fields> {
    let mut fields = Fields::default();
    if requests.len() <= max {
        return Ok(());
    }
    fields.reject("requests", format!("expected at most {max} requests"));
    Err(fields)
}

/// Parses the requests of a batch RPC. Returns the valid ones, and the index of each.
pub fn parse<R, T, E>(requests: Vec<R>, parse: impl Fn(R) -> Result<T, E>) -> (Vec<u32>, Vec<T>) {
    (0..).zip(requests).filter_map(|(index, request)| Some((index, parse(request).ok()?))).unzip()
}

/// Returns the field `responses` of a batch RPC: each response by the index of its request. Refusals are left out.
pub fn responses<T, E>(indices: Vec<u32>, outcomes: Vec<Result<T, E>>) -> HashMap<u32, T> {
    let outcomes = indices.into_iter().zip(outcomes);
    outcomes.filter_map(|(index, outcome)| Some((index, outcome.ok()?))).collect()
}

/// Returns the outcome of a batch that had one request.
///
/// # Panics
///
/// Panics if there is no outcome, which is a bug of the batch.
pub fn only<T>(outcomes: Vec<T>) -> T {
    outcomes.into_iter().next().unwrap_or_else(|| unreachable!("each request has an outcome"))
}

#[cfg(test)]
mod tests;
