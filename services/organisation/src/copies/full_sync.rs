//! Compares all copies with the identity service, and repairs them: first the directories, then the accounts by ID.
//!
//! A run is due weekly, on [request](full_sync::request), after a gap in the event log, and when the last process
//! without that log has gone. Instances may compare the same page, because a second repair finds nothing to do.

use std::{collections::BTreeSet, pin::Pin, time::Duration};

use api::identity::v1::{ExportUserIdsRequest, copy_service_client::CopyServiceClient};
use sea_orm::{
    QuerySelect as _,
    entity::prelude::*,
    sea_query::{Order, Query},
};
use service::{Timer, batch::MAX_REQUESTS, deadline};
use tokio::time::Instant;
use tonic::Code;

use super::{
    directories, identity, peer_error, removed,
    users::{self, Trigger},
};
use crate::{
    Organisations,
    entity::{
        full_sync::{self, MAX_SYNC_INTERVAL, Model},
        group_member, invitation, membership, person, sync_conflict,
    },
};

/// The time after which a run that may have left a difference is repeated.
const BACKOFF: kernel::Duration = kernel::Duration::minutes(10);
/// The time after which a page begins no further repair.
pub(super) const PAGE_TIME: Duration = Duration::from_secs(5);
/// The time limit for one repair.
const REPAIR_TIME: Duration = Duration::from_secs(30);
/// The position after the first page, which has the directories.
const BEFORE_ACCOUNTS: Uuid = Uuid::from_u128(1);

pub(crate) fn timer(service: Organisations) -> Timer {
    let timer =
        Timer::polling("organisation.full-sync", service, |it| Box::pin(advance(it, PAGE_TIME)));
    timer.every(Duration::from_secs(5))
}

/// Schedules a run at the start of a process: a release without the event log may have run since the last one.
///
/// The delay lets waiting events go first, and the instances of a rolling restart share one run.
pub(crate) async fn schedule_after_start(service: &Organisations) -> Result<(), DbErr> {
    let due_at = service.clock.now() + BACKOFF;
    full_sync::edit(&service.database, |row| row.due_at = row.due_at.min(due_at)).await.map(drop)
}

/// Compares the next page, if a run is due or under way. Returns true if this instance should go on.
pub(super) async fn advance(service: &Organisations, page_time: Duration) -> Result<bool, DbErr> {
    let end = Instant::now() + page_time;
    let before = begin_if_due(service).await?;
    let Some(after_id) = before.after_id else {
        // The failing timer shows in the status until the run is repeated.
        return match before.failed {
            0 => Ok(false),
            failed => Err(DbErr::Custom(format!("copies that were not repaired: {failed}"))),
        };
    };
    let mut client = CopyServiceClient::new(identity(service).await?);
    let request = ExportUserIdsRequest { after_id: after_id.to_string() };
    let originals = match client.export_user_ids(request).await {
        // The run waits for the upgrade of the identity service.
        Err(status) if status.code() == Code::Unimplemented => return Ok(false),
        answer => answer.map_err(peer_error)?.into_inner(),
    };
    let mut repairs = Repairs::default();
    let last_id = if after_id.is_nil() {
        sync_conflict::prune(&service.database, before.run).await?;
        repair_directories(service, before.run, end, &mut repairs).await?;
        Some(BEFORE_ACCOUNTS)
    } else {
        let ids = next_ids(service, after_id, &originals.ids).await?;
        repair_accounts(service, &ids, end, &mut repairs).await?
    };

    let mut is_first = false;
    let stored = full_sync::edit(&service.database, |row| {
        row.repaired += repairs.done;
        is_first = (row.run, row.after_id) == (before.run, before.after_id);
        if is_first {
            row.after_id = last_id;
            row.failed += repairs.failed;
        }
        // If the identity service has a database of its own, only it sees its older processes.
        let is_incomplete = originals.has_older_process && !row.has_older_process;
        if is_incomplete || row.after_id.is_none() && row.failed > 0 {
            row.due_at = row.due_at.min(service.clock.now() + BACKOFF);
        }
    });
    let Model { repaired, failed, .. } = stored.await?;
    if is_first && last_id.is_none() {
        tracing::info!(repaired, failed, "the copies were compared with the identity service");
    }
    Ok(is_first)
}

