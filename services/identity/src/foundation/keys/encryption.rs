//! Encrypts the secrets that the database must give back: private keys, and the secrets of authenticator apps.

use aws_lc_rs::{
    aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey},
    error::Unspecified,
};
use kernel::{SealKey, Sealed, Uuid};

use crate::error::Error;

/// Encrypts the secret of a row. The result begins with the nonce.
pub(crate) fn encrypt(key: &SealKey, row: Uuid, mut text: Vec<u8>) -> Result<Vec<u8>, Error> {
    let failed = |_| Error::Internal("a secret cannot be encrypted".to_owned());
    let nonce: [u8; NONCE_LEN] = kernel::random_bytes();
    let unique = Nonce::assume_unique_for_key(nonce);
    let cipher = cipher(&key.secret(sealed(row))).map_err(failed)?;
    cipher.seal_in_place_append_tag(unique, Aad::empty(), &mut text).map_err(failed)?;
    Ok([&nonce[..], &*text].concat())
}

/// Decrypts the secret of a row with the current secret key or an earlier one. `None` if none of them fits.
pub(crate) fn decrypt(key: &SealKey, row: Uuid, encrypted: &[u8]) -> Option<Vec<u8>> {
    key.secrets(sealed(row)).find_map(|secret| decrypt_with(&secret, encrypted).ok())
}

/// Encrypts a secret with the current secret key, if an earlier one has encrypted it. Otherwise returns `None`.
pub(crate) fn renew(key: &SealKey, row: Uuid, encrypted: &[u8]) -> Result<Option<Vec<u8>>, Error> {
    if decrypt_with(&key.secret(sealed(row)), encrypted).is_ok() {
        return Ok(None);
    }
    decrypt(key, row, encrypted).map(|text| encrypt(key, row, text)).transpose()
}

/// Returns the input from which the key of one row is derived. Each row has its own key.
fn sealed(id: Uuid) -> Sealed {
    Sealed { id, generation: 1 }
}

fn cipher(secret: &[u8; 32]) -> Result<LessSafeKey, Unspecified> {
    Ok(LessSafeKey::new(UnboundKey::new(&AES_256_GCM, secret)?))
}

fn decrypt_with(secret: &[u8; 32], encrypted: &[u8]) -> Result<Vec<u8>, Unspecified> {
    let (nonce, text) = encrypted.split_at_checked(NONCE_LEN).ok_or(Unspecified)?;
    let nonce = Nonce::try_assume_unique_for_key(nonce)?;
    Ok(cipher(secret)?.open_in_place(nonce, Aad::empty(), &mut text.to_vec())?.to_vec())
}
