//! Access reviews: each organisation's administrators confirm or remove its members.
//!
//! A review grants nothing. Its removals and suspensions are the ordinary ones, with their checks and consequences.

pub(crate) mod close;
pub(crate) mod create;
mod current_rights;
pub(crate) mod decide;
pub(crate) mod get;
pub(crate) mod get_mail;
pub(crate) mod list;
pub(crate) mod list_items;
pub(crate) mod list_progress;
mod moves;
mod omissions;
pub(crate) mod remind;
mod scan;
pub(crate) mod schedule;
pub(crate) mod tasks;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod update;
mod view;
pub(crate) mod who_may_review;

use kernel::{AuditDetail, Duration, Fields, Malformed, Time};
use prost_types::Timestamp;
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{LockType, UnionType},
};

use crate::{
    Organisations,
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
    },
    entity::{
        access_review::{Column, Entity, Model, State},
        access_review_item as item, ancestor,
    },
    error::Error,
    foundation::{audit::write::Record, call::Call, change::Change},
    members::memberships::validity_fields::read_moment,
};

/// Time until the due date of an access review.
const MAX_REVIEW_TIME: Duration = Duration::days(366);

/// Finds a review that the caller may read: all of it, or the items that one organisation decides.
async fn find_readable(
    service: &Organisations,
    call: &Call,
    id: Uuid,
    reviewer: Option<Uuid>,
) -> Result<Model, Error> {
    let database = service.database.read();
    let review = Entity::find_by_id(id).one(database).await?.ok_or(Error::AccessReviewNotFound)?;
    let mut place = review.organisation_id;
    if let Some(reviewer) = reviewer {
        let found = related(reviewer).filter(Column::Id.eq(id)).filter(involves(reviewer));
        place = found.one(database).await?.map_or(place, |_| reviewer);
    }
    require_to_read(&service.rights(call, database, place).await?).map_err(hide)?;
    scan::catch_up(service, vec![review.clone()]).await;
    Ok(review)
}

/// Selects the reviews of an organisation, and of those above and below it.
fn related(organisation: Uuid) -> Select<Entity> {
    let mut related = ancestor::subtree(organisation);
    related.union(UnionType::All, ancestor::chain(organisation));
    Entity::find().filter(Column::OrganisationId.in_subquery(related))
}

/// Returns the condition that an organisation has started a review, or decides items in it.
fn involves(organisation: Uuid) -> Expr {
    let assigned = item::Entity::find()
        .select_only()
        .column(item::Column::Id)
        .filter(item::Column::ReviewId.into_expr().eq(Column::Id.into_expr()))
        .filter(item::Column::ReviewerOrganisationId.eq(organisation));
    // For `EXISTS`, PostgreSQL could read the items of all reviews.
    let has_items = Expr::from(assigned.limit(1).into_query()).is_not_null();
    Column::OrganisationId.eq(organisation).or(has_items)
}

/// Locks a review, and with it its items, until the transaction ends.
async fn lock(tx: &db::Transaction, id: Uuid) -> Result<Option<Model>, DbErr> {
    Entity::find_by_id(id).lock(LockType::NoKeyUpdate).one(&**tx).await
}

/// Locks a review that the caller may change.
async fn lock_to_manage(call: &Call, change: &Change<'_>, id: Uuid) -> Result<Model, Error> {
    let review = lock(change, id).await?.ok_or(Error::AccessReviewNotFound)?;
    let rights = call.rights(change, review.organisation_id, change.now).await?;
    require_to_manage(&rights).map_err(hide)?;
    Ok(review)
}

/// Saves a locked review, and schedules its next step.
async fn save(tx: &db::Transaction, review: &Model) -> Result<(), DbErr> {
    let step_at = schedule::next_step(review).map(|(at, _)| at);
    let review = Model { step_at, ..review.clone() };
    Entity::update(review.into_active_model().reset_all()).exec(&**tx).await.map(drop)
}

/// Writes an item of a locked review.
async fn save_item(tx: &db::Transaction, row: item::Model) -> Result<(), DbErr> {
    item::Entity::update(row.into_active_model().reset_all()).exec(&**tx).await.map(drop)
}

fn record(review: &Model) -> Record {
    let place = review.organisation_id;
    Record::of("organisation", place, place).detail(AuditDetail::Review(review.id))
}

/// A review also names former members, so `members.read` is not enough.
fn require_to_read(rights: &Rights) -> Result<(), Denied> {
    match rights.allow(Permission::AuditRead) {
        true => rights.require(Permission::MembersRead),
        false => require_to_manage(rights),
    }
}

fn require_to_manage(rights: &Rights) -> Result<(), Denied> {
    rights.require(Permission::MembersRemove)?;
    rights.require(Permission::MembersRead)
}

fn require_open(review: &Model) -> Result<(), Error> {
    if review.state == State::Open { Ok(()) } else { Err(Error::AccessReviewNotOpen) }
}

/// Makes the review of a hidden organisation look like one that does not exist.
fn hide(denied: Denied) -> Error {
    if denied == Denied::Hidden { Error::AccessReviewNotFound } else { denied.into() }
}

fn read_due_date(fields: &mut Fields, due_at: Option<Timestamp>, now: Time) -> Option<Time> {
    let due_at = read_moment(fields, "due_at", due_at, now)?;
    let due_at = due_at.filter(|it| *it <= now + MAX_REVIEW_TIME);
    fields.read("due_at", due_at.ok_or(Malformed("a time within the next 366 days")))
}

fn read_repetition(fields: &mut Fields, months: i32) -> Option<i32> {
    let months = matches!(months, 0 | 3 | 6 | 12).then_some(months);
    fields.read("repeat_months", months.ok_or(Malformed("3, 6 or 12, or 0 for no repetition")))
}
