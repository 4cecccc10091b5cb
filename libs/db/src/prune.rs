//! Prunes expired rows in batches.

use sea_orm::{
    ColumnTrait as _, DbErr, EntityTrait, QueryFilter as _, QuerySelect as _, QueryTrait as _,
    Select,
};

use crate::Database;

/// The most rows that one statement deletes. It locks these rows, and on SQLite the whole database.
const BATCH_SIZE: u64 = 1_000;

/// Deletes the rows that a query finds, in batches, so that no other call waits long.
///
/// `key` is the column of the primary key.
pub async fn prune<E: EntityTrait>(
    database: &Database,
    key: E::Column,
    rows: Select<E>,
) -> Result<(), DbErr> {
    let batch = rows.select_only().column(key).limit(BATCH_SIZE).into_query();
    let delete = E::delete_many().filter(key.in_subquery(batch));
    while delete.clone().exec(database.write()).await?.rows_affected >= BATCH_SIZE {}
    Ok(())
}
