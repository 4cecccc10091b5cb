use api::notification::v1::{
    BatchGetSuppressionReasonsRequest, BatchGetSuppressionReasonsResponse, SuppressionReason,
};
use kernel::{EmailAddress, Fields, Malformed, Permission};
use service::Caller;

use super::blocked_emails;
use crate::{Notification, error::Error, rights};

/// Addresses in one lookup of the suppression list.
const MAX_ADDRESSES: usize = 100;

/// Says for each of several addresses why it is on the list, with one query.
///
/// Needs `operations.manage` at the platform, or the scope of that name, or the scope `deliveries.read`.
pub(crate) async fn get_reasons(
    notification: &Notification,
    caller: &Caller,
    request: BatchGetSuppressionReasonsRequest,
) -> Result<BatchGetSuppressionReasonsResponse, Error> {
    if request.emails.len() > MAX_ADDRESSES {
        return Err(Fields::rejected("emails", Malformed("at most 100 addresses")).into());
    }
    let mut emails = Vec::new();
    for email in &request.emails {
        emails.push(Fields::only("emails", EmailAddress::parse(email))?);
    }
    if !caller.has_scope(Permission::DeliveriesRead.as_str()) {
        rights::require_operator(notification, caller).await?;
    }
    let database = notification.database.read();
    let key = &notification.suppression_key;
    let emails = Vec::from_iter(emails.iter().map(EmailAddress::as_str));
    let found = blocked_emails::find_reasons(database, key, emails.clone().into_iter()).await?;
    let mut response = BatchGetSuppressionReasonsResponse::default();
    for email in emails {
        let reason = found.get(email).copied().map(SuppressionReason::from);
        response.push_reasons(reason.unwrap_or_default());
    }
    Ok(response)
}
