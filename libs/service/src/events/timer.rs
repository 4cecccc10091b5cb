//! Timers: scheduled background work that polls for due rows.

use std::{future::Future, sync::Arc, time::Duration};

use db::DbErr;
use futures::future::BoxFuture;
use tokio_util::sync::CancellationToken;

use crate::{
    deadline,
    telemetry::{Instruments, label},
};

/// The default interval between two polls when nothing is due.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The longest backoff after consecutive failures, before jitter.
const BACKOFF_CAP: Duration = Duration::from_secs(30);
/// The time limit for one run, including the time to reconnect to the database.
const RUN_DEADLINE: Duration = Duration::from_secs(45);

type Work = Arc<dyn Fn() -> BoxFuture<'static, Result<bool, DbErr>> + Send + Sync>;

/// Work that is done when it is due, such as a reminder after some days.
///
/// The work reads the injected clock, does some of what is due, and returns true if more may be due at once.
/// Several instances run it at the same time, and a run may be interrupted at any point. So the work must
/// claim each due row with a conditional update, in the same transaction as its effect.
#[derive(Clone)]
pub struct Timer {
    name: &'static str,
    work: Work,
    poll: Duration,
}

impl Timer {
    /// Creates a timer. Its name, as `service.purpose`, appears in logs and metrics.
    pub fn new<F>(name: &'static str, work: F) -> Self
    where
        F: Fn() -> BoxFuture<'static, Result<bool, DbErr>> + Send + Sync + 'static,
    {
        Self { name, work: Arc::new(work), poll: POLL_INTERVAL }
    }

    /// Sets the poll interval, instead of one second.
    pub fn every(self, poll: Duration) -> Self {
        Self { poll, ..self }
    }

    /// Runs the work until `stop` is cancelled, and finishes a run that has begun.
    ///
    /// The next run follows at once while there is more to do, otherwise after the poll interval. After consecutive
    /// failures, the backoff grows to about 30 s.
    pub(crate) async fn run(self, instruments: Instruments, stop: CancellationToken) {
        let failed = [label("timer", self.name), label("outcome", "failed")];
        instruments.timer_runs.add(0, &failed);
        let mut failures = 0;
        while !stop.is_cancelled() {
            let outcome = bounded((self.work)()).await;
            let word = match outcome {
                Ok(true) => "more",
                Ok(false) => "idle",
                Err(_) => "failed",
            };
            let labels = [label("timer", self.name), label("outcome", word)];
            instruments.timer_runs.add(1, &labels);
            let pause = match outcome {
                Ok(more) => {
                    failures = 0;
                    if more { Duration::ZERO } else { self.poll }
                }
                Err(error) => {
                    // Jitter keeps instances that lost the database together from all returning at once.
                    let pause = backoff_after(failures).mul_f64(rand::random_range(0.5..1.5));
                    failures += 1;
                    tracing::warn!(timer = self.name, %error, ?pause, "a timer's run failed");
                    pause
                }
            };
            let _ = tokio::time::timeout(pause, stop.cancelled()).await;
        }
    }
}

/// Returns the backoff after a failure: 1 s, 2 s, 4 s, … 30 s. `failures` counts the earlier consecutive ones.
fn backoff_after(failures: u32) -> Duration {
    POLL_INTERVAL.saturating_mul(2_u32.saturating_pow(failures)).min(BACKOFF_CAP)
}

async fn bounded(run: impl Future<Output = Result<bool, DbErr>>) -> Result<bool, DbErr> {
    let late = || Err(DbErr::Custom("the run timed out after 45 s".to_owned()));
    deadline::within(RUN_DEADLINE, run).await.unwrap_or_else(late)
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;

    use tokio::{sync::Notify, time::Instant};

    use super::*;

    fn failed() -> Result<bool, DbErr> {
        Err(DbErr::Custom("down".to_owned()))
    }

    /// Runs a timer with these results, and returns the seconds between one run and the next.
    async fn pauses(answers: Vec<Result<bool, DbErr>>) -> Vec<f64> {
        let begun = Instant::now();
        let stop = CancellationToken::new();
        let stopping = stop.clone();
        let runs = Arc::new(Mutex::new(Vec::new()));
        let answers = Mutex::new(answers.into_iter());
        let noted = runs.clone();
        let timer = Timer::new("test.timer", move || {
            noted.lock().unwrap().push(begun.elapsed().as_secs_f64());
            let answer = answers.lock().unwrap().next().unwrap_or_else(|| {
                stopping.cancel();
                Ok(true)
            });
            Box::pin(async { answer })
        });
        timer.run(Instruments::new(), stop).await;
        runs.lock().unwrap().windows(2).map(|runs| runs[1] - runs[0]).collect()
    }

    fn assert_about(pauses: &[f64], expected: &[f64]) {
        assert_eq!(pauses.len(), expected.len());
        for (pause, expected) in pauses.iter().zip(expected) {
            // The clock ticks in milliseconds.
            let about = expected * 0.5..=expected * 1.5 + 0.002;
            assert!(about.contains(pause), "{pauses:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn due_work_is_done_at_once_and_then_checked_every_second() {
        let answers = vec![Ok(true), Ok(true), Ok(false), Ok(false), Ok(true)];
        let whole: Vec<_> = pauses(answers).await.into_iter().map(f64::round).collect();
        assert_eq!(whole, [0.0, 0.0, 1.0, 1.0, 0.0]);
    }

    #[tokio::test(start_paused = true)]
    async fn the_backoff_grows_with_failures_and_resets_after_a_success() {
        let mut answers: Vec<_> = (0..7).map(|_| failed()).collect();
        answers.extend([Ok(false), failed()]);
        let pauses = pauses(answers).await;
        assert_about(&pauses, &[1.0, 2.0, 4.0, 8.0, 16.0, 30.0, 30.0, 1.0, 1.0]);
    }

    #[tokio::test(start_paused = true)]
    async fn timers_that_fail_together_retry_at_different_times() {
        let failures = || (0..7).map(|_| failed()).collect();
        assert_ne!(pauses(failures()).await, pauses(failures()).await);
    }

    #[tokio::test(start_paused = true)]
    async fn a_run_that_hangs_is_cancelled_and_retried() {
        let stop = CancellationToken::new();
        let runs = Arc::new(Mutex::new(0));
        let stopping = stop.clone();
        let begun = Instant::now();
        let timer = Timer::new("test.timer", move || {
            let mut runs = runs.lock().unwrap();
            *runs += 1;
            match *runs {
                1 => Box::pin(std::future::pending()),
                _ => {
                    stopping.cancel();
                    Box::pin(async { Ok(false) })
                }
            }
        });
        timer.run(Instruments::new(), stop).await;
        let pause = begun.elapsed() - RUN_DEADLINE;
        assert_about(&[pause.as_secs_f64()], &[1.0]);
    }

    #[tokio::test]
    async fn a_stopping_timer_finishes_the_run_that_it_has_begun() {
        let stop = CancellationToken::new();
        let begun = Arc::new(Notify::new());
        let finish = Arc::new(Notify::new());
        let started = begun.clone();
        let finished = finish.clone();
        let timer = Timer::new("test.timer", move || {
            let started = started.clone();
            let finished = finished.clone();
            Box::pin(async move {
                started.notify_one();
                finished.notified().await;
                Ok(true)
            })
        });
        let running = tokio::spawn(timer.run(Instruments::new(), stop.clone()));
        begun.notified().await;
        stop.cancel();
        tokio::task::yield_now().await;
        assert!(!running.is_finished(), "the timer waits for its run");
        finish.notify_one();
        tokio::time::timeout(Duration::from_secs(10), running)
            .await
            .expect("the timer ends")
            .unwrap();
    }
}
