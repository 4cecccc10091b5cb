//! DKIM signatures, which prove the domain that an email comes from (RFC 6376, RFC 8463).
//!
//! The signature covers the email exactly as it is sent. So it also covers the headers of the body, such as
//! `Content-Type`, which the signatures of lettre leave out.

use std::{fmt, sync::Arc};

use aws_lc_rs::{
    digest::{SHA256, digest},
    rand::SystemRandom,
    signature::{Ed25519KeyPair, RSA_PKCS1_SHA256, RsaKeyPair},
};
use base64::{Engine as _, engine::general_purpose::STANDARD as BASE64};
use kernel::{MailDomain, Malformed, Time};

/// The headers that are signed. A missing header is signed as missing, so that nobody can add it. `from` is
/// listed twice, so that nobody can add a second author.
///
/// `Date` and `Message-ID` are left out, because providers such as Amazon SES replace them.
const SIGNED_HEADERS: [&str; 11] = [
    "from",
    "from",
    "to",
    "subject",
    "reply-to",
    "auto-submitted",
    "mime-version",
    "content-type",
    "content-transfer-encoding",
    "list-unsubscribe",
    "list-unsubscribe-post",
];

/// A signer of emails for one domain.
pub struct Dkim {
    key: Arc<DkimKey>,
    selector: String,
    domain: MailDomain,
}

/// A private key for DKIM. Its `Debug` output does not show it.
pub struct DkimKey(Key);

enum Key {
    Rsa(Box<RsaKeyPair>),
    Ed25519(Box<Ed25519KeyPair>),
}

impl DkimKey {
    /// Reads a private key in PEM: RSA with 2048 to 8192 bits (PKCS#8 or PKCS#1), or Ed25519 (PKCS#8).
    pub fn parse(pem: &str) -> Result<Self, Malformed> {
        const EXPECTED: Malformed = Malformed("an RSA or Ed25519 private key in PEM");
        let (_, rest) = pem.split_once("-----BEGIN ").ok_or(EXPECTED)?;
        let (label, rest) = rest.split_once("-----").ok_or(EXPECTED)?;
        let (body, _) = rest.split_once("-----END ").ok_or(EXPECTED)?;
        let body: String = body.split_whitespace().collect();
        let der = BASE64.decode(body).map_err(|_| EXPECTED)?;
        let rsa = match label {
            "RSA PRIVATE KEY" => RsaKeyPair::from_der(&der),
            "PRIVATE KEY" => RsaKeyPair::from_pkcs8(&der),
            _ => return Err(EXPECTED),
        };
        if let Ok(rsa) = rsa {
            return Ok(Self(Key::Rsa(Box::new(rsa))));
        }
        let ed25519 = Ed25519KeyPair::from_pkcs8(&der).map_err(|_| EXPECTED)?;
        Ok(Self(Key::Ed25519(Box::new(ed25519))))
    }
}

impl fmt::Debug for DkimKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("DkimKey")
    }
}

impl fmt::Debug for Dkim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} at {}", self.selector, self.domain.as_str())
    }
}

impl Dkim {
    /// Creates a signer for a domain. The public key is published at `SELECTOR._domainkey.DOMAIN`.
    pub fn new(key: Arc<DkimKey>, selector: String, domain: MailDomain) -> Self {
        Self { key, selector, domain }
    }

    /// Adds the signature to the beginning of an email.
    ///
    /// An email stays unsigned unless its author belongs to this domain or to one below it. Otherwise the
    /// signature would prove nothing about the author (RFC 7489, section 3.1.1), and Usher has no key for the
    /// other domain.
    pub(super) fn sign(&self, raw: Vec<u8>, author: &str, now: Time) -> Vec<u8> {
        let domain = self.domain.as_str();
        let author = author.to_ascii_lowercase();
        let is_aligned =
            author == domain || author.strip_suffix(domain).is_some_and(|it| it.ends_with('.'));
        if !is_aligned {
            return raw;
        }
        let Some(signature) = self.signature(&raw, now) else {
            tracing::error!("DKIM signing failed, so an email is sent unsigned");
            return raw;
        };
        [signature.as_bytes(), raw.as_slice()].concat()
    }