async fn begin_if_due(service: &Organisations) -> Result<Model, DbErr> {
    let database = &service.database;
    let gaps = db::catch_up::gaps(database.read(), "identity").await?;
    let has_older_process = db::migration::has_process_without_log(database).await?;
    let now = service.clock.now();
    let schedule = |row: &mut Model| {
        if row.gaps != gaps || row.has_older_process && !has_older_process {
            row.due_at = now;
        }
        row.gaps = gaps;
        row.has_older_process = has_older_process;
        if row.after_id.is_none() && row.due_at <= now {
            row.due_at = now + MAX_SYNC_INTERVAL;
            row.run += 1;
            row.after_id = Some(Uuid::nil());
            row.repaired = 0;
            row.failed = 0;
        }
    };
    let stored = full_sync::read(database.read()).await?;
    let mut scheduled = stored.clone();
    schedule(&mut scheduled);
    if scheduled == stored { Ok(stored) } else { full_sync::edit(database, schedule).await }
}

/// Repairs the copies of directories. Those for which no time is left count as failed.
async fn repair_directories(
    service: &Organisations,
    run: i64,
    end: Instant,
    repairs: &mut Repairs,
) -> Result<(), DbErr> {
    let mut stale = directories::compare(service).await?;
    // Each run begins with another one, so that a slow one cannot keep the others waiting.
    let first = usize::try_from(run).unwrap_or_default() % stale.len().max(1);
    stale.rotate_left(first);
    for (index, directory) in stale.into_iter().enumerate() {
        if index > 0 && Instant::now() > end {
            repairs.failed += 1;
        } else {
            repairs.run(directory.state.id, Box::pin(directory.repair(service))).await;
        }
    }
    Ok(())
}

/// Returns the next accounts that either service knows. Each source gives a whole page, so none is skipped.
async fn next_ids(
    service: &Organisations,
    after_id: Uuid,
    originals: &[String],
) -> Result<Vec<Uuid>, DbErr> {
    use sea_orm::ExprTrait as _;
    let mut ids = BTreeSet::from_iter(originals.iter().filter_map(|id| kernel::parse_id(id).ok()));
    for (table, column) in [
        person::Column::UserId.as_column_ref(),
        membership::Column::SubjectId.as_column_ref(),
        invitation::Column::InviteeId.as_column_ref(),
        group_member::Column::UserId.as_column_ref(),
    ] {
        let select = Query::select()
            .distinct()
            .column(column.clone())
            .from(table)
            .and_where(Expr::col(column.clone()).gt(after_id))
            .order_by(column, Order::Asc)
            .limit(MAX_REQUESTS as u64)
            .to_owned();
        for row in service.database.read().query_all(&select).await? {
            ids.insert(row.try_get_by_index(0)?);
        }
    }
    Ok(ids.into_iter().take(MAX_REQUESTS).collect())
}

/// Repairs the copies of these accounts. Returns the last one that there was time for.
async fn repair_accounts(
    service: &Organisations,
    ids: &[Uuid],
    end: Instant,
    repairs: &mut Repairs,
) -> Result<Option<Uuid>, DbErr> {
    let suspects = users::compare(service, ids, true).await?;
    let service_accounts = membership::Entity::find()
        .select_only()
        .distinct()
        .column(membership::Column::SubjectId)
        .filter(membership::Column::SubjectId.is_in(ids.iter().copied()))
        .filter(membership::Column::IsServiceAccount.eq(true));
    let service_accounts: Vec<Uuid> =
        service_accounts.into_tuple().all(service.database.read()).await?;
    for &id in ids {
        if service_accounts.contains(&id) {
            repairs.run(id, Box::pin(removed::follow_service_account(service, id))).await;
        } else if suspects.contains(&id) {
            repairs.run(id, Box::pin(users::follow(service, id, Trigger::FullSync))).await;
        }
        if Instant::now() > end {
            return Ok(Some(id));
        }
    }
    Ok(ids.last().copied())
}

/// A repair that returns true if anything has differed.
type Repair<'a> = Pin<Box<dyn Future<Output = Result<bool, DbErr>> + Send + 'a>>;

/// The numbers of a page's repairs.
#[derive(Default)]
struct Repairs {
    done: i64,
    failed: i64,
}

impl Repairs {
    async fn run(&mut self, id: Uuid, repair: Repair<'_>) {
        let outcome = deadline::within(REPAIR_TIME, repair).await;
        match outcome.unwrap_or_else(|| Err(DbErr::Custom("timed out".to_owned()))) {
            Ok(has_differed) => self.done += i64::from(has_differed),
            Err(error) => {
                tracing::warn!(%id, %error, "a copy could not be repaired");
                self.failed += 1;
            }
        }
    }
}
