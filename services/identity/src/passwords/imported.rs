//! Password hashes of other systems: Argon2, bcrypt, PBKDF2 and scrypt.
//!
//! Such a hash is stored as the other system wrote it, after a prefix, until the first sign-in replaces it. The import
//! and each sign-in read it with the same parser, so the bounds in [`formats`] hold for both.

use std::num::NonZeroU32;

use argon2::{Argon2, password_hash::phc::Output};
use ring::{digest, pbkdf2};
use secrecy::{ExposeSecret as _, SecretString};

use super::hashing::{Memory, compute, is_outdated};

mod formats;
mod scrypt_thread;
#[cfg(test)]
mod tests;

/// Marks an imported hash in `users.password_hash`.
const PREFIX: &str = "imported:";

/// Checks a hash as another system stores it, without hashing. Returns the value for `users.password_hash`.
///
/// A hash that Usher could have made today is stored as it is. Errors: a reason for the operator, which never quotes
/// the hash.
pub(crate) fn admit(text: &str) -> Result<String, &'static str> {
    formats::parse(text)?;
    Ok(if is_outdated(text) { format!("{PREFIX}{text}") } else { text.to_owned() })
}

/// Returns a value of `users.password_hash` as an export writes it, and as [`admit`] reads it.
pub(crate) fn exported(stored: &str) -> &str {
    stored.strip_prefix(PREFIX).unwrap_or(stored)
}

/// A hash of another system, whose parameters are within their bounds.
pub(super) enum ImportedHash {
    Argon2 {
        argon2: Argon2<'static>,
        salt: Vec<u8>,
        key: Output,
    },
    Bcrypt {
        text: String,
        /// True if the input is the password's SHA-256 in lower-case hex, as in Django's `bcrypt_sha256`.
        is_prehashed: bool,
    },
    Pbkdf2 {
        algorithm: pbkdf2::Algorithm,
        iterations: NonZeroU32,
        salt: Vec<u8>,
        key: Output,
    },
    Scrypt {
        params: scrypt::Params,
        salt: Vec<u8>,
        key: Output,
    },
}

impl ImportedHash {
    /// Reads a value of `users.password_hash`. `None` if it is not imported, or not valid.
    pub(super) fn from_stored(stored: &str) -> Option<Self> {
        formats::parse(stored.strip_prefix(PREFIX)?).ok()
    }

    /// Returns the memory that [`Self::matches`] takes, in KiB.
    pub(super) fn memory_kib(&self) -> usize {
        match self {
            Self::Argon2 { argon2, .. } => argon2.params().block_count(),
            Self::Scrypt { params, .. } => ((params.r() as usize) << params.log_n()) / 8,
            Self::Bcrypt { .. } | Self::Pbkdf2 { .. } => 0,
        }
    }

    /// Returns true if the password, exactly as it is, has this hash. Every comparison takes constant time.
    pub(super) fn matches(&self, memory: &mut Memory, password: &SecretString) -> bool {
        let bytes = password.expose_secret().as_bytes();
        match self {
            Self::Argon2 { argon2, salt, key } => {
                compute(memory, argon2, password, salt, key.len()).is_ok_and(|it| it == *key)
            }
            // Only the first 72 bytes count, as they did when the hash was made.
            Self::Bcrypt { text, is_prehashed: false } => {
                bcrypt::verify(bytes, text).unwrap_or(false)
            }
            Self::Bcrypt { text, is_prehashed: true } => {
                let digest = digest::digest(&digest::SHA256, bytes);
                let hex: String = digest.as_ref().iter().map(|it| format!("{it:02x}")).collect();
                bcrypt::verify(hex, text).unwrap_or(false)
            }
            Self::Pbkdf2 { algorithm, iterations, salt, key } => {
                pbkdf2::verify(*algorithm, *iterations, salt, bytes, key.as_bytes()).is_ok()
            }
            Self::Scrypt { params, salt, key } => {
                let derived = scrypt_thread::derive(password, salt, *params, key.len());
                derived.and_then(|it| Output::new(&it).ok()).is_some_and(|it| it == *key)
            }
        }
    }
}
