use api::organisation::v1::{
    AccessReviewProgress, ListAccessReviewProgressRequest, ListAccessReviewProgressResponse,
};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{QuerySelect as _, entity::prelude::*};

use super::{current_rights::covered, find_readable, require_to_read, view, who_may_review};
use crate::{
    Organisations,
    entity::access_review_item::{self as item, Column},
    error::Error,
    foundation::call::Call,
};

/// Lists the counts of each organisation whose members a review covers.
pub(crate) async fn list_progress(
    service: &Organisations,
    call: &Call,
    request: ListAccessReviewProgressRequest,
) -> Result<ListAccessReviewProgressResponse, Error> {
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&request.id));
    let page = PageRequest::parse(&mut fields, request.page_size, &request.page_token);
    let (id, page) = id.zip(page).ok_or(fields)?;

    let review = find_readable(service, call, id, None).await?;
    let database = service.database.read();
    let places = item::of(id).select_only().column(Column::OrganisationId).distinct();
    let places = page.apply(places, None::<Column>, Column::OrganisationId);
    let places: Vec<Uuid> = places.into_tuple().all(database).await?;
    let db::Page { rows, next_page_token } = page.cut(places, |it| *it);
    let chains = covered(database, &review, rows.clone()).await?;
    let items = item::of(id).filter(Column::OrganisationId.is_in(rows.clone()));
    let reviewers = find_reviewers(service, call, items.clone()).await?;
    let mut counts = view::count(database, items, Column::OrganisationId).await?;
    let mut organisations = Vec::new();
    for place in rows {
        let organisation_display_name = match chains.get(&place) {
            Some(chain) => chain[0].display_name.clone(),
            None => {
                let items = item::of(id).filter(Column::OrganisationId.eq(place));
                items.one(database).await?.unwrap_or_default().recorded()?.organisation_display_name
            }
        };
        let mut chain = chains.get(&place).into_iter().flatten();
        let reviewer = chain.find(|it| reviewers.contains(&(place, it.id)));
        organisations.push(AccessReviewProgress {
            organisation_id: place.to_string(),
            organisation_display_name,
            counts: counts.remove(&place),
            reviewer_organisation_id: reviewer.map(|it| it.id.to_string()).unwrap_or_default(),
        });
    }
    Ok(ListAccessReviewProgressResponse { organisations, next_page_token })
}

/// Returns the organisations of pending items, each with one that decides them and whose list the caller may read.
async fn find_reviewers(
    service: &Organisations,
    call: &Call,
    items: Select<item::Entity>,
) -> Result<Vec<(Uuid, Uuid)>, DbErr> {
    let database = service.database.read();
    let pending = items
        .filter(item::is_pending())
        .filter(Column::ReviewerOrganisationId.is_not_null())
        .select_only()
        .columns([Column::OrganisationId, Column::ReviewerOrganisationId])
        .distinct();
    let mut pairs: Vec<(Uuid, Uuid)> = pending.into_tuple().all(database).await?;
    let places = Vec::from_iter(pairs.iter().map(|(_, reviewer)| *reviewer));
    let rights =
        who_may_review::rights_at_each(database, call, &places, service.clock.now()).await?;
    pairs.retain(|(_, reviewer)| require_to_read(&rights[reviewer]).is_ok());
    Ok(pairs)
}
