//! Creates the items of a review, and keeps them up to date from the change feed. Closing scans them all.
//!
//! Each batch commits with its cursor, so any process can resume after a crash.

use std::collections::{BTreeMap, HashSet};

use kernel::{AuditAction, Duration};
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
};

use super::{
    current_rights::Present, lock, moves, omissions, record, save, save_item, schedule,
    who_may_review,
};
use crate::{
    Organisations,
    entity::{
        access_review::{Model, State},
        access_review_item as item, ancestor, application, feed_entry, membership,
    },
    foundation::change::Change,
};

const INTERVAL: Duration = Duration::hours(1);
pub(super) const BATCH_ITEMS: usize = 500;
const BATCH_ORGANISATIONS: usize = 20;
pub(super) const FEED_ENTRIES: i64 = 10_000;

/// Stores a draft as a new review, and fills its first batch. `None` if its application is gone from there.
///
/// An application whose booking is cancelled is not gone: its roles are only paused.
pub(super) async fn start(change: &Change<'_>, mut review: Model) -> Result<Option<Model>, DbErr> {
    if let Some(id) = review.application_id {
        let found = application::find_at_or_above(change, id, review.organisation_id).await?;
        let Some(found) = found else { return Ok(None) };
        review.application_name = found.application.display_name;
    }
    review.id = change.service.clock.new_id();
    review.created_at = change.now;
    review.version = 1;
    review.ask_after = Some(Uuid::nil());
    review.feed_position = feed_entry::last(change, i64::MAX).await?.map_or(0, |it| it.sequence);
    db::insert_all(change, vec![review.clone().into_active_model()]).await?;
    change.record(record(&review).action(AuditAction::AccessReviewsCreate)).await?;
    Box::pin(advance(change, &mut review)).await?;
    save(change, &review).await.map(|()| Some(review))
}

/// Freezes the decisions of a locked, open review, and compares its first batch. The caller saves the review.
pub(super) async fn close(change: &Change<'_>, review: &mut Model) -> Result<(), DbErr> {
    review.state = State::Closing;
    review.version += 1;
    review.scan_after = Some(Uuid::nil());
    review.feed_position = feed_entry::last(change, i64::MAX).await?.map_or(0, |it| it.sequence);
    change.record(record(review).action(AuditAction::AccessReviewsClose)).await?;
    Box::pin(advance(change, review)).await
}

/// Runs the next batch of a locked review. The caller saves the review.
pub(super) async fn advance(change: &Change<'_>, review: &mut Model) -> Result<(), DbErr> {
    let is_done = match review.state {
        State::Filling => fill(change, review).await?,
        _ => refresh(change, review).await?,
    };
    review.scan_at = Some(change.now);
    if is_done && review.state != State::Closing {
        review.state = State::Open;
        review.scan_at = Some(change.now + INTERVAL);
    } else if is_done && refresh(change, review).await? {
        omissions::record(change, review).await?;
        review.state = State::Closed;
        review.closed_at = Some(change.now);
        review.scan_at = None;
    }
    Ok(())
}

/// Updates open reviews for a reader, until a batch is full. After a failure, the reader gets the stored state.
pub(super) async fn catch_up(service: &Organisations, reviews: Vec<Model>) {
    if let Err(error) = Box::pin(try_catch_up(service, reviews)).await {
        tracing::warn!(%error, "an access review could not be updated for a reader");
    }
}

async fn try_catch_up(service: &Organisations, reviews: Vec<Model>) -> Result<(), DbErr> {
    let mut open = reviews.into_iter().filter(|it| it.state == State::Open);
    let mut size = 0;
    while let Some(mut seen) = open.next().filter(|_| size < BATCH_ITEMS) {
        let changed = read_feed(service.database.read(), &mut seen).await?.len();
        if changed > 0 {
            let change = service.begin_as_usher(AuditAction::AccessReviewsUpdate).await?;
            let locked = lock(&change, seen.id).await?.filter(|it| it.state == State::Open);
            let Some(mut review) = locked else { continue };
            advance(&change, &mut review).await?;
            save(&change, &review).await?;
            change.commit_as_usher().await?;
            size += review.scan_after.map_or(changed, |_| BATCH_ITEMS);
        }
    }
    Ok(())
}

