use api::notification::v1::{DeleteSenderRequest, DeleteSenderResponse};
use kernel::{Fields, parse_id};
use service::Caller;

use super::publish;
use crate::{Notification, entity::sender, error::Error, rights};

/// Deletes the sender of an organisation. The inherited sender applies again.
///
/// Needs `templates.update` at the organisation, or the scope of that name. Event:
/// `notification.sender.deleted.v1`. The organisation service writes it to the audit log.
pub(crate) async fn delete_sender(
    notification: &Notification,
    caller: &Caller,
    request: DeleteSenderRequest,
) -> Result<DeleteSenderResponse, Error> {
    let DeleteSenderRequest { organisation_id, etag } = request;
    let at = Fields::only("organisation_id", parse_id(&organisation_id))?;
    rights::require_update(notification, caller, at).await?;

    let tx = notification.database.begin().await?;
    let before = sender::find(&tx, at).await?.ok_or(Error::SenderNotFound)?;
    if !db::etag_matches(&etag, before.version) || !sender::delete(&tx, &before).await? {
        return Err(Error::EtagMismatch);
    }
    publish(&tx, notification, api::events::SENDER_DELETED, &before, caller).await?;
    tx.commit().await?;
    Ok(DeleteSenderResponse {})
}
