//! The form of the permissions that applications define.

use crate::Malformed;

/// Characters in the key of an application's permission.
const MAX_KEY_LENGTH: usize = 64;
const SEPARATORS: [char; 2] = ['.', ':'];

/// Parses the key of an application's permission, such as `people.read`, `read:bills` or `Files.Read.All`.
///
/// # Errors
///
/// Fails unless the text has at least two words, with a dot or a colon between them. So no standard scope is one.
pub fn parse_application_permission(text: &str) -> Result<&str, Malformed> {
    let is_word = |word: &str| {
        let fits = |b: u8| b.is_ascii_alphanumeric() || b == b'-' || b == b'_';
        !word.is_empty() && word.bytes().all(fits)
    };
    let is_key = text.contains(SEPARATORS) && text.split(SEPARATORS).all(is_word);
    let expected = Malformed(
        "words with dots or colons between them, such as people.read or read:people: at most 64 letters, digits, \
         hyphens and underscores",
    );
    if text.len() <= MAX_KEY_LENGTH && is_key { Ok(text) } else { Err(expected) }
}
