//! Sealed (HMAC-signed) tokens for links, and key derivation with rotation.

use aws_lc_rs::hmac;
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use uuid::Uuid;

/// A key that seals tokens.
///
/// A token contains a keyed hash, which proves that it is genuine. So no token is stored. Sealing the same
/// contents again gives the same token: an email that is sent twice has one link.
///
/// A key can replace earlier ones. It then opens their tokens, too.
#[derive(Clone)]
pub struct SealKey {
    newest: hmac::Key,
    earlier: Vec<hmac::Key>,
}

/// The contents of a sealed token: a row and its generation. Raising the row's generation makes every earlier
/// token invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sealed {
    /// The row that the token opens.
    pub id: Uuid,
    /// Counts from 1.
    pub generation: i32,
}

const BODY: usize = 16 + 4;

impl SealKey {
    /// The number of characters of every token.
    pub const TOKEN_LENGTH: usize = 70;

    /// Derives a key for one purpose from the service's secret. The key does not open tokens of another
    /// purpose.
    pub fn derive(secret: &[u8], purpose: &str) -> Self {
        let root = hmac::Key::new(hmac::HMAC_SHA256, secret);
        let derived = hmac::sign(&root, purpose.as_bytes());
        Self { newest: hmac::Key::new(hmac::HMAC_SHA256, derived.as_ref()), earlier: Vec::new() }
    }

    /// Adds an earlier key, whose tokens stay valid.
    #[must_use]
    pub fn with_earlier(mut self, earlier: Self) -> Self {
        self.earlier.push(earlier.newest);
        self.earlier.extend(earlier.earlier);
        self
    }

    /// Returns true if this key has replaced earlier ones that still count.
    pub fn has_earlier(&self) -> bool {
        !self.earlier.is_empty()
    }

    /// Writes a token of [`Self::TOKEN_LENGTH`] URL-safe characters, with a keyed hash of 256 bits.
    pub fn seal(&self, sealed: Sealed) -> String {
        let mut bytes = sealed.id.as_bytes().to_vec();
        bytes.extend(sealed.generation.to_be_bytes());
        let tag = hmac::sign(&self.newest, &bytes);
        bytes.extend(tag.as_ref());
        URL_SAFE_NO_PAD.encode(bytes)
    }

    /// Derives a secret of 256 bits for one generation of a row. Both sides know it, and neither has to store
    /// it.
    ///
    /// [`SealKey::seal`] writes the same bits into its tokens. So never use one key for both secrets and
    /// tokens.
    pub fn secret(&self, of: Sealed) -> [u8; 32] {
        derive_secret(&self.newest, of)
    }

    /// Derives the secrets of a row from this key and the earlier ones, the newest first. The other side may still
    /// have an earlier one.
    pub fn secrets(&self, of: Sealed) -> impl Iterator<Item = [u8; 32]> {
        self.keys().map(move |key| derive_secret(key, of))
    }

    /// Reads a token. `None` if neither this key nor an earlier one has sealed it. The hashes are compared in
    /// constant time.
    pub fn open(&self, token: &str) -> Option<Sealed> {
        // Check the length first: then a megabyte of rubbish costs nothing.
        if token.len() != Self::TOKEN_LENGTH {
            return None;
        }
        let bytes = URL_SAFE_NO_PAD.decode(token).ok()?;
        let (body, tag) = bytes.split_at_checked(BODY)?;
        self.keys().find(|key| hmac::verify(key, body, tag).is_ok())?;
        let (id, generation) = body.split_at_checked(16)?;
        Some(Sealed {
            id: Uuid::from_slice(id).ok()?,
            generation: i32::from_be_bytes(generation.try_into().ok()?),
        })
    }

    fn keys(&self) -> impl Iterator<Item = &hmac::Key> {
        std::iter::once(&self.newest).chain(&self.earlier)
    }
}

fn derive_secret(key: &hmac::Key, of: Sealed) -> [u8; 32] {
    let mut bytes = of.id.as_bytes().to_vec();
    bytes.extend(of.generation.to_be_bytes());
    let mut secret = [0; 32];
    secret.copy_from_slice(hmac::sign(key, &bytes).as_ref());
    secret
}

#[cfg(test)]
mod tests {
    use super::*;

    const SEALED: Sealed = Sealed { id: Uuid::from_u128(7), generation: 3 };

    #[test]
    fn a_token_opens_only_with_its_own_key_and_purpose() {
        let key = SealKey::derive(b"secret", "invitation-link");
        let token = key.seal(SEALED);
        assert_eq!(token.len(), 70);
        assert_eq!(key.open(&token), Some(SEALED));
        assert_eq!(SealKey::derive(b"secret", "refresh-token").open(&token), None);
        assert_eq!(SealKey::derive(b"other", "invitation-link").open(&token), None);
    }

    #[test]
    fn a_token_stays_valid_until_its_key_is_dropped() {
        let derive = |secret: &[u8]| SealKey::derive(secret, "invitation-link");
        let (token, secret) = (derive(b"old").seal(SEALED), derive(b"old").secret(SEALED));
        let rotated = derive(b"new").with_earlier(derive(b"old"));
        assert_eq!(rotated.open(&token), Some(SEALED));
        assert_eq!(rotated.seal(SEALED), derive(b"new").seal(SEALED));
        assert!(rotated.secrets(SEALED).eq([derive(b"new").secret(SEALED), secret]));
        let twice = derive(b"newest").with_earlier(rotated);
        assert_eq!(twice.open(&token), Some(SEALED));
        assert_eq!(derive(b"new").open(&token), None);
    }

    #[test]
    fn a_secret_differs_with_key_row_and_generation() {
        let key = SealKey::derive(b"secret", "callback");
        let secret = key.secret(SEALED);
        assert_eq!(key.secret(SEALED), secret);
        assert_ne!(SealKey::derive(b"secret", "other").secret(SEALED), secret);
        assert_ne!(key.secret(Sealed { generation: 4, ..SEALED }), secret);
        assert_ne!(key.secret(Sealed { id: Uuid::from_u128(8), ..SEALED }), secret);
    }

    #[test]
    fn every_flipped_bit_is_noticed() {
        let key = SealKey::derive(b"secret", "invitation-link");
        let bytes = URL_SAFE_NO_PAD.decode(key.seal(SEALED)).unwrap();
        for bit in 0..bytes.len() * 8 {
            let mut forged = bytes.clone();
            forged[bit / 8] ^= 1 << (bit % 8);
            assert_eq!(key.open(&URL_SAFE_NO_PAD.encode(&forged)), None, "bit {bit}");
        }
    }
}
