//! Reads booleans and times as databases write them.

use chrono::{DateTime, NaiveDate, NaiveDateTime, NaiveTime};
use kernel::Time;

pub(crate) fn parse_boolean(text: &str) -> Option<bool> {
    // MySQL writes a `BIT` as one byte.
    match text.to_ascii_lowercase().as_str() {
        "true" | "t" | "1" | "1.0" | "yes" | "y" | "\u{1}" => Some(true),
        "false" | "f" | "0" | "0.0" | "no" | "n" | "\0" | "\\0" => Some(false),
        _ => None,
    }
}

/// Parses a boolean, or the time at which it became true. Databases write the year 0, 1, 1900 or 1970 for "never".
pub(crate) fn parse_flag(text: &str) -> Option<bool> {
    let is_real = |time: Time| time > Time::UNIX_EPOCH + chrono::Duration::days(1);
    parse_boolean(text)
        .or_else(|| text.starts_with("0000-00-00").then_some(false))
        .or_else(|| parse_time(text).map(is_real))
}

/// Parses a time. Without an offset, it is UTC.
pub(crate) fn parse_time(text: &str) -> Option<Time> {
    if let Ok(number) = text.parse::<f64>() {
        // Epoch seconds or milliseconds from 1973 to 2286. Other numbers can be dates without separators.
        return match number as i64 {
            seconds @ 100_000_000..10_000_000_000 => DateTime::from_timestamp(seconds, 0),
            millis @ 100_000_000_000..10_000_000_000_000 => DateTime::from_timestamp_millis(millis),
            _ => None,
        };
    }
    let text = text.trim_end_matches(" UTC").trim_end_matches(" GMT").replacen('T', " ", 1);
    let with_offset = DateTime::parse_from_str(&text, "%F %T%.f %#z").map(|time| time.naive_utc());
    let time = with_offset
        .or_else(|_| NaiveDateTime::parse_from_str(&text, "%F %T%.f"))
        .or_else(|_| NaiveDateTime::parse_from_str(&text, "%F %R"))
        .or_else(|_| text.parse::<NaiveDate>().map(|date| date.and_time(NaiveTime::MIN)));
    Some(time.ok()?.and_utc())
}

pub(crate) const UNREADABLE_CREATION: &str = "created_at is left out: expected an ISO 8601 time";
