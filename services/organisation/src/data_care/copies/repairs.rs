//! Repairs the copies that a full sync has queued. Each is retried by itself, so one that fails holds up no other.

use std::time::Duration;

use sea_orm::{QuerySelect as _, entity::prelude::*};
use service::{batch::MAX_REQUESTS, deadline};
use tokio::time::Instant;

use super::{
    directories, removed,
    users::{self, Trigger},
};
use crate::{
    Organisations,
    entity::repair::{self, Column, Entity, Kind, Model},
};

/// The time after which a failed repair is retried.
pub(super) const BACKOFF: kernel::Duration = kernel::Duration::minutes(10);
/// The time after which another instance takes over a repair.
const LEASE: kernel::Duration = kernel::Duration::minutes(1);
/// The time limit for one repair.
const REPAIR_TIME: Duration = Duration::from_secs(30);

/// Runs due repairs, and begins no further one after `time`. Returns the number of copies that it has changed.
pub(super) async fn run_due(service: &Organisations, time: Duration) -> Result<usize, DbErr> {
    let Organisations { database, clock, .. } = service;
    let end = Instant::now() + time;
    let mut repaired = 0;
    for row in repair::due(clock.now()).limit(MAX_REQUESTS as u64).all(database.read()).await? {
        let id = row.id;
        let claimed = Model { due_at: clock.now() + LEASE, ..row };
        if !repair::reschedule(database, &claimed, row.due_at).await? {
            continue;
        }
        match run(service, &claimed).await {
            Ok(has_differed) => {
                // It stays if it has been queued again meanwhile.
                let done = Entity::delete_by_id(id).filter(Column::DueAt.eq(claimed.due_at));
                done.exec(database.write()).await?;
                repaired += usize::from(has_differed);
            }
            Err(error) => {
                tracing::warn!(%id, %error, "a copy could not be repaired");
                let failed = Model { due_at: clock.now() + BACKOFF, has_failed: true, ..claimed };
                repair::reschedule(database, &failed, claimed.due_at).await?;
            }
        }
        if Instant::now() > end {
            break;
        }
    }
    Ok(repaired)
}

/// Returns true if the copy has differed.
async fn run(service: &Organisations, &Model { id, kind, .. }: &Model) -> Result<bool, DbErr> {
    let repair = async {
        match kind {
            Kind::User => Box::pin(users::follow(service, id, Trigger::FullSync)).await,
            Kind::ServiceAccount => Box::pin(removed::follow_service_account(service, id)).await,
            Kind::Directory => Box::pin(directories::repair(service, id)).await,
        }
    };
    let outcome = deadline::within(REPAIR_TIME, repair).await;
    outcome.unwrap_or_else(|| Err(DbErr::Custom("timed out".to_owned())))
}

/// Returns the number of repairs that have failed, and wait for their retry.
pub(super) async fn count_failed(service: &Organisations) -> Result<u64, DbErr> {
    Entity::find().filter(Column::HasFailed.eq(true)).count(service.database.read()).await
}

pub(super) async fn require_none_failed(service: &Organisations) -> Result<(), DbErr> {
    match count_failed(service).await? {
        0 => Ok(()),
        failed => Err(DbErr::Custom(format!("copies that were not repaired: {failed}"))),
    }
}
