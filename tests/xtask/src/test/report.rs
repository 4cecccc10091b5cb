//! The end of a test run's output: the slowest tests, the failed ones, and the totals.

use std::{fmt, time::Duration};

use serde_json::Value;

/// The number of slow tests in the report.
const SLOWEST: usize = 10;

/// The durations and results of a test run.
pub struct Report {
    /// The slowest test comes first.
    tests: Vec<Test>,
    building: Duration,
    testing: Duration,
}

struct Test {
    name: String,
    seconds: f64,
    has_passed: bool,
}

impl Report {
    /// Reads the events of nextest, which are JSON Lines in the format of libtest.
    pub fn new(events: &str, building: Duration, testing: Duration) -> Self {
        let mut tests: Vec<_> = events.lines().filter_map(Test::finished).collect();
        tests.sort_by(|a, b| b.seconds.total_cmp(&a.seconds));
        Self { tests, building, testing }
    }
}

impl Test {
    /// Returns the test whose end an event tells, or `None` for other events.
    fn finished(event: &str) -> Option<Self> {
        let event: Value = serde_json::from_str(event).ok()?;
        let is_end =
            event["type"] == "test" && ["ok", "failed"].contains(&event["event"].as_str()?);
        // The name has the form `package::binary$test`.
        let (_, name) = event["name"].as_str()?.split_once("::")?;
        is_end.then(|| Self {
            name: name.replacen('$', " ", 1),
            seconds: event["exec_time"].as_f64().unwrap_or_default(),
            has_passed: event["event"] == "ok",
        })
    }
}

/// The last line is `N passed, N failed`, which continuous integration reads.
impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "\n seconds  slowest tests")?;
        for test in self.tests.iter().take(SLOWEST) {
            writeln!(f, "{:8.1}  {}", test.seconds, test.name)?;
        }
        writeln!(f, "\n{:8.1}  building", self.building.as_secs_f32())?;
        writeln!(f, "{:8.1}  testing\n", self.testing.as_secs_f32())?;
        let failed: Vec<_> = self.tests.iter().filter(|test| !test.has_passed).collect();
        for test in &failed {
            writeln!(f, "FAILED: {}", test.name)?;
        }
        write!(f, "{} passed, {} failed", self.tests.len() - failed.len(), failed.len())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_ten_slowest_tests_come_first_and_the_totals_last() {
        let event = |event: &str, number: u32| {
            let name = format!("db::contract$pages::test_{number}");
            json!({ "type": "test", "event": event, "name": name, "exec_time": number }).to_string()
        };
        let mut events: Vec<_> = (2..=12).map(|number| event("ok", number)).collect();
        events.extend([event("started", 1), event("failed", 1), event("ignored", 13)]);
        events.push(r#"{"type":"suite","event":"failed","passed":11,"failed":1}"#.to_owned());
        let report = Report::new(&events.join("\n"), Duration::ZERO, Duration::ZERO).to_string();
        let lines: Vec<_> = report.trim_start().lines().collect();
        assert_eq!(lines[1], "    12.0  contract pages::test_12");
        assert_eq!(lines[10..12], ["     3.0  contract pages::test_3", ""]);
        assert!(
            report.ends_with("FAILED: contract pages::test_1\n11 passed, 1 failed"),
            "{report}"
        );
    }
}
