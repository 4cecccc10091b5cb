use db::DbErr;
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QueryOrder as _, QuerySelect as _,
    entity::prelude::*,
    sea_query::{Expr, OnConflict},
};
use service::Timer;

use super::chain;
use crate::{
    Organisations,
    entity::{
        audit_chain::{self, Column as Chain, Entity as Chains},
        audit_record::{Column, Entity, Model},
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
    append(&tx, chain, rows).await?;
    tx.commit().await?;
    Ok(is_full)
}

/// Stores at least one record at the end of the locked chain.
pub(super) async fn append(
    tx: &db::Connection,
    chain: audit_chain::Model,
    rows: Vec<Model>,
) -> Result<(), DbErr> {
    let mut sequence = chain.sequence;
    let mut previous_hash = chain.hash;
    let count = rows.len();
    let mut sealed = Vec::with_capacity(count);
    for row in rows {
        sequence += 1;
        let mut row = Model { sequence: Some(sequence), previous_hash: Some(previous_hash), ..row };
        previous_hash = chain::hash(&row.clone().into_proto()).to_vec();
        row.hash = Some(previous_hash.clone());
        sealed.push(row.into_active_model());
    }
    // One statement writes the whole batch. For a row that exists, the insert becomes an update of three columns.
    let places = OnConflict::column(Column::Id)
        .update_columns([Column::Sequence, Column::PreviousHash, Column::Hash])
        .action_and_where(Expr::col((Entity, Column::Sequence)).is_null())
        .to_owned();
    let written = Entity::insert_many(sealed).on_conflict(places).exec_without_returning(tx);
    let moved = Chains::update_many()
        .col_expr(Chain::Sequence, Expr::value(sequence))
        .col_expr(Chain::Hash, Expr::value(previous_hash))
        .filter(Chain::Sequence.eq(chain.sequence));
    let is_whole = usize::try_from(written.await?).is_ok_and(|written| written == count);
    if !is_whole || moved.exec(tx).await?.rows_affected != 1 {
        return Err(DbErr::RecordNotUpdated);
    }
    Ok(())
}

fn oldest_waiting(limit: u64) -> Select<Entity> {
    Entity::find().filter(Column::Sequence.is_null()).order_by_asc(Column::Id).limit(limit)
}
