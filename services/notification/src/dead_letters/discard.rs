use api::notification::v1::{DiscardDeadLetterRequest, DiscardDeadLetterResponse};
use kernel::{Fields, parse_id};
use service::Caller;

use crate::{
    Notification,
    entity::dead_letter::{self, State},
    error::Error,
    rights,
};

/// Discards a dead letter for good. It must still wait for a decision.
///
/// Needs `operations.manage` at the platform, or the scope of that name.
pub(crate) async fn discard_dead_letter(
    notification: &Notification,
    caller: &Caller,
    request: DiscardDeadLetterRequest,
) -> Result<DiscardDeadLetterResponse, Error> {
    let DiscardDeadLetterRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    rights::require_operator(notification, caller).await?;
    let tx = notification.database.begin().await?;
    let now = notification.clock.now();
    let decided = dead_letter::decide(&tx, id, State::Discarded, caller.subject, now).await?;
    let row = dead_letter::find(&tx, id).await?.ok_or(Error::DeadLetterNotFound)?;
    if !decided {
        return Err(Error::DeadLetterDecided);
    }
    tx.commit().await?;
    Ok(DiscardDeadLetterResponse { dead_letter: Some(row.into()) })
}
