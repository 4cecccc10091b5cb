use std::time::Duration;

use db::{Database, DbErr};
use service::Timer;

use crate::entity::user::{Column, Entity, WORDS};

/// Returns the timer that indexes again the names that an earlier release has stored.
pub(crate) fn timer(database: Database) -> Timer {
    let timer = Timer::polling("identity.reindex", database, |it| Box::pin(reindex(it.clone())));
    timer.every(Duration::from_secs(5))
}

/// Indexes one batch. Returns false if nothing was left.
pub(super) async fn reindex(database: Database) -> Result<bool, DbErr> {
    let Some((tx, users)) = WORDS.lock_stale::<Entity>(&database, Column::Id).await? else {
        return Ok(false);
    };
    WORDS.replace_all(&tx, users.into_iter().map(|it| (it.id, it.display_name)).collect()).await?;
    tx.commit().await.map(|()| true)
}
