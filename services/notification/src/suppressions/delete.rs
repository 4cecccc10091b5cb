use api::notification::v1::{DeleteSuppressionRequest, DeleteSuppressionResponse};
use kernel::{EmailAddress, Fields};
use service::Caller;

use crate::{Notification, entity::suppression, error::Error, rights};

/// Takes an address off the suppression list.
///
/// Emails that were suppressed before stay suppressed until a person resends them.
///
/// Needs `operations.manage` at the platform, or the scope of that name.
pub(crate) async fn delete_suppression(
    notification: &Notification,
    caller: &Caller,
    request: DeleteSuppressionRequest,
) -> Result<DeleteSuppressionResponse, Error> {
    let DeleteSuppressionRequest { email } = request;
    let email = Fields::only("email", EmailAddress::parse(&email))?;
    rights::require_operator(notification, caller).await?;
    let mut was_there = false;
    for form in [notification.suppression_key.hash(email.as_str()), email.into()] {
        was_there |= suppression::delete(notification.database.write(), &form).await?;
    }
    if !was_there {
        return Err(Error::SuppressionNotFound);
    }
    tracing::info!(actor_id = %caller.subject, count = 1, "suppressions were lifted");
    Ok(DeleteSuppressionResponse {})
}
