//! The key of the hashes by which a second import recognises people.
//!
//! The hashes must outlast every rotation of the secret key, and nobody can compute them again. So the key is random,
//! and stored encrypted. A second row proves that a command has the secret key of the running service.

use anyhow::{Context as _, anyhow};
use aws_lc_rs::hmac;
use db::Database;
use kernel::{SealKey, Uuid};
use sea_orm::{ActiveModelTrait as _, EntityTrait as _, IntoActiveModel as _};
use service::Infra;

use crate::{
    entity::{import_key, imported_person},
    foundation::keys::encryption,
};

const HASH_KEY: Uuid = Uuid::from_u128(1);
pub(crate) const PROOF: Uuid = Uuid::from_u128(2);
/// The purpose of the key that encrypts both rows.
pub(crate) const PURPOSE: &str = "import-key";

pub(super) struct ImportKey(hmac::Key);

/// Creates the rows, or encrypts them with the current secret key. A key that cannot be decrypted is replaced only
/// while no hash needs it.
pub(crate) async fn prepare(infra: &Infra, database: &Database) -> anyhow::Result<()> {
    let seal_key = seal_key(infra);
    let has_hashes = imported_person::Entity::find().one(database.read()).await?.is_some();
    let rows = import_key::Entity::find().all(database.read()).await?;
    for id in [HASH_KEY, PROOF] {
        let stored = rows.iter().find(|row| row.id == id);
        let key = match stored {
            Some(row) if encryption::decrypt(&seal_key, id, &row.key).is_some() => {
                encryption::renew(&seal_key, id, &row.key)
            }
            Some(_) if id == HASH_KEY && has_hashes => Ok(None),
            _ => encryption::encrypt(&seal_key, id, rand::random::<[u8; 32]>().to_vec()).map(Some),
        };
        let Some(key) = key.map_err(|error| anyhow!("{error:?}"))? else { continue };
        let row = import_key::Model { id, key }.into_active_model();
        match stored {
            Some(_) => drop(row.reset_all().update(database.write()).await?),
            None => drop(db::insert_all(database.write(), vec![row]).await?),
        }
    }
    Ok(())
}

/// Requires the secret key with which the service has last started.
pub(super) async fn require_secret_key(infra: &Infra, database: &Database) -> anyhow::Result<()> {
    let proof = read(infra, database, PROOF).await?;
    proof.map(drop).context("secret_key is not that of the identity service")
}

impl ImportKey {
    pub(super) async fn read(infra: &Infra, database: &Database) -> anyhow::Result<Self> {
        require_secret_key(infra, database).await?;
        let key = read(infra, database, HASH_KEY).await?.context(
            "earlier imports were made with another secret key: add it to earlier_secret_keys for this \
             command, or see \"Lost or leaked keys\" in the manual",
        )?;
        Ok(Self(hmac::Key::new(hmac::HMAC_SHA256, &key)))
    }

    /// Returns the hash of a list of texts.
    pub(super) fn hash(&self, texts: &[&str]) -> Vec<u8> {
        let mut context = hmac::Context::with_key(&self.0);
        for text in texts {
            context.update(&(text.len() as u64).to_be_bytes());
            context.update(text.as_bytes());
        }
        context.sign().as_ref().to_vec()
    }
}

/// Returns the contents of a row. `None` if no secret key decrypts it.
async fn read(infra: &Infra, database: &Database, id: Uuid) -> anyhow::Result<Option<Vec<u8>>> {
    let stored = import_key::Entity::find_by_id(id).one(database.read()).await?;
    let stored = stored.context("start this version of the identity service once, first")?;
    Ok(encryption::decrypt(&seal_key(infra), id, &stored.key))
}

fn seal_key(infra: &Infra) -> SealKey {
    infra.seal_key(PURPOSE)
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use testkit::TestInfra;

    use super::*;

    testkit::on_both_databases!(the_hashes_outlast_a_rotation_and_a_start_with_another_key);

    async fn the_hashes_outlast_a_rotation_and_a_start_with_another_key(test_infra: TestInfra) {
        let with_keys = |current: &str, earlier: &[&str]| {
            let mut infra = test_infra.infra.clone();
            let settings = Arc::make_mut(&mut infra.settings);
            settings.secret_key = current.into();
            settings.earlier_secret_keys = earlier.iter().map(|it| (*it).into()).collect();
            infra
        };
        crate::migrate(&test_infra.infra).await.unwrap();
        let database = test_infra.infra.database(crate::NAME).await.unwrap();
        let hash =
            async |infra: Infra| ImportKey::read(&infra, &database).await.map(|it| it.hash(&["a"]));

        prepare(&with_keys("first", &[]), &database).await.unwrap();
        let first = hash(with_keys("first", &[])).await.unwrap();
        let person = imported_person::Model {
            subject_hash: first.clone(),
            source: "old".to_owned(),
            user_id: Uuid::nil(),
            email_hash: Vec::new(),
            account_hash: Vec::new(),
            written_at: None,
        };
        db::insert_all(database.write(), vec![person.into_active_model()]).await.unwrap();
        prepare(&with_keys("second", &["first"]), &database).await.unwrap();
        assert_eq!(hash(with_keys("second", &[])).await.unwrap(), first);

        prepare(&with_keys("third", &[]), &database).await.unwrap();
        require_secret_key(&with_keys("third", &[]), &database).await.unwrap();
        assert!(hash(with_keys("third", &[])).await.is_err());
        assert!(hash(with_keys("second", &[])).await.is_err());
        assert_eq!(hash(with_keys("third", &["second"])).await.unwrap(), first);
    }
}
