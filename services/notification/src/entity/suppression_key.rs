//! The key in the table `suppression_keys`.

use aws_lc_rs::hmac;
use db::{DbErr, lasting_key};
use kernel::{SealKey, Time, Uuid};
use service::Infra;

/// The purpose of the key that masks the copies.
pub(crate) const PURPOSE: &str = "suppressions";
const TABLE: &str = "suppression_keys";

/// The [lasting key](lasting_key) that hashes the addresses of erased people.
pub(crate) struct SuppressionKey(hmac::Key);

impl SuppressionKey {
    pub(crate) async fn load(
        connection: &db::Connection,
        secret: &SealKey,
        now: Time,
    ) -> Result<Self, DbErr> {
        let key = lasting_key::load(connection, TABLE, secret, now).await?;
        Ok(Self(hmac::Key::new(hmac::HMAC_SHA256, &key)))
    }

    /// Hashes a normalised address. The hash looks like an address, so operators can list and delete its entry.
    pub(crate) fn hash(&self, email: &str) -> String {
        let tag = hmac::sign(&self.0, email.as_bytes());
        let hash = Uuid::from_bytes(std::array::from_fn(|index| tag.as_ref()[index]));
        format!("{}@erased.invalid", hash.simple())
    }
}

/// Returns the stored data by which a secret key is checked that has no fingerprint yet.
pub async fn sealed_sample(database: &db::Database) -> Result<Option<Vec<u8>>, DbErr> {
    let sample = lasting_key::sample(database.read(), TABLE).await?;
    Ok(Some(sample).filter(|sample| !sample.is_empty()))
}

/// Returns true if the secret key or an earlier one opens a [`sealed_sample`].
pub fn opens_sample(infra: &Infra, sample: &[u8]) -> bool {
    lasting_key::opens_sample(&infra.seal_key(PURPOSE), sample)
}
