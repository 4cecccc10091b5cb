//! Decides whether a timer keeps failing. `usher status`, the status page and the alert only read the result.

use crate::Gauge;

/// Consecutive failed runs after which a timer is reported as failing.
const MIN_FAILED_RUNS: u32 = 5;

/// The gauge `usher_timer_failing{service,timer}` of one timer, or of a loop with a schedule of its own.
pub struct TimerHealth<'a> {
    labels: [(&'static str, &'a str); 2],
    failing: Gauge,
    failures: u32,
}

impl<'a> TimerHealth<'a> {
    /// Creates the gauge for a name of the form `service.purpose`.
    pub fn new(name: &'a str) -> Self {
        let service = name.split_once('.').map_or(name, |(service, _)| service);
        let failing =
            Gauge::new("usher_timer_failing", "1 while a timer keeps failing, otherwise 0");
        Self { labels: [("service", service), ("timer", name)], failing, failures: 0 }
    }

    /// Records the outcome of a run.
    pub fn record(&mut self, has_succeeded: bool) {
        self.failures = if has_succeeded { 0 } else { self.failures.saturating_add(1) };
        self.failing.set(&self.labels, f64::from(self.failures >= MIN_FAILED_RUNS));
    }
}