    fn signature(&self, raw: &[u8], now: Time) -> Option<String> {
        let text = std::str::from_utf8(raw).ok()?;
        let (headers, body) = text.split_once("\r\n\r\n")?;
        let headers = unfolded(headers);
        let mut hashed = String::new();
        let mut left: Vec<_> = headers.iter().collect();
        for name in SIGNED_HEADERS {
            // If a header occurs several times, the last one is signed first, and each only once.
            if let Some(place) = left.iter().rposition(|(found, _)| found == name) {
                let (name, value) = left.remove(place);
                hashed.push_str(&format!("{name}:{value}\r\n"));
            }
        }
        let algorithm = match self.key.0 {
            Key::Rsa(_) => "rsa-sha256",
            Key::Ed25519(_) => "ed25519-sha256",
        };
        let (domain, selector, time) = (self.domain.as_str(), &self.selector, now.timestamp());
        let names = SIGNED_HEADERS.join(":\r\n ");
        let body_hash = BASE64.encode(digest(&SHA256, relaxed(body).as_bytes()));
        let unsigned = format!(
            "DKIM-Signature: v=1; a={algorithm}; c=relaxed/relaxed; d={domain};\r\n s={selector}; \
             t={time};\r\n h={names};\r\n bh={body_hash};\r\n b="
        );
        let (name, value) = unfolded(&unsigned).pop()?;
        hashed.push_str(&format!("{name}:{value}"));
        let signature = BASE64.encode(self.key.sign(hashed.as_bytes())?);
        // The signature is split into short lines. Whitespace inside it has no meaning.
        let lines: Vec<_> = signature.as_bytes().chunks(72).map(String::from_utf8_lossy).collect();
        Some(format!("{unsigned}{}\r\n", lines.join("\r\n ")))
    }
}

impl DkimKey {
    fn sign(&self, text: &[u8]) -> Option<Vec<u8>> {
        match &self.0 {
            Key::Rsa(key) => {
                let mut signature = vec![0; key.public_modulus_len()];
                key.sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), text, &mut signature).ok()?;
                Some(signature)
            }
            Key::Ed25519(key) => Some(key.sign(digest(&SHA256, text).as_ref()).as_ref().to_vec()),
        }
    }
}

/// Returns the headers in relaxed form, each in one line (section 3.4.2).
///
/// Names are in lower case, and words have exactly one space between them.
fn unfolded(headers: &str) -> Vec<(String, String)> {
    let lines = headers.replace("\r\n ", " ").replace("\r\n\t", " ");
    let split = |line: &str| {
        let (name, value) = line.split_once(':')?;
        let words: Vec<_> = value.split([' ', '\t']).filter(|word| !word.is_empty()).collect();
        Some((name.trim_end().to_ascii_lowercase(), words.join(" ")))
    };
    lines.split("\r\n").filter_map(split).collect()
}

/// Returns the body in relaxed form (section 3.4.4).
///
/// It has no space at the end of a line, one space where there were more, and no empty lines at the end.
fn relaxed(body: &str) -> String {
    let mut text = String::with_capacity(body.len());
    let mut empty = 0;
    for line in body.split("\r\n") {
        let line = line.trim_end_matches([' ', '\t']);
        if line.is_empty() {
            empty += 1;
            continue;
        }
        text.push_str(&"\r\n".repeat(empty));
        empty = 0;
        let mut was_space = false;
        for c in line.chars() {
            let is_space = matches!(c, ' ' | '\t');
            if !is_space {
                text.push(c);
            } else if !was_space {
                text.push(' ');
            }
            was_space = is_space;
        }
        text.push_str("\r\n");
    }
    text
}

#[cfg(test)]
pub(super) mod tests;
