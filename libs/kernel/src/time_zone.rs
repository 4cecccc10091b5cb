//! IANA time zones, by the rules that are built into the program.

mod rules_2025b;

use std::sync::LazyLock;

use chrono::{Datelike as _, Days, NaiveDate, NaiveDateTime, NaiveTime};
use jiff::{
    Timestamp,
    tz::{self, AmbiguousOffset, Offset, TimeZoneDatabase},
};

use crate::{Duration, Malformed, Time};
pub use rules_2025b::ChangedZone;

/// The names of all time zones, sorted.
static NAMES: LazyLock<Vec<String>> = LazyLock::new(|| {
    let mut names =
        Vec::from_iter(TimeZoneDatabase::bundled().available().map(|name| name.to_string()));
    names.sort();
    names
});

/// A time zone of the IANA database, such as `Europe/Berlin`. The default is UTC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeZone(&'static str);

impl Default for TimeZone {
    fn default() -> Self {
        Self("UTC")
    }
}

impl TimeZone {
    /// Parses the name of a time zone.
    pub fn parse(name: &str) -> Result<Self, Malformed> {
        let index = NAMES.binary_search_by(|known| known.as_str().cmp(name));
        let index = index.map_err(|_| Malformed("a time zone such as Europe/Berlin"))?;
        Ok(Self(&NAMES[index]))
    }

    /// Returns the names from which people choose: those of places, and `UTC`.
    pub fn names() -> impl Iterator<Item = &'static str> {
        let is_place = |name: &&str| name.contains('/') && !name.starts_with("Etc/");
        NAMES.iter().map(String::as_str).filter(is_place).chain(["UTC"])
    }

    pub fn name(self) -> &'static str {
        self.0
    }

    /// Returns the day that a calendar in this zone shows.
    pub fn day(self, time: &Time) -> NaiveDate {
        self.local(time).date()
    }

    /// Returns the first moment of a day. Where clocks jump over midnight, that is the end of the jump.
    pub fn start_of(self, day: NaiveDate) -> Time {
        let midnight = day.and_time(NaiveTime::MIN).and_utc();
        let on_the_clock = Offset::UTC.to_datetime(timestamp(&midnight));
        let offset = match self.rules().to_ambiguous_timestamp(on_the_clock).offset() {
            AmbiguousOffset::Unambiguous { offset } => offset,
            AmbiguousOffset::Gap { before, .. } | AmbiguousOffset::Fold { before, .. } => before,
        };
        midnight - Duration::seconds(offset.seconds().into())
    }

    /// Returns the first moment of the Monday in the week of a time.
    pub fn start_of_week(self, time: &Time, weeks_before: u64) -> Time {
        let day = self.day(time);
        let days = u64::from(day.weekday().num_days_from_monday()) + 7 * weeks_before;
        self.start_of(day - Days::new(days))
    }

    /// Returns a time as the clocks of this zone show it.
    pub fn local(self, time: &Time) -> NaiveDateTime {
        let offset = self.rules().to_offset(timestamp(time));
        time.naive_utc() + Duration::seconds(offset.seconds().into())
    }

    /// Returns the zone's abbreviation at a time, such as `CEST` or `+04`.
    pub fn abbreviation(self, time: &Time) -> String {
        self.rules().to_offset_info(timestamp(time)).abbreviation().to_owned()
    }

    fn rules(self) -> tz::TimeZone {
        let rules = TimeZoneDatabase::bundled().get(self.0);
        rules.unwrap_or_else(|error| unreachable!("the name is from this database: {error}"))
    }
}

/// Returns the nearest time that jiff can hold. Its years end with 9999, and a last day there ends in 10000.
fn timestamp(time: &Time) -> Timestamp {
    let limit = if time.timestamp() < 0 { Timestamp::MIN } else { Timestamp::MAX };
    Timestamp::from_second(time.timestamp()).unwrap_or(limit)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn start(zone: &str, day: &str) -> String {
        TimeZone::parse(zone).unwrap().start_of(day.parse().unwrap()).to_rfc3339()
    }

    #[test]
    fn a_day_begins_at_midnight_in_its_zone_or_after_the_jump_of_the_clocks() {
        assert_eq!(start("Europe/Berlin", "2026-07-01"), "2026-06-30T22:00:00+00:00");
        assert_eq!(start("Europe/Berlin", "2026-01-01"), "2025-12-31T23:00:00+00:00");
        assert_eq!(start("America/Havana", "2026-03-08"), "2026-03-08T05:00:00+00:00");
        assert_eq!(start("America/Havana", "2026-11-01"), "2026-11-01T04:00:00+00:00");
        assert_eq!(start("Europe/Berlin", "+10000-01-01"), "9999-12-31T23:00:00+00:00");
    }

    #[test]
    fn the_rules_have_the_changes_of_2026() {
        assert_eq!(start("America/Vancouver", "2027-01-15"), "2027-01-15T07:00:00+00:00");
        assert_eq!(start("America/Edmonton", "2027-01-15"), "2027-01-15T06:00:00+00:00");
        assert_eq!(start("Africa/Casablanca", "2027-01-15"), "2027-01-15T00:00:00+00:00");
    }

    #[test]
    fn a_week_begins_on_the_monday_of_its_zone() {
        let sunday_in_london = "2026-06-07T22:30:00Z".parse().unwrap();
        let week = |zone| TimeZone::parse(zone).unwrap().start_of_week(&sunday_in_london, 0);
        assert_eq!(week("Europe/London").to_rfc3339(), "2026-05-31T23:00:00+00:00");
        assert_eq!(week("Europe/Berlin").to_rfc3339(), "2026-06-07T22:00:00+00:00");
    }

    #[test]
    fn every_offered_name_is_a_time_zone_and_a_city_alone_is_not() {
        assert!(TimeZone::names().all(|name| TimeZone::parse(name).unwrap().name() == name));
        assert!(TimeZone::parse("Berlin").is_err());
    }
}
