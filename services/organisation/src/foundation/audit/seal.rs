use db::DbErr;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::Timer;

use super::chain_end::append_and_commit;
use crate::{
    Organisations,
    entity::{
        audit_chain,
        audit_record::{Column, Entity},
    },
};

/// How many records get their place in the chain in one transaction.
const BATCH: u64 = 500;

/// Returns the timer that gives new records their place in the chain, every second.
pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::polling("organisation.audit-seal", service, |it| Box::pin(seal(it)))
}

/// Gives a batch of records their places and hashes, the oldest first. Returns true if there may be more.
///
/// A change writes its record without a place, so that changes do not wait for each other. This function
/// locks the only row of the chain's head. So only one instance gives places at a time, without gaps and
/// duplicates. Places are in the order in which the records were created. Only a record from a long
/// transaction may come later.
pub(crate) async fn seal(service: &Organisations) -> Result<bool, DbErr> {
    // Read first, so that SQLite's only writer is not blocked every second.
    if oldest_waiting(1).all(service.database.read()).await?.is_empty() {
        return Ok(false);
    }
    let tx = service.database.begin().await?;
    let chain = audit_chain::lock(&tx).await?;
    let rows = oldest_waiting(BATCH).all(&*tx).await?;
    if rows.is_empty() {
        return Ok(false);
    }
    let is_full = rows.len() as u64 == BATCH;
    append_and_commit(service, tx, chain, rows).await?;
    Ok(is_full)
}

fn oldest_waiting(limit: u64) -> Select<Entity> {
    Entity::find().filter(Column::Sequence.is_null()).order_by_asc(Column::Id).limit(limit)
}
