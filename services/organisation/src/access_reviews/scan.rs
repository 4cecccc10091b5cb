//! Creates the items of a review, and compares them with the present rights: every hour, and at closing.
//!
//! Each batch commits with its cursor, so any process can resume after a crash.

use std::collections::HashSet;

use kernel::{AuditAction, Duration, Time};
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
};

use super::{
    present::{Present, memberships_of},
    record, reviewers, save, save_item, schedule,
};
use crate::{
    change::Change,
    entity::{
        access_review::{Model, State},
        access_review_item as item, ancestor, application_access, membership,
    },
};

const INTERVAL: Duration = Duration::hours(1);
const BATCH_ITEMS: usize = 500;
const BATCH_ORGANISATIONS: usize = 20;
const INACTIVE_DAYS: i32 = 90;

/// Stores a new review with the scope, the starter and the dates of a draft, and fills its first batch.
pub(super) async fn start(change: &Change<'_>, draft: Model) -> Result<Model, DbErr> {
    let review = Model {
        id: change.service.clock.new_id(),
        created_at: change.now,
        version: 1,
        ask_after: Some(Uuid::nil()),
        ..draft
    };
    db::insert_all(change, vec![review.clone().into_active_model()]).await?;
    change.record(record(&review).action(AuditAction::AccessReviewsCreate)).await?;
    Box::pin(advance(change, review)).await
}

/// Freezes the decisions of a locked, open review, and compares its first batch.
pub(super) async fn close(change: &Change<'_>, mut review: Model) -> Result<Model, DbErr> {
    review.state = State::Closing;
    review.version += 1;
    review.scan_after = None;
    change.record(record(&review).action(AuditAction::AccessReviewsClose)).await?;
    Box::pin(advance(change, review)).await
}

/// Runs the next batch of a locked review, and saves the review.
pub(super) async fn advance(change: &Change<'_>, mut review: Model) -> Result<Model, DbErr> {
    let is_done = match review.state {
        State::Filling => fill(change, &mut review).await?,
        _ => refresh(change, &mut review).await?,
    };
    review.scan_at = Some(change.now);
    if is_done {
        let is_open = review.state != State::Closing;
        if !is_open {
            recheck_removals(change, &review).await?;
        }
        review.state = if is_open { State::Open } else { State::Closed };
        review.closed_at = (!is_open).then_some(change.now);
        review.scan_at = is_open.then_some(next_at(&review, change.now));
        review.scan_after = None;
    }
    save(change, &review).await?;
    Ok(review)
}

/// Returns the time of the scan after the one at `last`. The interval grows while an overdue review stays open.
pub(super) fn next_at(review: &Model, last: Time) -> Time {
    last + Ord::max(INTERVAL, (last - review.due_at) / 4)
}

/// Creates a batch of items. Returns true after the last one.
async fn fill(change: &Change<'_>, review: &mut Model) -> Result<bool, DbErr> {
    let mut room = BATCH_ITEMS;
    for _ in 0..BATCH_ORGANISATIONS {
        if review.scan_after.is_none() {
            review.scan_organisation_id = next_organisation(change, review).await?;
        }
        let Some(place) = review.scan_organisation_id else { return Ok(true) };
        let members = membership::Entity::find()
            .filter(membership::Column::OrganisationId.eq(place))
            .filter(membership::Column::CreatedAt.lte(review.created_at))
            .apply_if(review.scan_after, |rows, id| rows.filter(membership::Column::Id.gt(id)))
            .order_by_asc(membership::Column::Id)
            .limit(room as u64);
        let members = members.all(change.connection()).await?;
        insert_items(change, review, place, &members).await?;
        room -= members.len();
        review.scan_after = members.last().filter(|_| room == 0).map(|it| it.id);
        if room == 0 {
            break;
        }
    }
    Ok(false)
}

async fn next_organisation(tx: &db::Connection, review: &Model) -> Result<Option<Uuid>, DbErr> {
    use ancestor::Column::{AncestorId, OrganisationId};
    if !review.is_recursive {
        return Ok(review.scan_organisation_id.is_none().then_some(review.organisation_id));
    }
    let rest = ancestor::Entity::find()
        .filter(AncestorId.eq(review.organisation_id))
        .apply_if(review.scan_organisation_id, |rows, id| rows.filter(OrganisationId.gt(id)));
    Ok(rest.order_by_asc(OrganisationId).one(tx).await?.map(|it| it.organisation_id))
}

