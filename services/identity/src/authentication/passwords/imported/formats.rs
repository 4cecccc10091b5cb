//! The texts in which other systems store password hashes, and the bounds of their parameters.
//!
//! Anybody who knows an address can make Usher compute that account's hash. The bounds keep that to seconds, and leave
//! room above each system's defaults.

use std::num::NonZeroU32;

use argon2::{Algorithm, Argon2, Params, Version, password_hash::phc::Output};
use aws_lc_rs::pbkdf2::{PBKDF2_HMAC_SHA1, PBKDF2_HMAC_SHA256, PBKDF2_HMAC_SHA512};
use base64::{
    Engine as _, alphabet,
    engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig},
};

use super::{BcryptInput, ImportedHash};

/// Size of an imported password hash.
const MAX_TEXT_BYTES: usize = 512;
/// Salt of an imported password hash.
const MIN_SALT_BYTES: usize = 8;
/// Derived key of an imported password hash. Wrong passwords could match a short one.
const MIN_KEY_BYTES: usize = 16;
/// Derived key of an imported password hash.
const MAX_KEY_BYTES: usize = 64;
/// Memory of an imported Argon2 or scrypt hash. Django's Argon2 takes 100 MiB, and OWASP's scrypt 128 MiB.
const MAX_MEMORY_BYTES: u64 = 128 << 20;
/// Memory times passes of an imported Argon2 hash. Django has 200 MiB.
const MAX_ARGON2_WORK_BYTES: u64 = 1_024 << 20;
/// Parallelism of an imported Argon2 or scrypt hash. Django has 8 and 5.
const MAX_PARALLELISM: u32 = 64;
/// Cost of an imported bcrypt hash. Auth0 has 10, and Django 12.
const MAX_BCRYPT_COST: u32 = 15;
/// Iterations times output blocks of an imported PBKDF2 hash. Keycloak's SHA-1 has 1,300,000 times four.
const MAX_PBKDF2_WORK: u64 = 10_000_000;
/// Block size `r` of an imported scrypt hash. Nearly all systems have 8.
const MAX_SCRYPT_BLOCK_SIZE: u32 = 32;
/// `N` times `r` times `p` of an imported scrypt hash. OWASP advises a quarter of this.
const MAX_SCRYPT_WORK: u64 = 1 << 22;

const UNKNOWN: &str = "the hash has an unknown format";
pub(super) const MALFORMED: &str = "the hash is malformed";
const WEAK: &str = "MD5 and plain SHA hashes are too weak";
const UNUSABLE: &str = "the hash marks an account without a password";
const TOO_LONG: &str = "the hash is too long";
const SHORT_SALT: &str = "the hash's salt is too short";
const KEY_LENGTH: &str = "the hash's key is too short or too long";
const TOO_MUCH_MEMORY: &str = "the hash's memory is above the limit";
const TOO_MUCH_WORK: &str = "the hash's cost is above the limit";

const BASE64: GeneralPurpose = GeneralPurpose::new(
    &alphabet::STANDARD,
    GeneralPurposeConfig::new().with_decode_padding_mode(DecodePaddingMode::Indifferent),
);

pub(super) type Parsed<T> = Result<T, &'static str>;

/// The hash function in PBKDF2's HMAC.
#[derive(Clone, Copy)]
enum Digest {
    Sha1,
    Sha256,
    Sha512,
}

