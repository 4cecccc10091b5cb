//! Password hashes of other systems: Argon2, bcrypt, PBKDF2 and scrypt.
//!
//! Such a hash is stored in its standard spelling, after a prefix, until the first sign-in replaces it. The import
//! and each sign-in read it with the same parser, so the bounds in [`formats`] hold for both.
//!
//! MD5, plain SHA, phpass, Drupal's hashes, SHA-crypt, yescrypt and Firebase's scrypt are unsupported.

use std::num::NonZeroU32;

use argon2::{Argon2, password_hash::phc::Output};
use aws_lc_rs::{digest, hmac, pbkdf2};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use secrecy::{ExposeSecret as _, SecretString};
use unicode_normalization::UnicodeNormalization as _;

use super::hashing::{Memory, compute, is_outdated, normalise};

mod formats;
mod scrypt_thread;
mod spellings;
#[cfg(test)]
mod tests;

pub use spellings::from_better_auth;

/// Marks an imported hash in `users.password_hash`.
const PREFIX: &str = "imported:";

/// Checks a hash as another system stores it, without hashing. Returns the value for `users.password_hash`.
///
/// A hash that Usher could have made today is stored as it is. Errors: a reason for the operator, which never quotes
/// the hash.
pub(crate) fn admit(text: &str) -> Result<String, &'static str> {
    let text = spellings::normalise(text)?;
    formats::parse(&text)?;
    Ok(if is_outdated(&text) { format!("{PREFIX}{text}") } else { text })
}

/// Marks a plain bcrypt hash as Meteor's, which is Django's `bcrypt_sha256`. Any other text stays as it is.
pub fn as_meteor(text: &str) -> String {
    if text.starts_with("$2") { format!("bcrypt_sha256${text}") } else { text.to_owned() }
}

/// Returns true if a password would sign in with this hash of an import file. Blocks while it hashes.
///
/// Errors: the reason why an import leaves the hash out.
pub fn try_password(text: &str, password: &SecretString) -> Result<bool, &'static str> {
    let hash = formats::parse(&spellings::normalise(text)?)?;
    let memory = &mut Memory::new();
    Ok(hash.matches(memory, password) || hash.matches(memory, &normalise(password)))
}

/// Returns a value of `users.password_hash` as an export writes it, and as [`admit`] reads it.
pub(crate) fn exported(stored: &str) -> &str {
    stored.strip_prefix(PREFIX).unwrap_or(stored)
}

/// A hash of another system, whose parameters are within their bounds.
pub(super) enum ImportedHash {
    Argon2 { argon2: Argon2<'static>, salt: Vec<u8>, key: Output },
    Bcrypt { text: String, input: BcryptInput },
    Pbkdf2 { algorithm: pbkdf2::Algorithm, iterations: NonZeroU32, salt: Vec<u8>, key: Output },
    Scrypt { params: scrypt::Params, salt: Vec<u8>, key: Output },
}

/// The value that a system passes to bcrypt, which reads only 72 bytes.
pub(super) enum BcryptInput {
    Password,
    /// Django's `bcrypt_sha256`, and Meteor.
    Sha256Hex,
    /// Version 1 of passlib's `bcrypt_sha256`.
    Sha256Base64,
    /// Version 2 of passlib's `bcrypt_sha256`.
    HmacSha256 {
        salt: String,
    },
    /// WordPress 6.8 and later.
    WordPress,
}

impl BcryptInput {
    /// Returns the values that the system may have made of this password.
    fn candidates(&self, password: &str) -> Vec<String> {
        let sha256 = digest::digest(&digest::SHA256, password.as_bytes());
        let sign = |algorithm, key: &str, text: &str| {
            let key = hmac::Key::new(algorithm, key.as_bytes());
            BASE64_STANDARD.encode(hmac::sign(&key, text.as_bytes()))
        };
        match self {
            Self::Password => vec![password.to_owned()],
            Self::Sha256Hex => vec![sha256.as_ref().iter().map(|it| format!("{it:02x}")).collect()],
            Self::Sha256Base64 => vec![BASE64_STANDARD.encode(sha256)],
            Self::HmacSha256 { salt } => vec![sign(hmac::HMAC_SHA256, salt, password)],
            // WordPress trims a password. Its own forms also escape quotes and backslashes, but plug-ins may not.
            Self::WordPress => {
                let plain = password.trim_ascii();
                let escaped = plain.replace('\\', r"\\").replace('\'', r"\'").replace('"', "\\\"");
                let mut forms = vec![escaped.as_str(), plain];
                forms.dedup();
                forms.into_iter().map(|it| sign(hmac::HMAC_SHA384, "wp-sha384", it)).collect()
            }
        }
    }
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

    /// Returns the hash's function, and a measure of its work that is comparable within that function.
    pub(super) fn work(&self) -> (&'static str, u64) {
        match self {
            Self::Argon2 { argon2, .. } => {
                ("argon2", self.memory_kib() as u64 * u64::from(argon2.params().t_cost()))
            }
            Self::Bcrypt { text, input } => {
                let cost = text.parse().map_or(0, |parts: bcrypt::HashParts| parts.get_cost());
                ("bcrypt", if matches!(input, BcryptInput::WordPress) { 2 } else { 1 } << cost)
            }
            Self::Pbkdf2 { algorithm, iterations, key, .. } => {
                let (function, block_bytes) = match *algorithm {
                    sha1 if sha1 == pbkdf2::PBKDF2_HMAC_SHA1 => ("pbkdf2-sha1", 20),
                    sha256 if sha256 == pbkdf2::PBKDF2_HMAC_SHA256 => ("pbkdf2-sha256", 32),
                    _ => ("pbkdf2-sha512", 64),
                };
                (function, u64::from(iterations.get()) * key.len().div_ceil(block_bytes) as u64)
            }
            Self::Scrypt { params, .. } => {
                ("scrypt", self.memory_kib() as u64 * u64::from(params.p()))
            }
        }
    }

    /// Returns true if the password, as the other system would take it, has this hash. Every comparison takes constant time.
    pub(super) fn matches(&self, memory: &mut Memory, password: &SecretString) -> bool {
        let bytes = password.expose_secret().as_bytes();
        match self {
            Self::Argon2 { argon2, salt, key } => {
                compute(memory, argon2, password, salt, key.len()).is_ok_and(|it| it == *key)
            }
            // Only the first 72 bytes count, as they did when the hash was made.
            Self::Bcrypt { text, input } => {
                let candidates = input.candidates(password.expose_secret());
                candidates.iter().any(|it| bcrypt::verify(it, text).unwrap_or(false))
            }
            Self::Pbkdf2 { algorithm, iterations, salt, key } => {
                pbkdf2::verify(*algorithm, *iterations, salt, bytes, key.as_bytes()).is_ok()
            }
            Self::Scrypt { params, salt, key } => {
                let has_key = |form: &SecretString| {
                    let derived = scrypt_thread::derive(form, salt, *params, key.len());
                    derived.and_then(|it| Output::new(&it).ok()).is_some_and(|it| it == *key)
                };
                // better-auth, known by its parameters, hashes the NFKC form: m² as m2.
                let is_better_auth = params.log_n() == 14 && params.r() == 16;
                let nfkc = SecretString::from(password.expose_secret().nfkc().collect::<String>());
                let differs = nfkc.expose_secret() != password.expose_secret();
                has_key(password) || is_better_auth && differs && has_key(&nfkc)
            }
        }
    }
}
