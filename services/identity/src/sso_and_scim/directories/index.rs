//! The words by which the list finds a directory: those of its name and its first domains.

use std::time::Duration;

use db::{Database, Transaction, Words};
use sea_orm::{ExprTrait as _, QuerySelect as _, entity::prelude::*};
use service::Timer;

use crate::entity::directory::{Column, Entity, Model};

pub(super) const WORDS: Words = Words { table: "directory_words", owner: "directory_id" };

/// Replaces the words of a locked directory.
pub(super) async fn store(tx: &Transaction, row: &Model, domains: &[String]) -> Result<(), DbErr> {
    WORDS.replace(tx, row.id, &format!("{} {}", row.display_name, domains.join(" "))).await?;
    let update = Entity::update_many().col_expr(Column::IndexedVersion, Expr::value(row.version));
    update.filter(Column::Id.eq(row.id)).exec(&**tx).await.map(drop)
}

/// Returns the timer that indexes the directories that an earlier release has created or changed.
pub(crate) fn timer(database: Database) -> Timer {
    let timer =
        Timer::polling("identity.directories-reindex", database, |it| Box::pin(reindex(it)));
    timer.every(Duration::from_mins(1))
}

/// Indexes one batch. Returns false if nothing was left.
pub(super) async fn reindex(database: &Database) -> Result<bool, DbErr> {
    let is_stale = Expr::col(Column::IndexedVersion).not_equals(Column::Version);
    let stale = Entity::find().filter(is_stale).limit(20);
    let Some((tx, rows)) = db::lock_batch(database, stale).await? else { return Ok(false) };
    for row in rows {
        store(&tx, &row, &row.domains(&tx).await?).await?;
    }
    tx.commit().await.map(|()| true)
}
