//! Prunes expired rows in batches.

use sea_orm::{
    DbErr, EntityTrait, ExprTrait as _, Iterable as _, PrimaryKeyToColumn as _, QueryFilter as _,
    QuerySelect as _, QueryTrait as _, Select,
    sea_query::{Expr, LockType},
};

use crate::{Connection, Database};

/// The most rows that one statement deletes. It locks these rows, and on SQLite the whole database.
pub(crate) const BATCH_SIZE: u64 = 1_000;

/// Deletes the rows that a query finds, in batches, so that no other call waits long.
pub async fn prune<E: EntityTrait>(database: &Database, rows: Select<E>) -> Result<(), DbErr> {
    while prune_batch(database.write(), rows.clone()).await? {}
    Ok(())
}

/// Deletes one batch of the rows that a query finds. Returns true if there may be more.
pub async fn prune_batch<E: EntityTrait>(
    connection: &Connection,
    rows: Select<E>,
) -> Result<bool, DbErr> {
    let key = || E::PrimaryKey::iter().map(|it| it.into_column());
    let mut batch = rows.select_only().columns(key()).limit(BATCH_SIZE).into_query();
    // The lock makes PostgreSQL check the condition again, so a row that is being renewed stays.
    batch.lock_with_tables(LockType::Update, [E::default()]);
    let delete = E::delete_many().filter(Expr::tuple(key().map(Expr::col)).in_subquery(batch));
    Ok(delete.exec(connection).await?.rows_affected >= BATCH_SIZE)
}
