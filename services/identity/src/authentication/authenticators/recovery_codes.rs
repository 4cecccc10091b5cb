use kernel::{Sealed, Uuid, sha256};

use crate::{
    Identity,
    entity::factor::{self, Kind},
};

/// The letters and digits that nobody mistakes for each other.
const ALPHABET: &[u8; 30] = b"23456789abcdefghjkmnpqrstvwxyz";

/// Returns the ten recovery codes that belong to an identifier, as people read them.
///
/// They are derived, so a challenge can show them again until it is completed. A code has 16 characters, which are 78
/// bits. So a fast hash is enough for the database, and checking a code needs no secret key.
pub(crate) fn derive(identity: &Identity, id: Uuid) -> Vec<String> {
    let derive_one = |generation| {
        let secret = identity.recovery_key.secret(Sealed { id, generation });
        let letter = |pair: &[u8]| {
            char::from(
                ALPHABET[(usize::from(pair[0]) << 8 | usize::from(pair[1])) % ALPHABET.len()],
            )
        };
        Vec::from_iter(secret.chunks(8).map(|group| String::from_iter(group.chunks(2).map(letter))))
            .join("-")
    };
    (1..=10).map(derive_one).collect()
}

/// Returns the rows for the recovery codes of a user.
pub(crate) fn rows(identity: &Identity, user: Uuid, codes: &[String]) -> Vec<factor::Model> {
    let row = |code: &String| {
        factor::Model::new(&identity.clock, user, Kind::RecoveryCode, hash(user, code))
    };
    codes.iter().map(row).collect()
}

/// Returns the hash of a code in lower case.
pub(crate) fn hash(user: Uuid, code: &str) -> Vec<u8> {
    sha256(format!("{user} {}", code.replace('-', "")).as_bytes()).to_vec()
}
