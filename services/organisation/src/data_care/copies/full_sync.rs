//! Compares all copies with the identity service: first the directories, then the accounts by ID.
//!
//! [`db::full_sync`] says when. The copies that differ are queued for [`repairs`].

use std::{collections::BTreeSet, time::Duration};

use api::identity::v1::{ExportUserIdsRequest, copy_service_client::CopyServiceClient};
use db::full_sync;
use sea_orm::{
    QuerySelect as _,
    entity::prelude::*,
    sea_query::{Order, Query},
};
use service::{Timer, batch::MAX_REQUESTS};

use super::{
    directories, identity, peer_error,
    repairs::{self, BACKOFF},
    users,
};
use crate::{
    Organisations,
    entity::{
        group_member, invitation, membership, onboarding, person,
        repair::{self, Kind},
    },
};

/// The time after which a run of the timer begins no further repair.
pub(super) const RUN_TIME: Duration = Duration::from_secs(5);
/// The position after the first page, which has the directories.
const BEFORE_ACCOUNTS: Uuid = Uuid::from_u128(1);

/// Returns the timer that fails, and so shows in the status, while any repair waits for its retry.
pub(crate) fn health(service: Organisations) -> Timer {
    Timer::measurement("organisation.repairs", service, |it| {
        Box::pin(repairs::require_none_failed(it))
    })
}

pub(crate) fn timer(service: Organisations) -> Timer {
    let timer =
        Timer::polling("organisation.full-sync", service, |it| Box::pin(advance(it, RUN_TIME)));
    timer.every(Duration::from_secs(5))
}

/// Schedules a run at the start of a process. New tables have none due, and releases without the event log lost events.
///
/// The delay lets waiting events go first, and the instances of a rolling restart share one run.
pub(crate) async fn schedule_after_start(service: &Organisations) -> Result<(), DbErr> {
    full_sync::request_by(service.database.write(), service.clock.now() + BACKOFF).await
}

/// Runs due repairs, and then compares the next page. Returns true if this instance should go on.
pub(super) async fn advance(service: &Organisations, run_time: Duration) -> Result<bool, DbErr> {
    repairs::run_due(service, run_time).await?;
    let next = repair::due(service.clock.now()).one(service.database.read()).await?;
    // A run waits for the first attempt of each repair, but not for retries.
    let is_waiting = next.as_ref().is_some_and(|it| !it.has_failed);
    Ok(is_waiting || compare_page(service).await? || next.is_some())
}

/// Queues the repairs of the next page, if a run is due or under way. Returns false if none has advanced.
pub(super) async fn compare_page(service: &Organisations) -> Result<bool, DbErr> {
    let database = &service.database;
    let now = service.clock.now();
    let sync = full_sync::begin_if_due(database, "identity", now).await?;
    let Some(after_id) = sync.after_id else { return Ok(false) };
    let mut client = CopyServiceClient::new(identity(service).await?);
    let request = ExportUserIdsRequest { after_id: after_id.to_string() };
    let originals = client.export_user_ids(request).await.map_err(peer_error)?.into_inner();
    let (stale, last_id) = if after_id.is_nil() {
        let stale = directories::compare(service).await?;
        let stale = stale.into_iter().map(|id| (Kind::Directory, id));
        // These accounts invite without a membership, so no later page has them.
        let open = onboarding::Entity::find().filter(onboarding::is_open()).select_only();
        let accounts = open.column(onboarding::Column::AccountId).distinct().into_tuple::<Uuid>();
        let accounts = accounts.all(database.read()).await?;
        let accounts = accounts.into_iter().map(|id| (Kind::ServiceAccount, id));
        (Vec::from_iter(stale.chain(accounts)), Some(BEFORE_ACCOUNTS))
    } else {
        let ids = next_ids(service, after_id, &originals.ids).await?;
        (compare_accounts(service, &ids).await?, ids.last().copied())
    };
    let rows = stale.into_iter().map(|(kind, id)| repair::Model::new(kind, id, now));
    repair::queue(database, &Vec::from_iter(rows)).await?;
    let is_first = full_sync::advance(database.write(), &sync, last_id).await?;
    if is_first && last_id.is_none() {
        tracing::debug!("the copies were compared with the identity service");
    }
    Ok(is_first)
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

/// Returns the users whose copies may differ, and all service accounts, which are read one by one.
async fn compare_accounts(
    service: &Organisations,
    ids: &[Uuid],
) -> Result<Vec<(Kind, Uuid)>, DbErr> {
    let suspects = users::compare(service, ids, true).await?;
    let service_accounts = membership::Entity::find()
        .select_only()
        .distinct()
        .column(membership::Column::SubjectId)
        .filter(membership::Column::SubjectId.is_in(ids.iter().copied()))
        .filter(membership::Column::IsServiceAccount.eq(true));
    let service_accounts: Vec<Uuid> =
        service_accounts.into_tuple().all(service.database.read()).await?;
    let kind_of = |id| match service_accounts.contains(id) {
        true => Some(Kind::ServiceAccount),
        false => suspects.contains(id).then_some(Kind::User),
    };
    Ok(ids.iter().filter_map(|id| Some((kind_of(id)?, *id))).collect())
}