/// Parses a hash in any supported format. Errors: a reason for the operator.
pub(super) fn parse(text: &str) -> Parsed<ImportedHash> {
    if text.len() > MAX_TEXT_BYTES {
        return Err(TOO_LONG);
    }
    // Django's salts are free text, and PostgreSQL cannot store a zero byte.
    if text.contains(char::is_control) {
        return Err(MALFORMED);
    }
    if text.starts_with('!') {
        return Err(UNUSABLE);
    }
    let parts: Vec<_> = text.split('$').collect();
    match parts[..] {
        ["" | "argon2", name @ ("argon2id" | "argon2i" | "argon2d"), ref rest @ ..] => {
            argon2(name, rest)
        }
        ["", "2a" | "2b" | "2y", ..] => bcrypt(text, BcryptInput::Password),
        ["", "wp", "2a" | "2b" | "2y", ..] => bcrypt(&text["$wp".len()..], BcryptInput::WordPress),
        ["", "bcrypt-sha256", params, salt, key] => passlib_bcrypt(params, salt, key),
        ["", "pbkdf2" | "pbkdf2-sha1", ref rest @ ..] => phc_pbkdf2(Digest::Sha1, rest),
        ["", "pbkdf2-sha256", ref rest @ ..] => phc_pbkdf2(Digest::Sha256, rest),
        ["", "pbkdf2-sha512", ref rest @ ..] => phc_pbkdf2(Digest::Sha512, rest),
        ["", "scrypt", params, salt, key] => {
            let [log_n, r, p] = named_numbers(params, ["ln", "r", "p"])?;
            scrypt(log_n, r, p, &decode(salt)?, &decode(key)?)
        }
        // Django's formats, which use the salt as text.
        [name @ ("bcrypt" | "bcrypt_sha256"), "", "2a" | "2b" | "2y", ..] => {
            let input =
                if name == "bcrypt" { BcryptInput::Password } else { BcryptInput::Sha256Hex };
            bcrypt(&text[name.len() + 1..], input)
        }
        ["pbkdf2_sha1", iterations, salt, key] => {
            pbkdf2(Digest::Sha1, number(iterations)?, salt.as_bytes(), &decode(key)?)
        }
        ["pbkdf2_sha256", iterations, salt, key] => {
            pbkdf2(Digest::Sha256, number(iterations)?, salt.as_bytes(), &decode(key)?)
        }
        ["scrypt", n, salt, r, p, key] => {
            let n = Some(number(n)?).filter(|n| n.is_power_of_two()).ok_or(MALFORMED)?;
            scrypt(n.ilog2(), number(r)?, number(p)?, salt.as_bytes(), &decode(key)?)
        }
        ["md5" | "sha1" | "sha256" | "sha512" | "unsalted_md5" | "unsalted_sha1", _, ..]
        | ["", "1" | "apr1", ..] => Err(WEAK),
        ["", "P" | "H", ..] => Err("phpass hashes ($P$, $H$) are iterated MD5, and unsupported"),
        ["" | "U", "S", ..] => Err("Drupal's hashes ($S$) are unsupported"),
        ["", "5" | "6", ..] => Err("SHA-crypt hashes ($5$, $6$) are unsupported"),
        ["", "y" | "gy" | "7", ..] => Err("yescrypt hashes ($y$, $7$) are unsupported"),
        ["", "fbscrypt" | "firescrypt" | "firebase-scrypt", ..] => {
            Err("Firebase's scrypt hashes are unsupported")
        }
        _ if text.starts_with("{noop}") => Err("passwords in plain text are unsupported"),
        [_] if is_plain_digest(text) => Err(WEAK),
        [_] => match BASE64.decode(text).map_or(Err(UNKNOWN), |bytes| asp_net(&bytes)) {
            // 64 bytes in either alphabet of Base64.
            Err(UNKNOWN) if text.len() == 88 && text.ends_with("==") => {
                Err("Firebase's scrypt and other bare 64-byte hashes are unsupported")
            }
            parsed => parsed,
        },
        _ => Err(UNKNOWN),
    }
}

/// True for a digest in hex, or in a scheme of LDAP or Spring.
fn is_plain_digest(text: &str) -> bool {
    text.len() >= 32 && text.bytes().all(|it| it.is_ascii_hexdigit())
        || ["{MD5", "{SMD5", "{SHA", "{SSHA", "{MD4", "{sha", "{ldap"]
            .iter()
            .any(|scheme| text.starts_with(scheme))
}

fn argon2(name: &str, parts: &[&str]) -> Parsed<ImportedHash> {
    let (version, params, salt, key) = match *parts {
        ["v=19", params, salt, key] => (Version::V0x13, params, salt, key),
        // The reference implementation wrote no version before 19.
        ["v=16", params, salt, key] | [params, salt, key] => (Version::V0x10, params, salt, key),
        _ => return Err(MALFORMED),
    };
    let [kib, passes, lanes] = named_numbers(params, ["m", "t", "p"])?;
    let memory = u64::from(kib) * 1_024;
    if memory > MAX_MEMORY_BYTES {
        return Err(TOO_MUCH_MEMORY);
    }
    if memory * u64::from(passes) > MAX_ARGON2_WORK_BYTES || lanes > MAX_PARALLELISM {
        return Err(TOO_MUCH_WORK);
    }
    let algorithm = Algorithm::new(name).map_err(|_| UNKNOWN)?;
    let params = Params::new(kib, passes, lanes, None).map_err(|_| MALFORMED)?;
    Ok(ImportedHash::Argon2 {
        argon2: Argon2::new(algorithm, version, params),
        salt: parse_salt(&decode(salt)?)?,
        key: parse_key(&decode(key)?)?,
    })
}

fn bcrypt(text: &str, input: BcryptInput) -> Parsed<ImportedHash> {
    match text.parse::<bcrypt::HashParts>().map_err(|_| MALFORMED)?.get_cost() {
        0..=3 => Err(MALFORMED),
        4..=MAX_BCRYPT_COST => Ok(ImportedHash::Bcrypt { text: text.to_owned(), input }),
        _ => Err(TOO_MUCH_WORK),
    }
}

fn passlib_bcrypt(params: &str, salt: &str, key: &str) -> Parsed<ImportedHash> {
    let (cost, input) = match params.rsplit_once([',', '=']) {
        Some(("2a" | "2b", cost)) => (cost, BcryptInput::Sha256Base64),
        Some(("v=2,t=2b,r", cost)) => (cost, BcryptInput::HmacSha256 { salt: salt.to_owned() }),
        _ => return Err(MALFORMED),
    };
    bcrypt(&format!("$2b${:02}${salt}{key}", number(cost)?), input)
}

