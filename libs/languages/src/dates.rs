//! Writes dates and times as a language's `language.ftl` says.

use chrono::{Datelike as _, Timelike as _};
use kernel::{Time, TimeZone};

use crate::{Language, Values};

impl Language {
    /// Writes a date: `28 May 2026`.
    pub fn date(&self, time: &Time, zone: TimeZone) -> String {
        let day = zone.day(time);
        let mut values = Values::new();
        values.set("day", day.day());
        values.set("paddedDay", format!("{:02}", day.day()));
        values.set("month", day.month());
        values.set("paddedMonth", format!("{:02}", day.month()));
        values.set("monthName", self.text(&format!("month-{}", day.month()), &[]));
        values.set("year", format!("{:04}", day.year()));
        self.message("format-date", &values).unwrap_or_default()
    }

    /// Writes the time of a day: `16:12 CEST`.
    pub fn time(&self, time: &Time, zone: TimeZone) -> String {
        let local = zone.local(time);
        let (is_afternoon, hour12) = local.hour12();
        let mut values = Values::new();
        values.set("hour", format!("{:02}", local.hour()));
        values.set("hour12", hour12);
        values.set("period", if is_afternoon { "pm" } else { "am" });
        values.set("minute", format!("{:02}", local.minute()));
        values.set("zone", zone.abbreviation(time));
        self.message("format-time", &values).unwrap_or_default()
    }

    /// Writes a date with the time of the day: `28 May 2026, 16:12 UTC`.
    pub fn date_and_time(&self, time: &Time, zone: TimeZone) -> String {
        let date = self.date(time, zone);
        let time = self.time(time, zone);
        self.text("format-date-and-time", &[("date", date.as_str()), ("time", time.as_str())])
    }
}

/// Writes a date and time for readers of any language: `2026-05-28 16:12 UTC`.
pub fn iso_date_and_time(time: &Time, zone: TimeZone) -> String {
    format!("{} {}", zone.local(time).format("%Y-%m-%d %H:%M"), zone.abbreviation(time))
}
