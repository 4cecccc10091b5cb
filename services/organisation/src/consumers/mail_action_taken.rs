use api::notification::v1::MailActionTaken;
use bus::Queue;
use kernel::{AuditAction, AuditDetail, Uuid, parse_id};
use prost::Message as _;
use sea_orm::DbErr;
use service::{Consumer, HandlerError, Message};

use super::remote_audit::{actor_kind, is_word};
use crate::{
    Organisations,
    foundation::audit::write::{RemoteAction, record_remote_action},
};

const QUEUE: Queue = Queue {
    name: "organisation.mail-actions",
    bindings: &[api::events::MAIL_ACTION_TAKEN],
    concurrency: 4,
};

/// Returns the consumer that writes actions on emails and on the suppression list into the audit log.
pub(crate) fn consumer(service: Organisations) -> Consumer {
    Consumer::new(QUEUE, move |message| {
        let service = service.clone();
        async move { handle(&service, message).await }
    })
}

pub(super) async fn handle(service: &Organisations, message: Message) -> Result<(), HandlerError> {
    let action = decode(&message).ok_or_else(HandlerError::unreadable)?;
    let recorded = record(service, message.id, action).await;
    recorded.map_err(|error| HandlerError::Retry(error.to_string()))
}

fn decode(message: &Message) -> Option<RemoteAction> {
    let event = MailActionTaken::decode(message.payload.as_slice()).ok()?;
    let mut details = Vec::new();
    let target = match event.action.split_once('.')?.0 {
        "deliveries" => {
            details.push(AuditDetail::Count(event.count));
            ("delivery", None)
        }
        "suppressions" if is_word(&event.suppression_reason) => {
            details.push(AuditDetail::SuppressionReason(event.suppression_reason));
            ("suppression", Some(parse_id(&event.suppression_id).ok()?))
        }
        _ => return None,
    };
    if !event.delivery_id.is_empty() {
        details.push(AuditDetail::Delivery(parse_id(&event.delivery_id).ok()?));
    }
    Some(RemoteAction {
        actor: (parse_id(&event.actor_id).ok()?, actor_kind(event.by_service_account)),
        action: AuditAction::parse(&event.action)?,
        at: message.time,
        organisation: parse_id(&event.organisation_id).ok()?,
        target,
        details,
    })
}

async fn record(service: &Organisations, event: Uuid, remote: RemoteAction) -> Result<(), DbErr> {
    let change = service.begin_as_usher(remote.action).await?;
    if db::inbox::claim(&change, QUEUE.name, event, change.now).await? {
        record_remote_action(service, &change, remote).await?;
    }
    change.commit_as_usher().await
}
