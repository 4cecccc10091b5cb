use api::organisation::v1::{ListAccessReviewsRequest, ListAccessReviewsResponse};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{involves, related, require_to_read, scan, view, who_may_review};
use crate::{
    Organisations,
    entity::access_review::{Column, State},
    error::Error,
    foundation::call::Call,
};

/// The open reviews that one call updates. Those without items here come last: an item may have just passed here.
const UPDATED_REVIEWS: u64 = 30;

/// Lists the reviews that an organisation has started or decides items in, the newest first.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListAccessReviewsRequest,
) -> Result<ListAccessReviewsResponse, Error> {
    let ListAccessReviewsRequest { organisation_id, only_open, page_size, page_token } = request;
    let mut fields = Fields::default();
    let place = fields.read("organisation_id", parse_id(&organisation_id));
    let page =
        PageRequest::parse_ordered(&mut fields, page_size, &page_token, "created_at desc", &[]);
    let (place, page) = place.zip(page).ok_or(fields)?;

    let database = service.database.read();
    let rights = service.rights(call, database, place).await?;
    require_to_read(&rights)?;
    let open = related(place).filter(Column::State.eq(State::Open));
    let first = open.clone().order_by_desc(involves(place)).order_by_desc(Column::CreatedAt);
    scan::catch_up(service, first.limit(UPDATED_REVIEWS).all(database).await?).await;
    let rows = if only_open { open } else { related(place) }.filter(involves(place));
    let rows = page.apply(rows, None::<Column>, Column::Id).all(database).await?;
    let db::Page { rows, next_page_token } = page.cut(rows, |it| it.id);
    let mut access_reviews = view::build_protos(database, call, &rows, service.clock.now()).await?;
    for (row, shown) in rows.iter().zip(&mut access_reviews) {
        if row.state == State::Open && who_may_review::require_permissions(row, &rights).is_ok() {
            shown.pending_count =
                view::count_pending(service, row, (call.subject, place), &rights).await?;
        }
    }
    Ok(ListAccessReviewsResponse { access_reviews, next_page_token })
}
