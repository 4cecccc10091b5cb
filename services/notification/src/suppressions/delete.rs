use api::notification::v1::{DeleteSuppressionRequest, DeleteSuppressionResponse};
use kernel::{AuditAction, EmailAddress, Fields};
use service::Caller;

use crate::{
    Notification,
    audit::{self, AuditTarget},
    entity::suppression,
    error::Error,
    rights,
};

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

    let tx = notification.database.begin().await?;
    let mut deleted = None;
    for form in [email.to_string(), notification.suppression_key.hash(email.as_str())] {
        if let Some(row) = suppression::lock(&tx, &form).await? {
            suppression::delete(&tx, &form).await?;
            deleted = deleted.or(Some(row));
        }
    }
    let row = deleted.ok_or(Error::SuppressionNotFound)?;
    let action = AuditAction::SuppressionsLift;
    let target = AuditTarget::Suppression(&row, row.reason);
    audit::record(&tx, &notification.clock, Some(caller), action, target).await?;
    tx.commit().await?;
    Ok(DeleteSuppressionResponse {})
}
