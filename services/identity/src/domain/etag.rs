//! Etags that are derived from the content of a row.
//!
//! Unlike a column with a version, they need no upkeep by each statement that changes the row.

/// Returns the etag of a row with these values.
pub(crate) fn of(values: &[&str]) -> String {
    let hash = kernel::sha256(values.join("\0").as_bytes());
    format!("{:016x}", u64::from_be_bytes(std::array::from_fn(|index| hash[index])))
}

/// Returns true if a change may go on: the caller's etag is the current one, or empty.
///
/// The caller can name several with commas between them, as the header `If-Match` can.
pub(crate) fn matches(given: &str, current: &str) -> bool {
    given.is_empty() || given.split(',').any(|it| it == current)
}
