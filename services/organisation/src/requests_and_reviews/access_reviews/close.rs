use api::organisation::v1::{CloseAccessReviewRequest, CloseAccessReviewResponse};
use kernel::{Fields, parse_id};

use super::{lock_to_manage, require_open, save, scan, view};
use crate::{Organisations, error::Error, foundation::call::Call};

/// Freezes the decisions of a review. Needs the same rights as starting it.
pub(crate) async fn close(
    service: &Organisations,
    call: &Call,
    request: CloseAccessReviewRequest,
) -> Result<CloseAccessReviewResponse, Error> {
    let id = Fields::only("id", parse_id(&request.id))?;

    let change = service.begin(call).await?;
    let mut review = lock_to_manage(call, &change, id).await?;
    require_open(&review)?;
    scan::close(&change, &mut review).await?;
    save(&change, &review).await?;
    let access_review = view::build_protos(&change, call, &[review], change.now).await?.pop();
    change.commit(CloseAccessReviewResponse { access_review }).await
}
