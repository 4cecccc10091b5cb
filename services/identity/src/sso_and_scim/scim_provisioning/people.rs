//! `/Users`: the records that a directory has sent. [`super::user_writes`] stores them.

use kernel::Uuid;
use scim::{Page, UserChange, UserFilter};
use sea_orm::{
    ColumnTrait as _, Condition, EntityTrait as _, PaginatorTrait as _, QueryFilter as _,
    QueryOrder as _, QuerySelect as _,
};
use serde_json::Value;

use super::{
    Call, groups,
    late_deletes::defer_late_delete,
    outcome::{Refusal, Reply},
    user_writes::{self, Write, Written},
    waiting_users,
};
use crate::{
    Identity,
    entity::{
        scim_user::{self, Column, Entity, Model, caseless_hash, hashes},
        user,
    },
};

pub(super) async fn list(
    call: &Call<'_>,
    filter: UserFilter,
    page: Page,
) -> Result<Reply, Refusal> {
    let UserFilter { id, user_name, external_id, email, active, matches_nothing } = filter;
    if matches_nothing {
        return Ok(Reply::ok(page.response(0, Vec::new())));
    }
    let matches = Condition::all()
        .add(Column::DirectoryId.eq(call.directory))
        .add_option(id.map(|it| Column::UserId.eq(it)))
        .add_option(user_name.map(|it| Column::UserNameHash.eq(caseless_hash(&it))))
        .add_option(external_id.map(|id| Column::ExternalIdHash.is_in(hashes(&id))))
        .add_option(email.map(|it| Column::EmailHash.eq(caseless_hash(&it))))
        .add_option(active.map(|it| Column::IsActive.eq(it)));
    let database = call.identity.database.read();
    let total = Entity::find().filter(matches.clone()).count(database).await?;
    let rows = Entity::find()
        .filter(matches)
        .order_by_asc(Column::SortKey)
        .offset(u64::from(page.offset))
        .limit(u64::from(page.limit))
        .all(database)
        .await?;
    let resources = rows.iter().map(|row| describe(call, row)).collect::<Result<Vec<_>, _>>()?;
    Ok(Reply::ok(page.response(total, resources)))
}

pub(super) async fn get(call: &Call<'_>, id: Uuid) -> Result<Reply, Refusal> {
    let row = Entity::find_by_id((id, call.directory)).one(call.identity.database.read()).await?;
    Ok(Reply::ok(describe(call, &row.ok_or(scim::Error::not_found())?)?).with_account(id))
}

pub(super) async fn create(call: &Call<'_>, record: &scim::User) -> Result<Reply, Refusal> {
    let Written { row, detail, .. } = write(call, Write::Create(record)).await?;
    Ok(Reply::created(row.id(), describe(call, &row)?)
        .with_account(row.user_id)
        .with_detail(detail))
}

/// Applies a PUT or a PATCH.
pub(super) async fn change(
    call: &Call<'_>,
    id: Uuid,
    change: &UserChange,
) -> Result<Reply, Refusal> {
    let Written { row, detail, .. } = write(call, Write::Change(id, change)).await?;
    Ok(Reply::ok(describe(call, &row)?).with_account(row.user_id).with_detail(detail))
}

/// Deactivates a user, removes them from all groups, and deletes their record. The account is not erased.
///
/// The deactivation does not wait for the organisation service. The record goes last, so a failed call can be repeated.
pub(super) async fn delete(call: &Call<'_>, id: Uuid) -> Result<Reply, Refusal> {
    let tx = call.identity.database.begin().await?;
    let is_deferred = defer_late_delete(call, &tx, id).await?;
    tx.commit().await?;
    if is_deferred {
        let detail = "This may mean an earlier user. The account stays active, with a conflict.";
        return Ok(Reply::no_content().with_account(id).with_detail(detail));
    }
    let Written { detail, .. } = write(call, Write::Close(id)).await?;
    groups::leave_groups(call.identity, call.directory, id).await?;

    let tx = call.identity.database.begin().await?;
    user::lock(&tx, id).await?;
    if Entity::find_by_id((id, call.directory)).one(&*tx).await?.is_some_and(|row| row.is_active) {
        return Err(scim::Error::new(503, "The user was just reactivated. Try again later.").into());
    }
    scim_user::delete_all(&tx, call.directory, &[id], call.identity.clock.now()).await?;
    tx.commit().await?;
    Ok(Reply::no_content().with_account(id).with_detail(detail))
}

/// Deactivates a user as a request of their directory would.
pub(crate) async fn deactivate(
    identity: &Identity,
    directory: Uuid,
    id: Uuid,
) -> Result<(), scim::Error> {
    let written =
        user_writes::run(&Call::internal(identity, directory), Write::Deactivate(id)).await;
    written.map(drop).map_err(|refusal| refusal.error)
}

/// Stores a user, and gives the address that this frees to a user who waits for it.
async fn write(call: &Call<'_>, write: Write<'_>) -> Result<Written, Refusal> {
    let written = user_writes::run(call, write).await?;
    if let Some(freed) = &written.freed
        && let Err(error) = waiting_users::match_address(call.identity, call.directory, freed).await
    {
        tracing::warn!(%error, "a SCIM user keeps waiting for an address that is free");
    }
    Ok(written)
}

fn describe(call: &Call<'_>, row: &Model) -> Result<Value, Refusal> {
    let meta = call.meta(row.id(), row.created_at, row.updated_at);
    Ok(row.parse_record()?.to_json(&meta, &call.projection))
}
