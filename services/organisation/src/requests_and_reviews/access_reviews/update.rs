use api::organisation::v1::{UpdateAccessReviewRequest, UpdateAccessReviewResponse};
use kernel::{AuditDetail, Fields, parse_id};

use super::{lock_to_manage, read_due_date, read_repetition, record, require_open, save, view};
use crate::{Organisations, error::Error, foundation::call::Call};

/// Extends a review, or changes its recurrence. Needs the same rights as starting it.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: UpdateAccessReviewRequest,
) -> Result<UpdateAccessReviewResponse, Error> {
    let id = Fields::only("id", parse_id(&request.id))?;

    let change = service.begin(call).await?;
    let mut review = lock_to_manage(call, &change, id).await?;
    if !db::etag_matches(&request.etag, review.version) {
        return Err(Error::EtagMismatch);
    }
    let begins_to_repeat = review.repeat_months == 0 && request.repeat_months > Some(0);
    if request.due_at.is_some() || begins_to_repeat {
        require_open(&review)?;
    }
    let mut fields = Fields::default();
    let due_at = request.due_at.map(|at| read_due_date(&mut fields, Some(at), change.now));
    let months =
        read_repetition(&mut fields, request.repeat_months.unwrap_or(review.repeat_months));
    let (due_at, months) = due_at.unwrap_or(Some(review.due_at)).zip(months).ok_or(fields)?;
    if due_at < review.due_at {
        return Err(Fields::rejected("due_at", "is before the present due date").into());
    }
    review.due_at = due_at;
    review.repeat_months = months;
    review.version += 1;
    save(&change, &review).await?;
    let details = [AuditDetail::DueAt(due_at), AuditDetail::RepeatMonths(months)];
    change.record(record(&review).details(details)).await?;
    let access_review = view::build_protos(&change, call, &[review], change.now).await?.pop();
    change.commit(UpdateAccessReviewResponse { access_review }).await
}