/// Moves a review to the end of the change feed. Returns up to a batch of the items that the new entries may affect.
async fn read_feed(tx: &db::Connection, review: &mut Model) -> Result<Vec<item::Model>, DbErr> {
    use feed_entry::{Column as Entry, Kind, Kind::*};
    use item::Column::{Decision, Id, OrganisationId, ReviewerId, SubjectId};
    let end = feed_entry::last(tx, i64::MAX).await?.map_or(0, |it| it.sequence);
    let start = std::mem::replace(&mut review.feed_position, end);
    let is_pruned = start < end && feed_entry::last(tx, start + 1).await?.is_none();
    let since = |kinds: &[Kind], column| feed_entry::since(start, kinds, column);
    let is_below = |kinds: &[Kind]| {
        let is_top = ancestor::Column::AncestorId.in_subquery(since(kinds, Entry::OrganisationId));
        let places = ancestor::Entity::find().filter(is_top).select_only();
        OrganisationId.in_subquery(places.column(ancestor::Column::OrganisationId).into_query())
    };
    let is_named = SubjectId.in_subquery(since(&[Membership, ApplicationAccess], Entry::SubjectId));
    let is_removed = Decision.is_in([item::Decision::Remove, item::Decision::Suspend]);
    let causes = match review.state {
        // Steady changes of the other members would restart the last scan for ever.
        State::Closing if !is_pruned => vec![is_named.and(is_removed)],
        _ if is_pruned || end - start > FEED_ENTRIES => vec![Id.is_not_null()],
        _ => vec![
            is_named,
            ReviewerId.in_subquery(since(&[Membership], Entry::SubjectId)),
            is_below(&[Organisation, Role, Application]),
            ReviewerId.is_null().and(is_below(&[Membership])),
        ],
    };
    let mut items = BTreeMap::<Uuid, _>::new();
    for cause in causes {
        let rows = item::of(review.id).filter(cause.and(Id.is_not_in(items.keys().copied())));
        let rows = rows.limit((BATCH_ITEMS - items.len()) as u64).all(tx).await?;
        items.extend(rows.into_iter().map(|it| (it.id, it)));
    }
    Ok(items.into_values().collect())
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
    let clock = &change.service.clock;
    let items =
        Vec::from_iter(members.iter().map(|it| item::Model::new(review.id, clock.new_id(), it)));
    let present = Present::read(change, review, &items, change.now).await?;
    let chain = present.open_chain(place);
    if chain.is_empty() {
        return Ok(());
    }
    let people = who_may_review::at(change, review, &chain).await?;
    let mut rows = Vec::new();
    for mut row in present.describe(change, items, change.now).await? {
        let Some(held) = present.held(&row) else { continue };
        who_may_review::assign(&people, review, held, &mut row);
        present.compare(&mut row)?;
        rows.push(row.into_active_model());
    }
    db::insert_all(change, rows).await.map(drop)
}

/// Updates a batch of items, and follows their members' moves. Returns true after the last batch.
///
/// It continues a running scan, or else takes the changed items. If those exceed a batch, it starts a scan.
async fn refresh(change: &Change<'_>, review: &mut Model) -> Result<bool, DbErr> {
    let first = item::of(review.id).order_by_asc(item::Column::Id).limit(BATCH_ITEMS as u64);
    let found = match review.scan_after {
        Some(id) => first.filter(item::Column::Id.gt(id)).all(change.connection()).await?,
        None => read_feed(change, review).await?,
    };
    let parts = found.chunk_by(|a, b| a.organisation_id == b.organisation_id);
    let items = Vec::from_iter(parts.take(BATCH_ORGANISATIONS)).concat();
    let ended = update_items(change, review, &items).await?;
    let arrivals = Box::pin(moves::follow(change, review, ended)).await?;
    if !arrivals.is_empty() {
        update_items(change, review, &arrivals).await?;
    }
    let cursor = review.scan_after.and(items.last()).map_or(Uuid::nil(), |it| it.id);
    review.scan_after = (items.len() == BATCH_ITEMS || items.len() < found.len()).then_some(cursor);
    Ok(review.scan_after.is_none())
}

/// Compares items with the present rights, and reassigns those without a valid decision. Closing records the rights.
///
/// Returns the items whose membership has ended.
async fn update_items(
    change: &Change<'_>,
    review: &Model,
    items: &[item::Model],
) -> Result<Vec<item::Model>, DbErr> {
    let present = Present::read(change, review, items, change.now).await?;
    let mut asked = HashSet::new();
    let mut ended = Vec::new();
    let mut unchanged = Vec::new();
    for part in items.chunk_by(|a, b| a.organisation_id == b.organisation_id) {
        let chain = present.open_chain(part[0].organisation_id);
        let people = who_may_review::at(change, review, &chain).await?;
        for stored in part {
            let mut row = stored.clone();
            present.compare(&mut row)?;
            if let Some(held) = present.held(&row)
                && (row.decided_at.is_none() || row.is_outdated)
            {
                who_may_review::assign(&people, review, held, &mut row);
                present.compare(&mut row)?;
                let to = row.reviewer_organisation_id;
                if to != stored.reviewer_organisation_id {
                    let mut new = Vec::from_iter(people.iter().filter(|it| Some(it.place) == to));
                    new.retain(|it| {
                        who_may_review::may_decide(review, it, held) && asked.insert(it.id)
                    });
                    schedule::ask_late(change, review, new).await?;
                }
            }
            if review.state == State::Closing {
                match present.closing_rights(&row) {
                    Some(rights) if rights == row.rights => unchanged.push(row.id),
                    rights => row.closing_rights = rights,
                }
            }
            if present.has_ended(&row) {
                ended.push(row.clone());
            }
            if row != *stored {
                save_item(change, row).await?;
            }
        }
    }
    // Most members close with their recorded rights, so one statement writes them all.
    if !unchanged.is_empty() {
        let copy = item::Entity::update_many()
            .col_expr(item::Column::ClosingRights, Expr::col(item::Column::Rights))
            .filter(item::Column::ReviewId.eq(review.id))
            .filter(item::Column::Id.is_in(unchanged));
        copy.exec(change.connection()).await?;
    }
    Ok(ended)
}
