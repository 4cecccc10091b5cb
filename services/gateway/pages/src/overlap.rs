//! The times for which the earlier of two secrets can stay valid.

use gateway_web::translate;
use prost_types::Duration;

/// The choices: the value in the form, the seconds, and the words for people.
const OVERLAPS: [(&str, i64, &str); 4] = [
    ("day", 86_400, "overlap-day"),
    ("week", 604_800, "overlap-week"),
    ("month", 2_592_000, "overlap-month"),
    ("none", 0, "overlap-none"),
];

/// Returns the value of each choice in the form `overlap`, with its words.
pub(crate) fn choices() -> [(&'static str, String); 4] {
    OVERLAPS.map(|(value, _, message)| (value, translate(message)))
}

/// Returns the time for a value. `None` if the earlier secret expires at once.
pub(crate) fn chosen(value: &str) -> Option<Duration> {
    let (_, seconds, _) = OVERLAPS.into_iter().find(|(known, ..)| *known == value)?;
    (seconds > 0).then_some(Duration { seconds, nanos: 0 })
}
