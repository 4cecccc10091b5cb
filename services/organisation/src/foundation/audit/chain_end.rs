//! Extends the stored chain, for sealing and pruning.

use sea_orm::{ExprTrait as _, IntoActiveModel as _, entity::prelude::*, sea_query::OnConflict};

use super::chain;
use crate::entity::{
    audit_chain::{self, Column as Chain, Entity as Chains},
    audit_record::{Column, Entity, Model},
};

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
