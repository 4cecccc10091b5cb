use kernel::{Clock, Uuid, sha256};
use rand::seq::IndexedRandom;

use crate::entity::factor::{self, Kind};

/// The letters and digits that nobody mistakes for each other.
const ALPHABET: &[u8] = b"23456789abcdefghjkmnpqrstvwxyz";

/// Creates ten recovery codes. Returns them as people read them, and their rows.
///
/// A code has 16 characters, which are 78 bits. So a fast hash is enough, and it needs no secret key.
pub(super) fn create(clock: &Clock, user: Uuid) -> (Vec<String>, Vec<factor::Model>) {
    let letter = |_| ALPHABET.choose(&mut rand::rng()).map_or('2', |byte| char::from(*byte));
    let create_one = |_| {
        let groups = [(); 4].map(|()| String::from_iter([(); 4].map(letter)));
        let row = factor::Model::new(clock, user, Kind::RecoveryCode, hash(user, &groups.concat()));
        (groups.join("-"), row)
    };
    (0..10).map(create_one).unzip()
}

/// Returns the hash of a code in lower case and without hyphens.
pub(super) fn hash(user: Uuid, code: &str) -> Vec<u8> {
    sha256(format!("{user} {code}").as_bytes()).to_vec()
}
