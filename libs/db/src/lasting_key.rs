//! A key for hashes that nobody can compute again, such as those of erased addresses.
//!
//! Such a key must outlive the secret key. So each secret key masks a copy of it, in a table with the columns `id`,
//! `masked_key` and `created_at`. The `id` is a fingerprint of the mask, and `created_at` is the time of the key itself.

use kernel::{SealKey, Sealed, Time, Uuid, sha256};
use sea_orm::{
    ConnectionTrait as _, DbErr, FromQueryResult,
    sea_query::{OnConflict, Order, Query},
};

use crate::Connection;

/// Returns the oldest key that the secret key or an earlier one unmasks, and stores a copy for the secret key.
pub async fn load(
    connection: &Connection,
    table: &'static str,
    secret: &SealKey,
    now: Time,
) -> Result<Vec<u8>, DbErr> {
    let masks = Vec::from_iter(secret.secrets(input(1)));
    let mut copies = read(connection, table).await?;
    copies.retain(|copy| masks.iter().any(|mask| id_of(mask) == copy.id));
    let stored = copies.first().and_then(|copy| {
        let mask = masks.iter().find(|mask| id_of(mask) == copy.id)?;
        Some(xor(&copy.masked_key, mask))
    });
    // The first key is derived, so that instances that start together agree on it.
    let key = stored.unwrap_or_else(|| secret.secret(input(2)).to_vec());
    let copy = MaskedCopy {
        id: id_of(&masks[0]),
        masked_key: xor(&key, &masks[0]),
        created_at: copies.first().map_or(now, |oldest| oldest.created_at),
    };
    if !copies.contains(&copy) {
        let insert = Query::insert()
            .into_table(table)
            .columns(COLUMNS)
            .values_panic([copy.id.into(), copy.masked_key.into(), copy.created_at.into()])
            .on_conflict(
                OnConflict::column("id").update_columns(["masked_key", "created_at"]).to_owned(),
            )
            .to_owned();
        connection.execute(&insert).await?;
    }
    Ok(key)
}

/// Returns the identifiers of the copies, by which a secret key is checked that has no fingerprint yet.
pub async fn sample(connection: &Connection, table: &'static str) -> Result<Vec<u8>, DbErr> {
    Ok(read(connection, table).await?.iter().flat_map(|copy| copy.id.into_bytes()).collect())
}

/// Returns true if the secret key or an earlier one has masked a copy of a [`sample`].
pub fn opens_sample(secret: &SealKey, sample: &[u8]) -> bool {
    secret.secrets(input(1)).any(|mask| sample.chunks(16).any(|id| id == id_of(&mask).as_bytes()))
}

const COLUMNS: [&str; 3] = ["id", "masked_key", "created_at"];

#[derive(PartialEq, FromQueryResult)]
struct MaskedCopy {
    id: Uuid,
    masked_key: Vec<u8>,
    created_at: Time,
}

/// Returns all copies, those of the oldest key first.
async fn read(connection: &Connection, table: &'static str) -> Result<Vec<MaskedCopy>, DbErr> {
    let all =
        Query::select().columns(COLUMNS).from(table).order_by("created_at", Order::Asc).take();
    let rows = connection.query_all(&all).await?;
    rows.iter().map(|row| MaskedCopy::from_query_result(row, "")).collect()
}

fn input(generation: i32) -> Sealed {
    Sealed { id: Uuid::nil(), generation }
}

fn id_of(mask: &[u8; 32]) -> Uuid {
    let digest = sha256(mask);
    Uuid::from_bytes(std::array::from_fn(|index| digest[index]))
}

fn xor(bytes: &[u8], mask: &[u8; 32]) -> Vec<u8> {
    bytes.iter().zip(mask).map(|(byte, mask)| byte ^ mask).collect()
}
