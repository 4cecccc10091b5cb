use std::collections::HashMap;

use api::organisation::v1::{AccessReview, AccessReviewCounts, AccessReviewState};
use kernel::Time;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{
    current_rights::Present, require_to_manage, require_to_read, scan::BATCH_ITEMS, schedule,
    who_may_review,
};
use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights},
    entity::{
        access_review::{Model, State},
        access_review_item::{self as item, Column, Decision, Entity},
        organisation, person,
    },
    foundation::call::Call,
};

/// Converts reviews to their protobuf form, without counts. The order stays the same.
pub(super) async fn build_protos(
    connection: &db::Connection,
    call: &Call,
    rows: &[Model],
    now: Time,
) -> Result<Vec<AccessReview>, DbErr> {
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let places = Vec::from_iter(rows.iter().map(|it| it.organisation_id));
    let rights = who_may_review::rights_at_each(connection, call, &places, now).await?;
    let names = organisation::names(connection, &places).await?;
    let starters = Vec::from_iter(rows.iter().map(|it| it.starter_id));
    let starters = person::of(connection, &starters).await?;
    let show = |row: &Model| {
        let rights = &rights[&row.organisation_id];
        let may_read_all = require_to_read(rights).is_ok();
        let is_visible = rights.allow(Permission::OrganisationsRead);
        let name = names.get(&row.organisation_id).filter(|_| is_visible);
        let starter = starters.get(&row.starter_id).filter(|_| may_read_all);
        let state = match row.state {
            State::Filling => AccessReviewState::Filling,
            State::Open => AccessReviewState::Open,
            State::Closing => AccessReviewState::Closing,
            State::Closed => AccessReviewState::Closed,
        };
        AccessReview {
            id: row.id.to_string(),
            organisation_id: row.organisation_id.to_string(),
            organisation_display_name: name.cloned().unwrap_or_default(),
            recursive: row.is_recursive,
            application_id: row.application_id.map(|id| id.to_string()).unwrap_or_default(),
            application_display_name: row.application_name.clone(),
            state: state.into(),
            created_at: Some(api::timestamp(row.created_at)),
            due_at: Some(api::timestamp(row.due_at)),
            repeat_months: row.repeat_months,
            starter_id: row.starter_id.to_string(),
            starter_display_name: starter.map(name_of).unwrap_or_default(),
            closed_at: row.closed_at.map(api::timestamp),
            etag: db::etag(row.version),
            may_manage: require_to_manage(rights).is_ok(),
            may_read_all,
            is_recently_reminded: schedule::reminders_paused_until(row, now).is_some(),
            ..Default::default()
        }
    };
    let mut reviews = Vec::from_iter(rows.iter().map(show));
    let fields = reviews.iter_mut().map(|it| (&it.organisation_id, &mut it.time_zone)).collect();
    organisation::fill_time_zones(connection, fields).await?;
    Ok(reviews)
}

/// Returns a person's name or, without one, their address.
pub(super) fn name_of(person: &person::Model) -> String {
    if person.display_name.is_empty() { person.email.clone() } else { person.display_name.clone() }
}

/// Counts some items of a review by decision, for each value of the identifier `key`.
pub(super) async fn count(
    connection: &db::Connection,
    items: Select<Entity>,
    key: Column,
) -> Result<HashMap<Uuid, AccessReviewCounts>, DbErr> {
    let columns = [key, Column::Decision, Column::IsOutdated, Column::IsMoved];
    let sizes = [Column::Id.count(), Column::ReviewerOrganisationId.count()];
    let sizes = items.select_only().columns(columns).exprs(sizes);
    let rows = columns.into_iter().fold(sizes, |rows, column| rows.group_by(column));
    let rows: Vec<(Uuid, Decision, bool, bool, i64, i64)> =
        rows.into_tuple().all(connection).await?;
    let mut all = HashMap::<_, AccessReviewCounts>::new();
    for (id, decision, is_outdated, is_moved, size, assigned) in rows {
        let counts = all.entry(id).or_default();
        let [size, assigned] = [size, assigned].map(|it| i32::try_from(it).unwrap_or_default());
        let not_renewable = if is_outdated { size - assigned } else { 0 };
        let counter = match decision {
            _ if is_outdated => &mut counts.undecided,
            Decision::Undecided => &mut counts.undecided,
            Decision::Keep => &mut counts.kept,
            Decision::Remove => &mut counts.removed,
            Decision::Suspend => &mut counts.suspended,
            Decision::NotReviewable => &mut counts.not_reviewable,
            Decision::Gone => &mut counts.gone,
        };
        *counter += size - not_renewable;
        counts.not_reviewable += not_renewable;
        counts.total += size;
        if is_moved && decision == Decision::Gone {
            counts.moved += size;
        }
    }
    Ok(all)
}

/// Counts the pending items at `place` that a reviewer may decide. Only the first batch is checked for higher roles.
pub(super) async fn count_pending(
    service: &Organisations,
    review: &Model,
    (subject, place): (Uuid, Uuid),
    rights: &Rights,
) -> Result<i32, DbErr> {
    let database = service.database.read();
    let items = item::assigned(review.id, Some(place)).filter(item::is_pending());
    let items = items.filter(Column::SubjectId.ne(subject));
    let first = items.clone().filter(Column::ReviewerId.ne(subject)).order_by_asc(Column::Priority);
    let first = first.limit(BATCH_ITEMS as u64).all(database).await?;
    let present = Present::read(database, review, &first, service.clock.now()).await?;
    let members = present.members.values().flatten();
    let higher = members.filter(|it| who_may_review::require(review, subject, rights, it).is_err());
    let higher = i32::try_from(higher.count()).unwrap_or_default();
    let all = count(database, items, Column::ReviewId).await?;
    Ok(all.get(&review.id).map_or(0, |it| Ord::max(it.total - higher, 0)))
}
