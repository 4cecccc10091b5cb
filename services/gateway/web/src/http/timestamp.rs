use kernel::{Malformed, Time};
use prost_types::Timestamp;
use serde::Serialize;
use utoipa::ToSchema;

/// A time in a response: RFC 3339 in UTC with milliseconds, such as `2024-05-28T16:12:10.831Z`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(transparent)]
#[schema(as = Timestamp, value_type = String, format = DateTime)]
pub struct Stamp(String);

impl Stamp {
    pub fn of(time: &Time) -> Self {
        Self(api::stamp(time))
    }
}

/// Converts a timestamp of a service; `None` if it is missing or outside the range of dates.
pub fn moment(timestamp: Option<Timestamp>) -> Option<Time> {
    api::time(&timestamp?)
}

/// Converts a timestamp of a service for a response; `None`, which becomes `null`, if it is not set.
pub fn stamp_of(timestamp: Option<Timestamp>) -> Option<Stamp> {
    moment(timestamp).as_ref().map(Stamp::of)
}

/// Parses a time in RFC 3339 format with any offset from UTC.
pub fn parse_stamp(text: &str) -> Result<Timestamp, Malformed> {
    let time: Time =
        text.parse().map_err(|_| Malformed("a time such as 2024-05-28T16:12:10.831Z"))?;
    // A leap second becomes the last nanosecond of the second before it.
    let nanos = time.timestamp_subsec_nanos().min(999_999_999);
    Ok(Timestamp { seconds: time.timestamp(), nanos: nanos.cast_signed() })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seconds: i64, nanos: i32) -> Option<String> {
        stamp_of(Some(Timestamp { seconds, nanos })).map(|Stamp(text)| text)
    }

    #[test]
    fn a_time_is_written_as_in_the_source() {
        assert_eq!(at(1_716_912_730, 831_000_000).unwrap(), "2024-05-28T16:12:10.831Z");
        assert_eq!(at(1_716_912_730, 0).unwrap(), "2024-05-28T16:12:10.000Z");
        assert_eq!(at(1_716_912_730, 831_999_999).unwrap(), "2024-05-28T16:12:10.831Z");
        assert_eq!(stamp_of(None), None);
    }

    #[test]
    fn a_time_is_read_with_any_offset() {
        let parsed = parse_stamp("2024-05-28T18:12:10.831+02:00").unwrap();
        assert_eq!(at(parsed.seconds, parsed.nanos).unwrap(), "2024-05-28T16:12:10.831Z");
        for bad in ["", "soon", "2024-05-28", "2024-05-28T16:12:10", "2024-02-30T00:00:00Z"] {
            assert!(parse_stamp(bad).is_err(), "{bad:?}");
        }
    }

    #[test]
    fn a_time_out_of_range_is_null_and_does_not_panic() {
        assert_eq!(at(i64::MAX, 0), None);
        assert_eq!(at(0, -1), None);
        assert_eq!(at(0, i32::MAX), None);
    }
}
