//! The rules by which releases up to 0.6.0 have stored days: version 2025b of the IANA database.

use chrono::NaiveDate;
use jiff::tz;

use super::{TimeZone, timestamp};
use crate::{Duration, Time};

/// The zones whose days now begin at another time, with their former rules as POSIX writes them.
const CHANGED: [(&str, &[&str]); 5] = [
    ("PST8PDT,M3.2.0,M11.1.0", &["America/Vancouver", "Canada/Pacific"]),
    (
        "MST7MDT,M3.2.0,M11.1.0",
        &["America/Edmonton", "America/Inuvik", "America/Yellowknife", "Canada/Mountain"],
    ),
    ("CST6CDT,M3.2.0,M11.1.0", &["America/Winnipeg", "America/Rainy_River", "Canada/Central"]),
    ("CST5CDT,M3.2.0/0,M11.1.0/1", &["America/Havana", "Cuba"]),
    // During Ramadan, these zones had UTC, as they now have all year. Those days need no move.
    ("<+01>-1", &["Africa/Casablanca", "Africa/El_Aaiun"]),
];

/// A time zone whose rules have changed since 2025b.
pub struct ChangedZone {
    pub zone: TimeZone,
    former_rules: tz::TimeZone,
}

impl ChangedZone {
    /// A time before the first of these changes: 1 September 2026.
    pub const SINCE: Time = Time::from_timestamp_secs(1_788_220_800).expect("a valid time");

    pub fn all() -> impl Iterator<Item = Self> {
        CHANGED.into_iter().flat_map(|(rules, names)| {
            let rules = tz::TimeZone::posix(rules).expect("the rules are valid");
            names.iter().map(move |name| Self { zone: TimeZone(name), former_rules: rules.clone() })
        })
    }

    /// Returns the present time of a day's first or last second, given its time by the former rules.
    ///
    /// Any other time stays as it is: somebody has chosen that moment, and not a day.
    pub fn keep_day(&self, time: Time) -> Time {
        if time < Self::SINCE {
            return time;
        }
        for until_midnight in [Duration::zero(), Duration::seconds(1)] {
            let boundary = time + until_midnight;
            let day = self.former_day(boundary);
            if self.former_day(boundary - Duration::nanoseconds(1)) != day {
                return self.zone.start_of(day) - until_midnight;
            }
        }
        time
    }

    fn former_day(&self, time: Time) -> NaiveDate {
        let offset = self.former_rules.to_offset(timestamp(&time));
        (time + Duration::seconds(offset.seconds().into())).date_naive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_first_and_the_last_second_of_a_changed_day_move() {
        for (name, stored, expected) in [
            ("America/Vancouver", "2027-01-15T08:00:00Z", "2027-01-15T07:00:00Z"),
            ("America/Vancouver", "2027-01-16T07:59:59Z", "2027-01-16T06:59:59Z"),
            ("America/Edmonton", "2027-01-16T06:59:59Z", "2027-01-16T05:59:59Z"),
            ("America/Winnipeg", "2027-01-16T05:59:59Z", "2027-01-16T04:59:59Z"),
            ("America/Havana", "2027-01-16T04:59:59Z", "2027-01-16T03:59:59Z"),
            ("America/Havana", "2027-03-14T04:59:59Z", "2027-03-14T03:59:59Z"),
            ("Africa/Casablanca", "2027-01-15T22:59:59Z", "2027-01-15T23:59:59Z"),
        ] {
            assert_eq!(keep_day(name, stored), expected.parse::<Time>().unwrap(), "{name}");
        }
        for (name, stored) in [
            ("America/Vancouver", "2027-07-16T06:59:59Z"),
            ("America/Vancouver", "2027-07-16T07:59:59Z"),
            ("America/Vancouver", "2027-01-16T07:59:59.5Z"),
            ("America/Vancouver", "2026-01-16T07:59:59Z"),
            ("America/Vancouver", "9999-12-31T23:59:59Z"),
            ("Africa/Casablanca", "2027-02-20T23:59:59Z"),
        ] {
            assert_eq!(keep_day(name, stored), stored.parse::<Time>().unwrap(), "{stored}");
        }
    }

    #[test]
    fn each_changed_zone_exists() {
        for ChangedZone { zone, .. } in ChangedZone::all() {
            assert_eq!(TimeZone::parse(zone.name()).ok(), Some(zone));
        }
    }

    fn keep_day(name: &str, stored: &str) -> Time {
        let changed = ChangedZone::all().find(|changed| changed.zone.name() == name);
        changed.unwrap().keep_day(stored.parse().unwrap())
    }
}
