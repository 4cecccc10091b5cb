use api::organisation::v1::{ListAccessReviewsRequest, ListAccessReviewsResponse};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::entity::prelude::*;

use super::{involving, require_to_read, reviewers, schedule, view};
use crate::{
    Organisations,
    call::Call,
    entity::{
        access_review::{Column, State},
        access_review_item as item,
    },
    error::Error,
};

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
    let mut rows = involving(place);
    if only_open {
        rows = rows.filter(Column::State.eq(State::Open));
    }
    let rows = page.apply(rows, None::<Column>, Column::Id).all(database).await?;
    let db::Page { rows, next_page_token } = page.cut(rows, |it| it.id);
    let mut access_reviews = view::build_protos(database, call, &rows, service.clock.now()).await?;
    for (row, shown) in rows.iter().zip(&mut access_reviews) {
        schedule::scan_if_stale(service, row).await?;
        if row.state == State::Open && reviewers::require_permissions(row, &rights).is_ok() {
            let is_other = item::Column::SubjectId.ne(call.subject);
            let items = item::assigned(row.id, Some(place)).filter(is_other);
            shown.pending_count = view::count(database, row, items).await?.undecided;
        }
    }
    Ok(ListAccessReviewsResponse { access_reviews, next_page_token })
}
