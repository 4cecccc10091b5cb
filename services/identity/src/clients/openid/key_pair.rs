use api::identity::v1::IdTokenKey;
use aws_lc_rs::{
    encoding::AsDer as _,
    error::Unspecified,
    rand::SystemRandom,
    rsa::KeySize,
    signature::{
        ECDSA_P256_SHA256_FIXED, ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair as _,
        RSA_PKCS1_2048_8192_SHA256, RSA_PKCS1_SHA256, RsaKeyPair, RsaPublicKeyComponents,
        UnparsedPublicKey,
    },
};

use crate::entity::id_token_key::Algorithm;

/// The size of new RSA keys, which every client accepts.
const RSA_SIZE: KeySize = KeySize::Rsa2048;

/// A key pair of one of the algorithms for ID tokens.
pub(super) enum KeyPair {
    Rsa(RsaKeyPair),
    Curve(EcdsaKeyPair),
}

/// Creates a private key, in the form of PKCS #8. For RSA, this keeps a core busy for up to a second.
pub(super) fn create(algorithm: Algorithm) -> Option<Vec<u8>> {
    match algorithm {
        Algorithm::Rs256 => {
            let key = RsaKeyPair::generate(RSA_SIZE).ok()?;
            Some(key.as_der().ok()?.as_ref().to_vec())
        }
        Algorithm::Es256 => {
            let key = EcdsaKeyPair::generate(&ECDSA_P256_SHA256_FIXED_SIGNING).ok()?;
            Some(key.to_pkcs8v1().ok()?.as_ref().to_vec())
        }
    }
}

impl KeyPair {
    /// Parses a private key that [`create`] has made.
    pub(super) fn parse(algorithm: Algorithm, private_key: &[u8]) -> Option<Self> {
        match algorithm {
            Algorithm::Rs256 => RsaKeyPair::from_pkcs8(private_key).ok().map(Self::Rsa),
            Algorithm::Es256 => {
                let pair = EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, private_key);
                pair.ok().map(Self::Curve)
            }
        }
    }

    pub(super) fn sign(&self, message: &[u8]) -> Result<Vec<u8>, Unspecified> {
        let random = SystemRandom::new();
        match self {
            Self::Rsa(pair) => {
                let mut signature = vec![0; pair.public_modulus_len()];
                pair.sign(&RSA_PKCS1_SHA256, &random, message, &mut signature)?;
                Ok(signature)
            }
            Self::Curve(pair) => Ok(pair.sign(&random, message)?.as_ref().to_vec()),
        }
    }

    /// Returns true if this key has signed a message.
    pub(super) fn has_signed(&self, message: &[u8], signature: &[u8]) -> bool {
        let verified = match self {
            Self::Rsa(pair) => {
                let key = UnparsedPublicKey::new(&RSA_PKCS1_2048_8192_SHA256, pair.public_key());
                key.verify(message, signature)
            }
            Self::Curve(pair) => {
                let key = UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, pair.public_key());
                key.verify(message, signature)
            }
        };
        verified.is_ok()
    }

    /// Returns the numbers of the public key.
    pub(super) fn public_numbers(&self) -> IdTokenKey {
        match self {
            Self::Rsa(pair) => {
                let RsaPublicKeyComponents { n, e } =
                    RsaPublicKeyComponents::from(pair.public_key());
                IdTokenKey { n, e, ..IdTokenKey::default() }
            }
            Self::Curve(pair) => {
                // An uncompressed point: the byte 4, and two coordinates of 32 bytes (SEC 1, 2.3.3).
                let point = pair.public_key().as_ref();
                let (x, y) = point.get(1..).unwrap_or_default().split_at(32);
                IdTokenKey { x: x.to_vec(), y: y.to_vec(), ..IdTokenKey::default() }
            }
        }
    }
}
