//! The reviews that need a person's attention, in all their organisations.

use std::collections::HashMap;

use api::organisation::v1::AccessReview;
use kernel::Time;
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*,
    sea_query::UnionType,
};

use super::{require_to_manage, scan, view, who_may_review};
use crate::{
    Organisations,
    domain::rights::Rights,
    entity::{
        access_review::{Column, Entity, State},
        access_review_item as item, ancestor,
        organisation::open_subtrees,
    },
    foundation::call::Call,
};

/// Access reviews that the start page shows, the earliest due first.
const MAX_REVIEW_TASKS: usize = 10;

#[derive(Default)]
pub(crate) struct ReviewTasks {
    /// The reviews that wait for the caller's decisions, by the organisation that decides.
    pub waiting: HashMap<Uuid, Vec<AccessReview>>,
    /// The other overdue reviews that the caller may manage.
    pub overdue: Vec<AccessReview>,
    pub has_more: bool,
}

impl ReviewTasks {
    /// Finds the tasks at the organisations where the caller has these rights.
    pub(crate) async fn find(
        service: &Organisations,
        call: &Call,
        rights: &HashMap<Uuid, Rights>,
    ) -> Result<Self, DbErr> {
        let managed = rights.iter().filter(|(_, held)| require_to_manage(held).is_ok());
        let places = Vec::from_iter(managed.map(|(id, _)| *id));
        if places.is_empty() {
            return Ok(Self::default());
        }
        let database = service.database.read();
        let now = service.clock.now();
        let deciders = item::Entity::find()
            .select_only()
            .column(item::Column::ReviewerOrganisationId)
            .filter(item::Column::ReviewerOrganisationId.is_in(places.iter().copied()))
            .filter(item::Column::SubjectId.ne(call.subject))
            .filter(item::is_pending());
        let rows = select_reviews(&places, deciders.clone(), now).all(database).await?;
        scan::catch_up(service, rows.clone()).await;
        let reviews = view::build_protos(database, call, &rows, now).await?;

        let mut tasks = Self { has_more: rows.len() == MAX_REVIEW_TASKS, ..Self::default() };
        let mut counted = 0;
        for (row, review) in rows.iter().zip(reviews) {
            let found = deciders.clone().filter(item::Column::ReviewId.eq(row.id)).distinct();
            let found = found.order_by_asc(item::Column::ReviewerOrganisationId);
            let mut found: Vec<Uuid> = found.into_tuple().all(database).await?;
            found.retain(|place| who_may_review::require_permissions(row, &rights[place]).is_ok());
            let mut is_waiting = false;
            for place in found {
                if counted == MAX_REVIEW_TASKS {
                    return Ok(Self { has_more: true, ..tasks });
                }
                counted += 1;
                let reviewer = (call.subject, place);
                let pending_count =
                    view::count_pending(service, row, reviewer, &rights[&place]).await?;
                if pending_count > 0 {
                    let waiting = AccessReview { pending_count, ..review.clone() };
                    tasks.waiting.entry(place).or_default().push(waiting);
                    is_waiting = true;
                }
            }
            if !is_waiting && row.due_at <= now && review.may_manage {
                tasks.overdue.push(review);
            }
        }
        Ok(tasks)
    }
}

/// Selects the open reviews that have one of these items, or that are overdue at or below these organisations.
fn select_reviews(places: &[Uuid], items: Select<item::Entity>, now: Time) -> Select<Entity> {
    let above = ancestor::Entity::find()
        .select_only()
        .column(ancestor::Column::AncestorId)
        .filter(ancestor::Column::OrganisationId.is_in(places.iter().copied()));
    let mut related = open_subtrees(places);
    related.union(UnionType::All, above.into_query());
    let items = items.filter(item::Column::ReviewId.into_expr().eq(Column::Id.into_expr()));
    // For `EXISTS`, PostgreSQL could read the items of all reviews.
    let has_items = Expr::from(items.limit(1).into_query()).is_not_null();
    let is_below = Column::OrganisationId.in_subquery(open_subtrees(places));
    Entity::find()
        .filter(Column::OrganisationId.in_subquery(related))
        .filter(Column::State.eq(State::Open))
        .filter(has_items.or(Column::DueAt.lte(now).and(is_below)))
        .order_by_asc(Column::DueAt)
        .order_by_asc(Column::Id)
        .limit(MAX_REVIEW_TASKS as u64)
}
