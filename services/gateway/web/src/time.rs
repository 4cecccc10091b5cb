//! Times as people say them, and days as they type them, in the reader's time zone unless another is given.

use chrono::NaiveDate;
use kernel::{Duration, Time, TimeZone};
use prost_types::Timestamp;

use crate::{
    escape,
    http::timestamp::moment,
    language::{self, translate, translate_count, translate_with},
    request_context,
};

/// Returns a message with the variable `when`, such as "joined 3 days ago", as markup. Its title is the exact time.
pub fn said(message: &str, at: &Option<Timestamp>) -> String {
    said_in(message, at, request_context::time_zone())
}

/// Returns a message as [`said`] does, by the calendar of a time zone.
pub fn said_in(message: &str, at: &Option<Timestamp>, zone: TimeZone) -> String {
    moment(*at)
        .map(|at| {
            element(
                &at,
                &translate_with(message, "when", &when(&at, &request_context::now(), zone)),
            )
        })
        .unwrap_or_default()
}

/// Returns a message with the variable `time`, which has the date and the time of day, as markup.
pub fn exactly(message: &str, at: &Option<Timestamp>) -> String {
    let say = |at: Time| translate_with(message, "time", &language::date_and_time(&at));
    moment(*at).map(|at| element(&at, &say(at))).unwrap_or_default()
}

/// Returns a time such as "3 days ago", as markup. Its title is the exact time.
pub fn near(at: &Option<Timestamp>) -> String {
    moment(*at)
        .map(|at| element(&at, &when(&at, &request_context::now(), request_context::time_zone())))
        .unwrap_or_default()
}

/// Returns the date of a time that people plan by, as markup. Its title is the exact time.
pub fn day(at: &Option<Timestamp>) -> String {
    moment(*at).map(|at| element(&at, &language::date(&at))).unwrap_or_default()
}

/// Returns the time that is left, such as "for 2 days", as markup. Its title is the exact time.
pub fn left(until: &Option<Timestamp>) -> String {
    moment(*until)
        .map(|at| element(&at, &span("time-for", at - request_context::now())))
        .unwrap_or_default()
}

/// Says when the last of some waiting emails should leave, or that this is unknown.
pub fn backlog_end(at: Option<Time>) -> String {
    match at {
        Some(at) => translate_with("mail-backlog.end", "time", &language::date_and_time(&at)),
        None => translate("mail-backlog.unknown"),
    }
}

fn element(at: &Time, words: &str) -> String {
    format!(
        "<time datetime=\"{}\" title=\"{}\">{words}</time>",
        api::stamp(at),
        escape::html(&language::date_and_time(at))
    )
}

/// Says when something happens: by hours within a day, by the calendar within a month, and otherwise by its date.
fn when(at: &Time, now: &Time, zone: TimeZone) -> String {
    let days = zone.day(at) - zone.day(now);
    let distance = (*at - *now).abs();
    let direction = if at > now { "time-in" } else { "time-ago" };
    match days.num_days() {
        _ if distance < Duration::minutes(1) => translate("time-now"),
        _ if distance < Duration::days(1) => span(direction, distance),
        -30..=30 => span(direction, days.abs().max(Duration::days(1))),
        _ => translate_with("time-on", "date", &language::current().date(at, zone)),
    }
}

/// Writes a length of time in the nearest whole minutes, hours or days. The message has an attribute for each.
fn span(message: &str, length: Duration) -> String {
    let minutes = usize::try_from((length.num_seconds() + 30) / 60).unwrap_or_default();
    match minutes {
        0..55 => translate_count(&format!("{message}.minutes"), minutes.max(1)),
        55..1_410 => translate_count(&format!("{message}.hours"), (minutes + 30) / 60),
        _ => translate_count(&format!("{message}.days"), (minutes + 720) / 1_440),
    }
}

/// Returns the day that is some days before today, as a field for dates has it.
pub fn field_before(days: i64) -> String {
    (request_context::time_zone().day(&request_context::now()) - Duration::days(days)).to_string()
}

/// Returns the first moment of the day in a field for dates.
pub fn start_of(field: &str, zone: TimeZone) -> Option<Timestamp> {
    Some(api::timestamp(zone.start_of(parse_day(field)?)))
}

/// Returns the last second of the day in a field for dates.
pub fn end_of(field: &str, zone: TimeZone) -> Option<Timestamp> {
    let next = zone.start_of(parse_day(field)?.succ_opt()?);
    Some(api::timestamp(next - Duration::seconds(1)))
}

fn parse_day(field: &str) -> Option<NaiveDate> {
    field
        .parse()
        .ok()
        .filter(|_| field.len() == 10 && field.starts_with(|it: char| it.is_ascii_digit()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_written_as_people_say_them() {
        let now: Time = "2026-06-10T12:00:00Z".parse().unwrap();
        for (minutes, words) in [
            (0, "just now"),
            (-1, "a minute ago"),
            (-40, "40 minutes ago"),
            (-59, "an hour ago"),
            (-25 * 60, "yesterday"),
            (-3 * 24 * 60, "3 days ago"),
            (48 * 60 - 1, "in 2 days"),
            (-40 * 24 * 60, "on 1 May 2026"),
        ] {
            assert_eq!(when(&(now + Duration::minutes(minutes)), &now, TimeZone::default()), words);
        }
        assert_eq!(span("time-for", Duration::seconds(3_590)), "for one hour");
    }
}
