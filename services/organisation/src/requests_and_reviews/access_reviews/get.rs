use api::organisation::v1::{GetAccessReviewRequest, GetAccessReviewResponse};
use kernel::{Fields, parse_id};

use super::{find_readable, omissions, view};
use crate::{
    Organisations, entity::access_review_item as item, error::Error, foundation::call::Call,
};

/// Returns a review with the counts of all items, or of those that one organisation decides.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetAccessReviewRequest,
) -> Result<GetAccessReviewResponse, Error> {
    let GetAccessReviewRequest { id, reviewer_organisation_id: reviewer } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let reviewer = fields.read_optional("reviewer_organisation_id", &reviewer, parse_id);
    let (id, reviewer) = id.zip(reviewer).ok_or(fields)?;

    let review = find_readable(service, call, id, reviewer).await?;
    let database = service.database.read();
    let counts = view::count(database, item::assigned(id, reviewer), item::Column::ReviewId);
    let counts = Some(counts.await?.remove(&id).unwrap_or_default());
    let found =
        view::build_protos(database, call, std::slice::from_ref(&review), service.clock.now());
    let mut shown = found.await?.pop().unwrap_or_default();
    shown.counts = counts;
    if reviewer.is_none() {
        omissions::show(database, &review, &mut shown).await?;
    }
    Ok(GetAccessReviewResponse { access_review: Some(shown) })
}
