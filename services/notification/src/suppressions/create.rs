use api::notification::v1::{CreateSuppressionRequest, CreateSuppressionResponse};
use kernel::{AuditAction, EmailAddress, Fields, Malformed, misleads, visible};
use service::{Caller, RequestKey};

use crate::{
    Notification,
    audit::{self, AuditTarget},
    entity::suppression::{self, Model, Reason},
    error::Error,
    rights,
};

/// Characters in the note of a suppression list entry.
const MAX_NOTE_CHARS: usize = 200;

/// Puts an address on the suppression list, so that it gets no more emails.
///
/// An address that is there already keeps its first reason, and its entry is returned. If it has only
/// unsubscribed from reminders, the new entry replaces the old one.
///
/// Needs `operations.manage` at the platform, or the scope of that name.
pub(crate) async fn create_suppression(
    notification: &Notification,
    caller: &Caller,
    request: CreateSuppressionRequest,
) -> Result<CreateSuppressionResponse, Error> {
    let CreateSuppressionRequest { email, note, request_id } = &request;
    let mut fields = Fields::default();
    let email = fields.read("email", EmailAddress::parse(email));
    let note = fields.read("note", parse_note(note));
    let key = RequestKey::parse(&mut fields, caller, &request, request_id);
    let (Some(email), Some(note), Some(key)) = (email, note, key) else {
        return Err(Error::Invalid(fields));
    };
    rights::require_operator(notification, caller).await?;
    let row = Model {
        email: email.to_string(),
        id: notification.clock.new_id(),
        reason: Reason::Manual,
        note,
        delivery_id: None,
        further_reason: None,
        created_at: notification.clock.now(),
    };

    let tx = notification.database.begin().await?;
    if let Some(first) = key.claim(&tx, row.created_at).await? {
        return Ok(first);
    }
    suppression::insert_if_absent(&tx, row).await?;
    let row = suppression::find(&tx, email.as_str()).await?;
    // Another call may delete an earlier entry at this moment.
    let row = row.ok_or(Error::SuppressionNotFound)?;
    let action = AuditAction::SuppressionsCreate;
    let target = AuditTarget::Suppression(&row, Reason::Manual);
    audit::record(&tx, &notification.clock, Some(caller), action, target).await?;
    Ok(key.commit(tx, CreateSuppressionResponse { suppression: Some(row.into()) }).await?)
}

fn parse_note(note: &str) -> Result<String, Malformed> {
    let note = visible(note).replace('\t', " ");
    let fits = note.chars().count() <= MAX_NOTE_CHARS && !note.chars().any(misleads);
    if fits {
        Ok(note)
    } else {
        Err(Malformed("at most 200 characters without control characters"))
    }
}
