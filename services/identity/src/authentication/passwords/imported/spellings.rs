//! Rewrites the hashes of Spring Security, Werkzeug, passlib, LDAP and better-auth in a form that [`super::formats`] reads.
//!
//! The rewritten form is stored and exported.

use base64::{Engine as _, prelude::BASE64_STANDARD_NO_PAD as BASE64};

use super::formats::{MALFORMED, Parsed, decode, number};

/// Returns the standard form of a hash. Any other text stays as it is.
pub(super) fn normalise(text: &str) -> Parsed<String> {
    let Some((label, hash)) = text.strip_prefix('{').and_then(|it| it.split_once('}')) else {
        return without_label(text);
    };
    let label = label.to_ascii_lowercase();
    let scheme = label.split('@').next().unwrap_or_default();
    match scheme {
        "bcrypt" | "crypt" | "blf-crypt" | "argon2" | "argon2i" | "argon2id" | "sha256-crypt"
        | "sha512-crypt" | "md5-crypt" => Ok(hash.to_owned()),
        "pbkdf2" if !hash.contains('$') => spring_pbkdf2(&decode_hex(hash)?),
        "pbkdf2" | "pbkdf2-sha1" | "pbkdf2-sha256" | "pbkdf2-sha512" => {
            without_label(&format!("${scheme}${hash}"))
        }
        "scrypt" => spring_scrypt(hash),
        // Atlassian's products and ApacheDS.
        "pkcs5s2" => {
            let bytes = decode(hash)?;
            let (salt, key) = bytes.split_at_checked(16).ok_or(MALFORMED)?;
            Ok(phc("pbkdf2-sha1$i=10000", salt, key))
        }
        _ => Ok(text.to_owned()),
    }
}

/// Rewrites `SALT:KEY` as better-auth's scrypt, which uses the hex digits of the salt as text.
///
/// Other systems write PBKDF2 or scrypt with other parameters in the same way, so the operator must ask for it.
pub fn from_better_auth(text: &str) -> Option<String> {
    let (salt, key) = text.split_once(':')?;
    let key = decode_hex(key).ok().filter(|it| it.len() == 64)?;
    let is_salt = decode_hex(salt).is_ok_and(|it| it.len() == 16);
    is_salt.then(|| phc("scrypt$ln=14,r=16,p=1", salt.as_bytes(), &key))
}

fn without_label(text: &str) -> Parsed<String> {
    if from_better_auth(text).is_some() {
        return Err(
            "the hash does not name its function: if it is better-auth's, add --better-auth",
        );
    }
    match text.split('$').collect::<Vec<_>>()[..] {
        // passlib's Base64 has a dot in place of the plus.
        ["", name, rounds, salt, key] if name.starts_with("pbkdf2") && number(rounds).is_ok() => {
            Ok(format!("${name}$i={rounds}${salt}${key}").replace('.', "+"))
        }
        // Werkzeug uses the salt as text.
        [method, salt, key] => {
            let function = match method.split(':').collect::<Vec<_>>()[..] {
                ["pbkdf2", digest, rounds] => format!("pbkdf2-{digest}$i={}", number(rounds)?),
                ["scrypt", n, r, p] => {
                    let n = Some(number(n)?).filter(|n| n.is_power_of_two()).ok_or(MALFORMED)?;
                    format!("scrypt$ln={},r={},p={}", n.ilog2(), number(r)?, number(p)?)
                }
                _ => return Ok(text.to_owned()),
            };
            Ok(phc(&function, salt.as_bytes(), &decode_hex(key)?))
        }
        _ => Ok(text.to_owned()),
    }
}

/// Spring stores no parameters. The salt's length tells the defaults before version 5.8 from the later ones.
fn spring_pbkdf2(bytes: &[u8]) -> Parsed<String> {
    match bytes.split_last_chunk::<32>() {
        Some((salt, key)) if salt.len() == 8 => Ok(phc("pbkdf2-sha1$i=185000", salt, key)),
        Some((salt, key)) if salt.len() == 16 => Ok(phc("pbkdf2-sha256$i=310000", salt, key)),
        _ => Err("Spring's PBKDF2 hashes with custom parameters are unsupported"),
    }
}

fn spring_scrypt(hash: &str) -> Parsed<String> {
    let parts: Vec<_> = hash.split('$').collect();
    let ["", params, salt, key] = parts[..] else { return Err(MALFORMED) };
    let params = u32::from_str_radix(params, 16).map_err(|_| MALFORMED)?;
    let [.., r, p] = params.to_be_bytes();
    Ok(format!("$scrypt$ln={},r={r},p={p}${salt}${key}", params >> 16))
}

fn phc(function: &str, salt: &[u8], key: &[u8]) -> String {
    format!("${function}${}${}", BASE64.encode(salt), BASE64.encode(key))
}

fn decode_hex(text: &str) -> Parsed<Vec<u8>> {
    let byte = |at: usize| u8::from_str_radix(text.get(at..at + 2)?, 16).ok();
    (0..text.len()).step_by(2).map(|at| byte(at).ok_or(MALFORMED)).collect()
}