fn phc_pbkdf2(digest: Digest, parts: &[&str]) -> Parsed<ImportedHash> {
    let [params, salt, key] = *parts else { return Err(MALFORMED) };
    let key = decode(key)?;
    let iterations = match named_numbers(params, ["i", "l"]) {
        Ok([iterations, length]) if length as usize == key.len() => iterations,
        _ => named_numbers(params, ["i"])?[0],
    };
    pbkdf2(digest, iterations, &decode(salt)?, &key)
}

/// Parses the formats of ASP.NET Core Identity. The first byte is 0 for version 2, and 1 for version 3.
fn asp_net(bytes: &[u8]) -> Parsed<ImportedHash> {
    match bytes {
        [0, rest @ ..] if rest.len() == 48 => pbkdf2(Digest::Sha1, 1_000, &rest[..16], &rest[16..]),
        [1, rest @ ..] => {
            let (function, rest) = split_number(rest)?;
            let (iterations, rest) = split_number(rest)?;
            let (salt_length, rest) = split_number(rest)?;
            let digests = [Digest::Sha1, Digest::Sha256, Digest::Sha512];
            let digest = *digests.get(function as usize).ok_or(UNKNOWN)?;
            let (salt, key) = rest.split_at_checked(salt_length as usize).ok_or(MALFORMED)?;
            // ASP.NET refuses these too.
            if salt.len() < 16 {
                return Err(SHORT_SALT);
            }
            pbkdf2(digest, iterations, salt, key)
        }
        _ => Err(UNKNOWN),
    }
}

fn pbkdf2(digest: Digest, iterations: u32, salt: &[u8], key: &[u8]) -> Parsed<ImportedHash> {
    let (algorithm, block_bytes) = match digest {
        Digest::Sha1 => (PBKDF2_HMAC_SHA1, 20),
        Digest::Sha256 => (PBKDF2_HMAC_SHA256, 32),
        Digest::Sha512 => (PBKDF2_HMAC_SHA512, 64),
    };
    let key = parse_key(key)?;
    // Each block of the key takes all iterations.
    if u64::from(iterations) * key.len().div_ceil(block_bytes) as u64 > MAX_PBKDF2_WORK {
        return Err(TOO_MUCH_WORK);
    }
    let iterations = NonZeroU32::new(iterations).ok_or(MALFORMED)?;
    Ok(ImportedHash::Pbkdf2 { algorithm, iterations, salt: parse_salt(salt)?, key })
}

fn scrypt(log_n: u32, r: u32, p: u32, salt: &[u8], key: &[u8]) -> Parsed<ImportedHash> {
    let blocks = 2_u64.saturating_pow(log_n).saturating_mul(r.into());
    if blocks > MAX_MEMORY_BYTES / 128 {
        return Err(TOO_MUCH_MEMORY);
    }
    if r > MAX_SCRYPT_BLOCK_SIZE || p > MAX_PARALLELISM || blocks * u64::from(p) > MAX_SCRYPT_WORK {
        return Err(TOO_MUCH_WORK);
    }
    let log_n = u8::try_from(log_n).ok().filter(|it| *it > 0).ok_or(MALFORMED)?;
    let params = scrypt::Params::new(log_n, r, p).map_err(|_| MALFORMED)?;
    Ok(ImportedHash::Scrypt { params, salt: parse_salt(salt)?, key: parse_key(key)? })
}

fn parse_salt(salt: &[u8]) -> Parsed<Vec<u8>> {
    if salt.len() < MIN_SALT_BYTES { Err(SHORT_SALT) } else { Ok(salt.to_vec()) }
}

fn parse_key(key: &[u8]) -> Parsed<Output> {
    match key.len() {
        MIN_KEY_BYTES..=MAX_KEY_BYTES => Output::new(key).map_err(|_| KEY_LENGTH),
        _ => Err(KEY_LENGTH),
    }
}

/// Reads a list such as `m=8,t=2`, which must have exactly these names, in any order.
fn named_numbers<const N: usize>(list: &str, names: [&str; N]) -> Parsed<[u32; N]> {
    if list.split(',').count() != N {
        return Err(MALFORMED);
    }
    let mut numbers = [0; N];
    for (slot, name) in numbers.iter_mut().zip(names) {
        let value = list.split(',').find_map(|it| it.strip_prefix(name)?.strip_prefix('='));
        *slot = number(value.ok_or(MALFORMED)?)?;
    }
    Ok(numbers)
}

pub(super) fn number(text: &str) -> Parsed<u32> {
    text.parse().map_err(|_| MALFORMED)
}

/// Returns the big-endian number at the start, and the rest.
fn split_number(bytes: &[u8]) -> Parsed<(u32, &[u8])> {
    let (number, rest) = bytes.split_first_chunk().ok_or(MALFORMED)?;
    Ok((u32::from_be_bytes(*number), rest))
}

pub(super) fn decode(text: &str) -> Parsed<Vec<u8>> {
    BASE64.decode(text).map_err(|_| MALFORMED)
}