async fn insert_items(
    change: &Change<'_>,
    review: &Model,
    place: Uuid,
    members: &[membership::Model],
) -> Result<(), DbErr> {
    let items = Vec::from_iter(members.iter().map(|it| item::Model {
        review_id: review.id,
        id: change.service.clock.new_id(),
        organisation_id: place,
        subject_id: it.subject_id,
        ..Default::default()
    }));
    let present = Present::read(change, review, &items, change.now).await?;
    let chain = present.open_chain(place);
    if chain.is_empty() {
        return Ok(());
    }
    let people = reviewers::at(change, review, &chain).await?;
    let is_inactive = membership::is_inactive(INACTIVE_DAYS, change.now);
    let inactive = memberships_of(change, &items).filter(is_inactive);
    let inactive = inactive.all(change.connection()).await?;
    let inactive: HashSet<_> = inactive.into_iter().map(|it| it.subject_id).collect();
    let mut rows = Vec::new();
    for mut row in items {
        let Some(held) = present.held(&row) else { continue };
        let is_active = !inactive.contains(&row.subject_id);
        row.priority = vec![u8::from(is_active), u8::from(!held.is_administrator())];
        row.rights = held.encode();
        reviewers::assign(&people, review, held, &mut row);
        present.compare(&mut row)?;
        rows.push(row.into_active_model());
    }
    db::insert_all(change, rows).await.map(drop)
}

/// Compares a batch of items, and reassigns those without a valid decision. Returns true after the last batch.
async fn refresh(change: &Change<'_>, review: &mut Model) -> Result<bool, DbErr> {
    let items = item::of(review.id)
        .apply_if(review.scan_after, |rows, id| rows.filter(item::Column::Id.gt(id)))
        .order_by_asc(item::Column::Id)
        .limit(BATCH_ITEMS as u64);
    let items = items.all(change.connection()).await?;
    let parts = Vec::from_iter(items.chunk_by(|a, b| a.organisation_id == b.organisation_id));
    for &part in parts.iter().take(BATCH_ORGANISATIONS) {
        let present = Present::read(change, review, part, change.now).await?;
        let chain = present.open_chain(part[0].organisation_id);
        let people = reviewers::at(change, review, &chain).await?;
        for stored in part {
            let mut row = stored.clone();
            present.compare(&mut row)?;
            if let Some(held) = present.held(&row)
                && (row.decided_at.is_none() || row.is_outdated)
            {
                reviewers::assign(&people, review, held, &mut row);
                present.compare(&mut row)?;
            }
            if let Some(place) = row.reviewer_organisation_id
                && stored.reviewer_organisation_id != Some(place)
            {
                schedule::ask_late(change, review, place).await?;
            }
            if row != *stored {
                save_item(change, row).await?;
            }
            review.scan_after = Some(stored.id);
        }
    }
    Ok(items.len() < BATCH_ITEMS && parts.len() <= BATCH_ORGANISATIONS)
}

/// Records in one statement whether each removal is still in effect. A member may have rejoined since their batch.
async fn recheck_removals(tx: &db::Connection, review: &Model) -> Result<(), DbErr> {
    use application_access::Column::ApplicationId;
    use item::Column::{Decision, IsOutdated, OrganisationId, ReviewId, SubjectId};
    let mut held = match review.application_id {
        Some(id) => application_access::Entity::find().filter(ApplicationId.eq(id)).into_query(),
        None => membership::Entity::find().into_query(),
    };
    for column in [SubjectId, OrganisationId] {
        held.and_where(Expr::col(column).eq(column.into_expr()));
    }
    let update = item::Entity::update_many()
        .col_expr(IsOutdated, Expr::exists(held))
        .filter(ReviewId.eq(review.id).and(Decision.eq(item::Decision::Remove)))
        .filter(ancestor::is_within(OrganisationId, review.organisation_id));
    update.exec(tx).await.map(drop)
}
