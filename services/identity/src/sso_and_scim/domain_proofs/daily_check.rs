//! Looks for each published record again. A missing one is only shown: a domain that is in use keeps working.

use futures::future::join_all;
use kernel::Duration;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::Timer;

use crate::{
    Identity,
    entity::domain_proof::{Column, Entity, Model},
};

/// Time after which the TXT record of a proved domain is looked up again.
const DOMAIN_CHECK_INTERVAL: Duration = Duration::days(1);
/// Internal: TXT records that one process looks up at the same time.
const MAX_LOOKUPS: u64 = 20;

pub(crate) fn timer(identity: Identity) -> Timer {
    Timer::polling("identity.domain-proofs", identity, |identity| Box::pin(check_due(identity)))
        .every(std::time::Duration::from_secs(5))
}

/// Checks a batch of the records that are due. Returns true if there may be more.
pub(crate) async fn check_due(identity: &Identity) -> Result<bool, DbErr> {
    let is_due = Column::CheckedAt.lte(identity.clock.now() - DOMAIN_CHECK_INTERVAL);
    let due = Entity::find().filter(is_due).order_by_asc(Column::CheckedAt);
    let proofs = due.limit(MAX_LOOKUPS).all(identity.database.read()).await?;
    let outcomes = join_all(proofs.iter().map(|proof| check(identity, proof))).await;
    outcomes.into_iter().collect::<Result<(), _>>()?;
    Ok(proofs.len() as u64 == MAX_LOOKUPS)
}

async fn check(identity: &Identity, proof: &Model) -> Result<(), DbErr> {
    let is_found =
        identity.directories.dns.has_record(&proof.record_name(), &proof.record_value()).await;
    // A failed name server says nothing about the record. Meanwhile, somebody may have verified the domain again.
    let update = Entity::update_many()
        .col_expr(Column::IsFound, Expr::value(is_found.unwrap_or(proof.is_found)))
        .col_expr(Column::CheckedAt, Expr::value(identity.clock.now()))
        .filter(Column::DirectoryId.eq(proof.directory_id))
        .filter(Column::Domain.eq(&proof.domain))
        .filter(Column::CheckedAt.eq(proof.checked_at));
    update.exec(identity.database.write()).await.map(drop)
}
