use std::{future::Future, time::Duration};

use tokio::time::{Instant, sleep};

/// Waits until `done` returns true, or until `count` has not grown for `patience`.
///
/// It returns the time at which the count last grew. Use it for work elsewhere that may or may not continue.
pub async fn settled(
    patience: Duration,
    mut count: impl FnMut() -> usize,
    mut done: impl FnMut() -> bool,
) -> Instant {
    let (mut grown, mut last) = (Instant::now(), count());
    while !done() && grown.elapsed() < patience {
        sleep(Duration::from_millis(100)).await;
        let now = count();
        if now > last {
            (grown, last) = (Instant::now(), now);
        }
    }
    grown
}

/// Waits until a condition returns a value, and panics after 90 s with `what` in the message.
///
/// Use it for work elsewhere that takes its own time, such as a mail that arrives.
pub async fn eventually<T, F: Future<Output = Option<T>>>(
    what: &str,
    mut condition: impl FnMut() -> F,
) -> T {
    let deadline = Instant::now() + Duration::from_secs(90);
    let mut pause = Duration::from_millis(5);
    loop {
        if let Some(value) = condition().await {
            return value;
        }
        assert!(Instant::now() < deadline, "this did not happen within 90 s: {what}");
        sleep(pause).await;
        // Frequent questions would take the processor from the work that they wait for.
        pause = (pause * 5 / 4).min(Duration::from_millis(50));
    }
}
