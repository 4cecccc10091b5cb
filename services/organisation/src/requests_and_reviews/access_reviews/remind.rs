use api::organisation::v1::{RemindAccessReviewRequest, RemindAccessReviewResponse};
use kernel::{Fields, parse_id};

use super::{lock_to_manage, record, require_open, save, schedule};
use crate::{Organisations, error::Error, foundation::call::Call};

/// Schedules reminder emails to the reviewers who have undecided items. Needs the same rights as starting the review.
pub(crate) async fn remind(
    service: &Organisations,
    call: &Call,
    request: RemindAccessReviewRequest,
) -> Result<RemindAccessReviewResponse, Error> {
    let id = Fields::only("id", parse_id(&request.id))?;

    let change = service.begin(call).await?;
    let mut review = lock_to_manage(call, &change, id).await?;
    require_open(&review)?;
    if let Some(allowed_at) = schedule::reminders_paused_until(&review, change.now) {
        let retry_after = (allowed_at - change.now).to_std().unwrap_or_default();
        return Err(Error::TooManyReminders { retry_after });
    }
    schedule::start_reminders(&mut review, change.now);
    save(&change, &review).await?;
    change.record(record(&review)).await?;
    change.commit(RemindAccessReviewResponse {}).await
}
