//! Tests of batching.

use futures::future::join_all;
use tokio::{sync::Semaphore, task::yield_now};

use super::*;

/// A call that doubles its number. A batch leaves 5 out, fails with 6, panics with 7 and hangs with 8.
#[derive(Clone)]
struct Double(u32);

/// Notes each batch, and holds it until the test lets it pass.
#[derive(Clone)]
struct Gate {
    batches: Arc<Mutex<Vec<Vec<u32>>>>,
    permits: Arc<Semaphore>,
}

impl Gate {
    fn letting_pass(batches: usize) -> Self {
        Self { batches: Arc::default(), permits: Arc::new(Semaphore::new(batches)) }
    }

    async fn pass(&self, numbers: Vec<u32>) {
        self.batches.lock().unwrap().push(numbers);
        self.permits.acquire().await.unwrap().forget();
    }

    fn batches(&self) -> Vec<Vec<u32>> {
        self.batches.lock().unwrap().clone()
    }

    /// Starts a call, and lets all tasks run as far as they can without time passing.
    async fn start(&self, batches: &Batches<Double>, number: u32) -> tokio::task::JoinHandle<u32> {
        let gate = self.clone();
        let batches = batches.clone();
        let call = tokio::spawn(async move { batches.run(Double(number), &gate).await });
        for _ in 0..10 {
            yield_now().await;
        }
        call
    }
}

impl Batched for Double {
    type Context = Gate;
    type Answer = u32;
    const BATCH_SIZE: usize = 3;

    async fn run_one(self, gate: &Gate) -> u32 {
        gate.pass(vec![self.0]).await;
        self.0 * 2
    }

    async fn run_batch(calls: Vec<Self>, gate: &Gate) -> anyhow::Result<Vec<Option<u32>>> {
        let numbers: Vec<_> = calls.iter().map(|call| call.0).collect();
        gate.pass(numbers.clone()).await;
        anyhow::ensure!(!numbers.contains(&6));
        assert!(!numbers.contains(&7));
        if numbers.contains(&8) {
            with_half_deadline(std::future::pending::<()>()).await?;
        }
        Ok(numbers.into_iter().map(|number| (number != 5).then_some(number * 2)).collect())
    }
}

#[tokio::test(start_paused = true)]
async fn the_next_batch_gathers_while_the_last_one_runs_and_no_time_is_lost() {
    let gate = Gate::letting_pass(0);
    let batches = Batches::default();
    let begun = Instant::now();
    let mut calls = Vec::new();
    for number in [1, 2, 3, 4, 10, 11] {
        calls.push(gate.start(&batches, number).await);
    }
    assert_eq!(gate.batches(), [[1]]);
    gate.permits.add_permits(3);
    let answers: Vec<_> = join_all(calls).await.into_iter().flatten().collect();
    assert_eq!(answers, [2, 4, 6, 8, 20, 22]);
    assert_eq!(gate.batches(), [&[1][..], &[2, 3, 4], &[10, 11]]);
    assert_eq!(begun.elapsed(), Duration::ZERO);
}

#[tokio::test(start_paused = true)]
async fn a_call_that_is_about_to_arrive_joins_the_batch() {
    let gate = Gate::letting_pass(2);
    let batches = Batches::default();
    let spawn = |number: u32| {
        let gate = gate.clone();
        let batches = batches.clone();
        tokio::spawn(async move { batches.run(Double(number), &gate).await })
    };
    let first = batches.run(Double(1), &gate);
    // This task is queued behind the one that starts the batch.
    let second = async { spawn(2).await.unwrap() };
    assert_eq!(tokio::join!(biased; first, second), (2, 4));
    assert_eq!(gate.batches(), [[1, 2]]);
}

#[tokio::test(start_paused = true)]
async fn calls_without_an_answer_run_alone() {
    for (number, alone) in [(5, &[5][..]), (6, &[1, 6]), (7, &[1, 7]), (8, &[1, 8])] {
        let gate = Gate::letting_pass(3);
        let batches = Batches::default();
        let calls = join_all([1, number].map(|it| batches.run(Double(it), &gate)));
        let begun = Instant::now();
        let answers = deadline::within(Duration::from_secs(4), calls).await.unwrap();
        assert!(begun.elapsed() < Duration::from_secs(3));
        assert_eq!(answers, [2, number * 2]);
        assert_eq!(gate.batches()[0], [1, number]);
        assert_eq!(gate.batches()[1..].concat(), alone);
    }
}

#[tokio::test(start_paused = true)]
async fn a_call_that_is_dropped_leaves_its_batch() {
    let gate = Gate::letting_pass(0);
    let batches = Batches::default();
    gate.start(&batches, 1).await;
    gate.start(&batches, 2).await.abort();
    let last = gate.start(&batches, 3).await;
    gate.permits.add_permits(2);
    assert_eq!(last.await.unwrap(), 6);
    assert_eq!(gate.batches(), [[1], [3]]);
}

#[tokio::test(start_paused = true)]
async fn a_batch_that_hangs_holds_up_the_next_one_for_a_moment() {
    let gate = Gate::letting_pass(0);
    let batches = Batches::default();
    gate.start(&batches, 1).await;
    let next = gate.start(&batches, 2).await;
    assert!(timeout(BATCH_WAIT * 2, next).await.is_err());
    assert_eq!(gate.batches(), [[1], [2]]);
}

#[tokio::test(start_paused = true)]
async fn a_batch_lasts_until_the_last_deadline_of_its_calls() {
    let gate = Gate::letting_pass(0);
    let batches = Batches::default();
    let call = |number, seconds| {
        deadline::within(Duration::from_secs(seconds), batches.run(Double(number), &gate))
    };
    let impatient = async {
        assert_eq!(call(1, 1).await, None);
        // The batch can end only a second after the first deadline.
        let _ = timeout(Duration::from_secs(1), std::future::pending::<()>()).await;
        gate.permits.add_permits(1);
    };
    assert_eq!(tokio::join!(biased; impatient, call(2, 5)).1, Some(4));
    assert_eq!(gate.batches(), [[1, 2]]);

    // A batch that is over takes no permit.
    assert_eq!(call(3, 1).await, None);
    yield_now().await;
    gate.permits.add_permits(1);
    assert_eq!(call(4, 1).await, Some(8));
}

#[tokio::test(start_paused = true)]
async fn calls_gather_only_while_enough_batches_are_in_flight() {
    #[derive(Clone)]
    struct Read(Double);

    impl Batched for Read {
        type Context = Gate;
        type Answer = u32;
        const CONCURRENCY: usize = 2;

        async fn run_one(self, gate: &Gate) -> u32 {
            self.0.run_one(gate).await
        }

        async fn run_batch(calls: Vec<Self>, gate: &Gate) -> anyhow::Result<Vec<Option<u32>>> {
            let calls: Vec<_> = calls.into_iter().map(|it| it.0).collect();
            Double::run_batch(calls, gate).await
        }
    }

    let gate = Gate::letting_pass(0);
    let batches = Batches::default();
    let mut calls = [1, 2, 3, 4].map(|it| Box::pin(batches.run(Read(Double(it)), &gate)));
    for call in &mut calls {
        assert!(timeout(BATCH_WAIT / 10, call).await.is_err());
    }
    assert_eq!(gate.batches(), [[1], [2]]);
    gate.permits.add_permits(3);
    assert_eq!(join_all(calls).await, [2, 4, 6, 8]);
    assert_eq!(gate.batches()[2], [3, 4]);
}
