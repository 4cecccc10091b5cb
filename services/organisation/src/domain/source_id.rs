//! An application's own identifier for an invitation.

use kernel::{Malformed, misleads};

/// Characters of an invitation's source ID.
const MAX_SOURCE_ID_LENGTH: usize = 200;

/// Parses the identifier that an application gives to an invitation.
///
/// It has at most 200 characters without control characters. Usher does not interpret it.
pub(crate) fn parse_source_id(text: &str) -> Result<String, Malformed> {
    let fits = text.chars().count() <= MAX_SOURCE_ID_LENGTH && !text.chars().any(misleads);
    let expected = Malformed("at most 200 characters without control characters");
    if fits { Ok(text.to_owned()) } else { Err(expected) }
}
