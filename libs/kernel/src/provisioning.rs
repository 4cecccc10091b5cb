//! The provisioning account, and the keys and secrets that an operator chooses.

use uuid::Uuid;

use crate::Malformed;

/// The identifier of the provisioning account. No table has the account, so no RPC can change it.
pub const PROVISIONING_ID: Uuid = Uuid::from_u128(0x100);

/// The name with which the provisioning account gets its tokens.
pub const PROVISIONING_NAME: &str = "provisioning";

/// Characters of the key of a role or a resource.
const MAX_KEY_LENGTH: usize = 64;

/// Characters of a secret that an operator chooses for an application or a service account.
const MAX_SECRET_LENGTH: usize = 256;

/// Returns true for the identifiers that Usher keeps for itself, such as [`PROVISIONING_ID`].
pub fn is_reserved_id(id: Uuid) -> bool {
    id.as_u128() <= 0xffff
}

/// Parses the key of a role or a resource: a letter, then up to 63 letters, digits, hyphens and underscores.
pub fn parse_key(text: &str) -> Result<String, Malformed> {
    let fits = text.len() <= MAX_KEY_LENGTH
        && text.starts_with(|c: char| c.is_ascii_alphabetic())
        && text.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-' || b == b'_');
    let expected = Malformed("a key: a letter, then up to 63 letters, digits, - and _");
    if fits { Ok(text.to_owned()) } else { Err(expected) }
}

/// Parses a secret that an operator has chosen. Only a fast hash of it is stored, so it must be long.
pub fn parse_chosen_secret(text: &str) -> Result<String, Malformed> {
    let fits = (32..=MAX_SECRET_LENGTH).contains(&text.len())
        && text.bytes().all(|b| b.is_ascii_graphic());
    let expected = Malformed("32 to 256 visible ASCII characters, as from `openssl rand -hex 32`");
    if fits { Ok(text.to_owned()) } else { Err(expected) }
}
