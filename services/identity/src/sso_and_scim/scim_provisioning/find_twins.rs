//! The search for the second accounts that 0.3.0 has made for SCIM users.

use kernel::{Duration, Time};
use sea_orm::{
    ExprTrait as _, Order, QueryOrder as _, QuerySelect as _, entity::prelude::*,
    sea_query::NullOrdering,
};
use service::Timer;

use super::conflicts;
use crate::{
    Identity,
    entity::{
        directory::{self, Column},
        directory_conflict,
        scim_user::{self, Model},
        user::{self, Cause, Status},
    },
    foundation::candidates::{Candidates, Keys},
};

/// Internal: directories that one process searches for twins in an hour.
const MAX_SEARCHED: u64 = 100;
/// The time after which a search is repeated, so that its open conflicts do not expire.
const RENEWAL: Duration = Duration::days(30);

pub(crate) fn timer(identity: Identity) -> Timer {
    let started_at = identity.clock.now();
    Timer::hourly("identity.twins-search", (identity, started_at), |(identity, started_at)| {
        Box::pin(run(identity, *started_at))
    })
}

/// Lists a conflict for each SCIM user who may have a second account. A provider sends only changes, so no request may
/// ever meet it.
///
/// This suspends nobody, because a leaver's address may have passed on since.
///
/// A search from before the start of this process does not count: 0.3.0 may have written the data since.
pub(crate) async fn run(identity: &Identity, started_at: Time) -> Result<(), DbErr> {
    let database = identity.database.read();
    let since = std::cmp::max(started_at, identity.clock.now() - RENEWAL);
    let due = directory::Entity::find()
        .filter(Column::IsDeleted.eq(false))
        .filter(Column::TwinsSearchedAt.is_null().or(Column::TwinsSearchedAt.lt(since)))
        .order_by_with_nulls(Column::TwinsSearchedAt, Order::Asc, NullOrdering::First)
        .order_by_asc(Column::Id);
    for directory in due.limit(MAX_SEARCHED).all(database).await? {
        let domains = directory.domains(database).await?;
        let mut after = Uuid::nil();
        loop {
            let rows = scim_user::batch_after(database, directory.id, after).await?;
            let Some(last) = rows.last() else { break };
            after = last.sort_key;
            search(identity, &directory, &domains, &rows).await?;
        }
        let done = directory::Entity::update_many()
            .col_expr(Column::TwinsSearchedAt, Expr::value(identity.clock.now()))
            .filter(Column::Id.eq(directory.id));
        done.exec(identity.database.write()).await?;
    }
    Ok(())
}

async fn search(
    identity: &Identity,
    directory: &directory::Model,
    domains: &[String],
    rows: &[Model],
) -> Result<(), DbErr> {
    let database = identity.database.read();
    let records = rows.iter().map(|it| it.parse_record().map(scim::User::with_original_name));
    let records = records.collect::<Result<Vec<_>, _>>()?;
    let keys = Vec::from_iter(records.iter().map(|it| Keys::new(directory.id, domains, it)));
    let holders = Keys::holders(database, &keys).await?;
    for ((row, record), keys) in rows.iter().zip(&records).zip(&keys) {
        if !holders.iter().any(|it| may_be_twin(row, it) && keys.is_held_by(it)) {
            continue;
        }
        let account = user::Entity::find_by_id(row.user_id).one(database).await?;
        let Some(account) = account.filter(|it| it.provisioned_by == Some(directory.id)) else {
            continue;
        };
        let mut candidates =
            Candidates::of_record(database, directory, domains, record, false).await?;
        candidates.accounts.retain(|it| may_be_twin(row, &it.user));
        if let Some(conflict) =
            conflicts::of_existing(&identity.clock, &mut candidates, &account, false)
        {
            let tx = identity.database.begin().await?;
            directory_conflict::store(&tx, *conflict).await?;
            tx.commit().await?;
        }
    }
    Ok(())
}

/// Returns false for the directory's active users. A leaver's twin must be active, and from before they left.
fn may_be_twin(record: &Model, user: &user::Model) -> bool {
    user.id != record.user_id
        && (user.provisioned_by != Some(record.directory_id) || user.has_cause(Cause::Directory))
        && (record.is_active
            || user.status == Status::Active && user.created_at <= record.updated_at)
}
