//! The cursors that followers get, which say nothing about the changes of other tenants.
//!
//! A cursor is one AES block in hexadecimal. It holds the sequence (6 bytes), the time (5) and noise (5), so two
//! cursors do not even show whether the feed has grown. It needs no tag: a forged one names no entry, so has expired.

use aws_lc_rs::{
    cipher::{AES_256, DecryptingKey, DecryptionContext, EncryptingKey, UnboundCipherKey},
    error::Unspecified,
};
use db::migration::{Feature, is_blocked};
use kernel::{SealKey, Sealed, Uuid};

use crate::{Organisations, domain::cursor::Cursor};

/// The input from which the only key is derived.
const KEY: Sealed = Sealed { id: Uuid::nil(), generation: 1 };

/// Returns true once followers get opaque cursors. It asks the upgrade gate at most once a second.
///
/// Serves 0.6: it cannot read them.
pub(super) async fn is_enabled(service: &Organisations) -> Result<bool, db::DbErr> {
    let second = service.clock.now().timestamp();
    let mut last_answer = service.cursor_gate.lock().await;
    if last_answer.0 != second {
        *last_answer = (second, is_blocked(service.database.read(), Feature::OpaqueCursors).await?);
    }
    Ok(!last_answer.1)
}

/// Returns a new text for a position.
pub(super) fn write(key: &SealKey, cursor: Cursor) -> String {
    let encrypt = || -> Result<String, Unspecified> {
        let cipher = EncryptingKey::ecb(UnboundCipherKey::new(&AES_256, &key.secret(KEY))?)?;
        let position = (cursor.sequence as u128) << 80 | (cursor.seconds as u128) << 40;
        loop {
            let mut block = position.to_be_bytes();
            block[11..].copy_from_slice(&kernel::random_bytes::<5>());
            cipher.encrypt(&mut block)?;
            // Serves 0.6: it takes only such a block, about one in five, for a far-off position. So after a rollback it
            // answers `CURSOR_EXPIRED`, from which followers recover by themselves.
            if block[0] < 0x80 && (0x10..0x80).contains(&block[8]) {
                return Ok(format!("{:032x}", u128::from_be_bytes(block)));
            }
        }
    };
    encrypt().unwrap_or_else(|_| unreachable!("the key and the block have their sizes"))
}

/// Reads a text of [`write`], also one of an earlier key. Returns `None` if it has another form.
pub(super) fn read(key: &SealKey, text: &str) -> Option<Cursor> {
    let encrypted = u128::from_str_radix(text, 16).ok().filter(|_| text.len() == 32)?;
    let decrypt = |secret: [u8; 32]| {
        let cipher = DecryptingKey::ecb(UnboundCipherKey::new(&AES_256, &secret).ok()?).ok()?;
        let mut block = encrypted.to_be_bytes();
        cipher.decrypt(&mut block, DecryptionContext::None).ok()?;
        Some(u128::from_be_bytes(block))
    };
    // A wrong key gives a random sequence, which is far larger than the true one.
    let block = key.secrets(KEY).filter_map(decrypt).min()?;
    Some(Cursor { sequence: (block >> 80) as i64, seconds: (block >> 40) as i64 & ((1 << 40) - 1) })
}

#[cfg(test)]
mod tests {
    use super::*;

    const CURSOR: Cursor = Cursor { sequence: 123_456_789, seconds: 1_800_000_000 };

    #[test]
    fn a_cursor_is_read_until_its_key_is_removed() {
        let key = |secret: &[u8]| SealKey::derive(secret, "feed-cursor");
        let text = write(&key(b"old"), CURSOR);
        assert_eq!(read(&key(b"old").with_earlier(key(b"new")), &text), Some(CURSOR));
        assert_eq!(read(&key(b"new").with_earlier(key(b"old")), &text), Some(CURSOR));
        assert_ne!(read(&key(b"new"), &text).unwrap(), CURSOR);
        assert_eq!(read(&key(b"old"), &CURSOR.to_string()), None);
    }

    /// Serves 0.6: it has the same parser of plain cursors.
    #[test]
    fn the_last_release_takes_an_opaque_cursor_for_one_that_has_expired() {
        let key = SealKey::derive(b"secret", "feed-cursor");
        for _ in 0..100 {
            let misread = Cursor::parse(&write(&key, CURSOR)).unwrap();
            assert!(misread.seconds >= 1 << 60, "no change has this time: {misread:?}");
        }
    }
}
