//! The table `suppression_keys`.
//!
//! The hash of an erased address cannot be computed again, so its key must outlive the secret key. Each secret key
//! masks a copy of it.

use aws_lc_rs::hmac;
use kernel::{SealKey, Sealed, Time, sha256};
use sea_orm::{QueryOrder as _, entity::prelude::*, sea_query::OnConflict};
use service::Infra;

/// The purpose of the key that masks the copies.
pub(crate) const PURPOSE: &str = "suppressions";

/// The copy for one secret key.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "suppression_keys")]
pub(crate) struct Model {
    /// A fingerprint of the mask.
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub masked_key: Vec<u8>,
    /// The time at which the key was made, not the copy.
    pub created_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The key that hashes the addresses of erased people.
pub(crate) struct SuppressionKey(hmac::Key);

impl SuppressionKey {
    /// Reads the oldest key that the secret key or an earlier one unmasks, and stores a copy for the secret key.
    pub(crate) async fn load(
        connection: &db::Connection,
        secret: &SealKey,
        now: Time,
    ) -> Result<Self, DbErr> {
        let masks = Vec::from_iter(secret.secrets(input(1)));
        let ids = Vec::from_iter(masks.iter().map(id_of));
        let copies = Entity::find().filter(Column::Id.is_in(ids.clone()));
        let copies = copies.order_by_asc(Column::CreatedAt).all(connection).await?;
        let stored = copies.first().and_then(|copy| {
            let index = ids.iter().position(|id| *id == copy.id)?;
            Some(xor(&copy.masked_key, &masks[index]))
        });
        // The first key is derived, so that instances that start together agree on it.
        let key = stored.unwrap_or_else(|| secret.secret(input(2)).to_vec());
        let created_at = copies.first().map_or(now, |it| it.created_at);
        let copy = Model { id: ids[0], masked_key: xor(&key, &masks[0]), created_at };
        if !copies.contains(&copy) {
            let exists = OnConflict::column(Column::Id)
                .update_columns([Column::MaskedKey, Column::CreatedAt])
                .to_owned();
            let insert = Entity::insert(ActiveModel::from(copy)).on_conflict(exists);
            insert.exec_without_returning(connection).await?;
        }
        Ok(Self(hmac::Key::new(hmac::HMAC_SHA256, &key)))
    }

    /// Hashes a normalised address. The hash looks like an address, so operators can list and delete its entry.
    pub(crate) fn hash(&self, email: &str) -> String {
        let hash = first_half(hmac::sign(&self.0, email.as_bytes()).as_ref());
        format!("{}@erased.invalid", hash.simple())
    }
}

/// Returns the identifiers of the copies, by which a secret key is checked that has no fingerprint yet.
pub async fn sealed_sample(database: &db::Database) -> Result<Option<Vec<u8>>, DbErr> {
    let copies = Entity::find().all(database.read()).await?;
    Ok((!copies.is_empty()).then(|| copies.iter().flat_map(|copy| copy.id.into_bytes()).collect()))
}

/// Returns true if the secret key or an earlier one has masked a copy of a [`sealed_sample`].
pub fn opens_sample(infra: &Infra, sample: &[u8]) -> bool {
    let has_copy = |mask| sample.chunks(16).any(|id| id == id_of(&mask).as_bytes());
    infra.seal_key(PURPOSE).secrets(input(1)).any(has_copy)
}

fn input(generation: i32) -> Sealed {
    Sealed { id: Uuid::nil(), generation }
}

fn id_of(mask: &[u8; 32]) -> Uuid {
    first_half(&sha256(mask))
}

fn first_half(digest: &[u8]) -> Uuid {
    Uuid::from_bytes(std::array::from_fn(|index| digest[index]))
}

fn xor(bytes: &[u8], mask: &[u8; 32]) -> Vec<u8> {
    bytes.iter().zip(mask).map(|(byte, mask)| byte ^ mask).collect()
}
