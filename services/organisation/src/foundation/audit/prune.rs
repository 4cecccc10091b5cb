use kernel::{AuditAction, AuditDetail, Time, first_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{
    chain::Verifier,
    chain_end,
    write::{Record, usher_row},
};
use crate::{
    Organisations,
    entity::{
        audit_chain, audit_fact,
        audit_record::{Column, Entity},
        organisation::PLATFORM,
    },
};

/// How many records one transaction deletes.
const BATCH: u64 = 1_000;

/// Deletes the beginning of the chain, as far as it was written before `until`.
///
/// Each batch commits with the record that names its end, so the chain verifies at any moment. A broken batch is an
/// error, because its pruning record would hide the damage.
pub(crate) async fn prune(service: &Organisations, until: Time) -> Result<(), DbErr> {
    loop {
        let tx = service.database.begin().await?;
        let chain = audit_chain::lock(&tx).await?;
        let oldest = Entity::find().filter(Column::Sequence.gt(0)).order_by_asc(Column::Sequence);
        let oldest = oldest.limit(BATCH).all(&*tx).await?.into_iter();
        let old = Vec::from_iter(oldest.take_while(|it| it.at < until && it.id < first_id(until)));
        if old.is_empty() {
            return Ok(());
        }
        let mut verifier = Verifier::default();
        let verified = old.iter().try_for_each(|it| verifier.next(&it.clone().into_proto()));
        verified.map_err(|error| DbErr::Custom(format!("audit {error}")))?;
        if !is_justified(&tx, verifier.skipped()).await? {
            return Err(DbErr::Custom("the audit log lacks its first records".to_owned()));
        }

        let last = verifier.head();
        audit_fact::keep(&tx, &old).await?;
        Entity::delete_many().filter(Column::Sequence.lte(last.sequence)).exec(&*tx).await?;
        let record = Record::of("organisation", PLATFORM, PLATFORM);
        let record = record.detail(AuditDetail::LastRemoved(last.to_string()));
        let row = usher_row(service, AuditAction::AuditPrune, record, service.clock.now());
        chain_end::append_and_commit(service, tx, chain, vec![row]).await?;
    }
}

/// Returns true if the chain may lack this many records at its beginning.
async fn is_justified(tx: &db::Connection, skipped: i64) -> Result<bool, DbErr> {
    let without_hash = AuditDetail::LastRemoved(format!("{skipped}:"));
    let pruning = Entity::find()
        .filter(Column::TargetId.eq(PLATFORM))
        .filter(Column::Action.eq(AuditAction::AuditPrune.as_str()))
        .filter(Column::Details.starts_with(without_hash.to_string()))
        .order_by_desc(Column::Id);
    Ok(skipped == 0 || pruning.one(tx).await?.is_some())
}
