//! Reads the beginning and the end of a membership from requests.

use kernel::{Fields, Malformed, Time};
use prost_types::Timestamp;

use crate::domain::validity::Validity;

/// Reads the period of a new membership from two fields. Both times must be in the future, and the end after
/// the beginning.
pub(crate) fn read_validity(
    fields: &mut Fields,
    valid_from: Option<Timestamp>,
    expires_at: Option<Timestamp>,
    now: Time,
) -> Option<Validity> {
    let valid_from = read_moment(fields, "valid_from", valid_from, now);
    let expires_at = read_moment(fields, "expires_at", expires_at, now);
    let validity = Validity { valid_from: valid_from?, expires_at: expires_at? };
    let fits = validity.ends_after_beginning();
    fields.read("expires_at", if fits { Ok(validity) } else { Err(AFTER_BEGINNING) })
}

/// The violation for an end that is not after the beginning.
pub(crate) const AFTER_BEGINNING: Malformed = Malformed("a time after the beginning");

/// Reads an optional time, which must be in the future. It is cut to whole microseconds, as databases store
/// it.
pub(crate) fn read_moment(
    fields: &mut Fields,
    field: &str,
    moment: Option<Timestamp>,
    now: Time,
) -> Option<Option<Time>> {
    let Some(moment) = moment else { return Some(None) };
    let nanos = moment.nanos - moment.nanos % 1000;
    let fits = moment.seconds <= LAST_SECOND && (0..1_000_000_000).contains(&nanos);
    let at = api::time(&Timestamp { nanos, ..moment }).filter(|at| fits && *at > now);
    let expected = Malformed("a time in the future, up to the year 9999");
    fields.read(field, at.ok_or(expected)).map(Some)
}

/// The last second of the year 9999, the largest protobuf timestamp.
const LAST_SECOND: i64 = 253_402_300_799;
