//! Reads days and times.

use chrono::{Datelike as _, NaiveDate, NaiveTime};
use kernel::{Duration, Time, TimeZone};
use prost_types::Timestamp;

use crate::{
    cells::excerpt,
    meaning::{is_in, words},
};

/// The months in English, German, French, Dutch and Spanish, without accents.
const MONTHS: [&str; 12] = [
    "jan january januar janner janvier janv januari enero",
    "feb febr february februar feber fevrier fevr februari febrero",
    "mar march marz maerz mrz mars maart mrt marzo",
    "apr april avril avr abril",
    "may mai mei mayo",
    "jun june juni juin junio",
    "jul july juli juillet juil julio",
    "aug august aout augustus agosto",
    "sep sept september septembre septiembre",
    "oct october okt oktober octobre octubre",
    "nov november novembre noviembre",
    "dec december dez dezember decembre diciembre",
];
/// Words in a long date that add nothing.
const FILLERS: &str = "monday tuesday wednesday thursday friday saturday sunday mon tue wed thu fri \
                       sat sun montag dienstag mittwoch donnerstag freitag samstag sonntag mo di mi \
                       do fr sa so the of at den um de";

/// Reads the start of a period. A day begins at midnight in the zone.
pub(crate) fn start(text: &str, zone: TimeZone) -> Result<Timestamp, String> {
    moment(text, |day| zone.start_of(day))
}

/// Reads the end of a period. A day ends with its last second in the zone.
pub(crate) fn end(text: &str, zone: TimeZone) -> Result<Timestamp, String> {
    moment(text, |day| {
        let next = day + Duration::days(1);
        // HR systems write 9999-12-31 for "never". West of Greenwich, its end is no valid timestamp.
        let zone = if next.year() > 9_999 { TimeZone::default() } else { zone };
        zone.start_of(next) - Duration::seconds(1)
    })
}

/// Reads a time, which is in UTC unless it has a zone, or a day.
fn moment(text: &str, of_day: impl Fn(NaiveDate) -> Time) -> Result<Timestamp, String> {
    if let Ok(at) = text.parse::<Time>() {
        return Ok(api::timestamp(at));
    }
    let expected = || format!("expected a date such as 2026-01-31, found {:?}", excerpt(text));
    let (date, time) = split_time(text);
    let day = match *days(date) {
        [] => return Err(expected()),
        [day] => day,
        [day, other, ..] => {
            return Err(format!("{:?} can mean two days. Write {day} or {other}", excerpt(text)));
        }
    };
    if time.is_empty() {
        return Ok(api::timestamp(of_day(day)));
    }
    let formats = ["%H:%M:%S%.f", "%H:%M", "%H:%M Uhr", "%I:%M:%S %p", "%I:%M %p"];
    let time = formats.iter().find_map(|it| NaiveTime::parse_from_str(time, it).ok());
    let time = time.ok_or_else(expected)?;
    // Databases and spreadsheets write a day as its midnight.
    Ok(api::timestamp(if time == NaiveTime::MIN {
        of_day(day)
    } else {
        day.and_time(time).and_utc()
    }))
}

/// Splits a text into the date and the time, which may be empty.
pub(crate) fn split_time(text: &str) -> (&str, &str) {
    let gap = text.find(':').and_then(|colon| text[..colon].rfind([' ', 'T']));
    gap.map_or((text, ""), |at| (text[..at].trim_end_matches([',', ' ']), &text[at + 1..]))
}

/// Returns each day that a date can mean. The year needs four digits.
pub(crate) fn days(date: &str) -> Vec<NaiveDate> {
    let is_weekday = |word: &str| is_in(FILLERS, &word.trim_end_matches(['.', ',']).to_lowercase());
    let date = date.split_once(' ').filter(|(it, _)| is_weekday(it)).map_or(date, |(_, rest)| rest);
    let formats =
        ["%Y-%m-%d", "%Y/%m/%d", "%d.%m.%Y", "%d/%m/%Y", "%m/%d/%Y", "%d-%m-%Y", "%m-%d-%Y"];
    let days = formats.iter().filter_map(|it| NaiveDate::parse_from_str(date, it).ok());
    let days = days.chain(with_month_name(date));
    let mut days: Vec<_> = days.filter(|it| (1_900..=9_999).contains(&it.year())).collect();
    days.dedup();
    days
}

/// Reads `31 Aug 2027`, `August 31st, 2027` or `Dienstag, 31. August 2027`.
fn with_month_name(date: &str) -> Option<NaiveDate> {
    let (numbers, names): (Vec<_>, Vec<_>) = words(date)
        .into_iter()
        .filter(|it| !is_in(FILLERS, it))
        .partition(|it| it.starts_with(char::is_numeric));
    let ([first, second], [name]) = (&*numbers, &*names) else { return None };
    let (month, _) = (1..).zip(MONTHS).find(|(_, names)| is_in(names, name))?;
    let read = |day: &str, year: &str| {
        let day =
            ["st", "nd", "rd", "th"].iter().find_map(|it| day.strip_suffix(it)).unwrap_or(day);
        NaiveDate::from_ymd_opt(year.parse().ok()?, month, day.parse().ok()?)
    };
    read(first, second).or_else(|| read(second, first))
}
