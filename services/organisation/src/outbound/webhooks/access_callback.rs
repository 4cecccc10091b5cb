use api::organisation::v1::AccessChanged;
use bus::Queue;
use kernel::{Uuid, parse_id};
use prost::Message as _;
use sea_orm::EntityTrait as _;
use serde_json::json;
use service::{Consumer, HandlerError, Message, RootSlots};

use super::{
    access,
    signed_delivery::{self, Endpoint, Summary, retry},
};
use crate::{
    Organisations,
    entity::{application, former_subject, removed_application},
};

/// Access webhooks have their own queue, so that a long comparison does not delay the callbacks of invitations.
pub(super) const QUEUE: Queue = Queue {
    name: "organisation.access-callbacks",
    bindings: &[api::events::APPLICATION_CALLBACK],
    concurrency: 32,
};

/// Returns the consumer that tells an application that the access of people has changed.
pub(crate) fn consumer(service: Organisations) -> Consumer {
    let slots = RootSlots::new(QUEUE);
    Consumer::new(QUEUE, move |message| {
        let service = service.clone();
        let slots = slots.clone();
        async move { handle(&service, &slots, message).await }
    })
}

async fn handle(
    service: &Organisations,
    slots: &RootSlots,
    message: Message,
) -> Result<(), HandlerError> {
    let event = AccessChanged::decode(message.payload.as_slice())
        .map_err(|_| HandlerError::unreadable())?;
    let id = parse_id(&event.application_id).map_err(|_| HandlerError::unreadable())?;
    let is_handled = db::inbox::is_handled(&service.database, QUEUE.name, message.id);
    let outcome = match is_handled.await.map_err(retry)? {
        true => Ok(()),
        false => deliver(service, slots, &message, id, &event).await,
    };
    if !event.is_removed {
        let summary = Summary {
            application_id: id,
            kind: access::TYPE.to_owned(),
            user_id: parse_id(&event.user_id).ok(),
            invitation_id: None,
        };
        return signed_delivery::track(service, &QUEUE, &message, summary, outcome).await;
    }
    if is_final(service, &message, &outcome) {
        let removed = removed_application::Entity::delete_by_id(id);
        removed.exec(service.database.write()).await.map_err(retry)?;
    }
    outcome
}

async fn deliver(
    service: &Organisations,
    slots: &RootSlots,
    message: &Message,
    id: Uuid,
    event: &AccessChanged,
) -> Result<(), HandlerError> {
    let Some((endpoint, source)) = find_endpoint(service, id).await? else {
        if event.is_removed {
            return Err(HandlerError::Reject(
                "the removed application's URL is no longer kept".to_owned(),
            ));
        }
        // The application or its URL was removed, so nobody waits for the call.
        return signed_delivery::mark_handled(service, &QUEUE, message.id).await.map_err(retry);
    };
    let mut data = json!({ "application_id": event.application_id });
    if !event.user_id.is_empty() {
        data["user_id"] = event.user_id.as_str().into();
    } else if !event.organisation_id.is_empty() {
        data["organisation_id"] = event.organisation_id.as_str().into();
    }
    if let Ok(user) = parse_id(&event.user_id)
        && !source.is_empty()
    {
        // Events hold no personal data, so each attempt reads it.
        let subject = former_subject::subject_of(service.database.read(), user, &source).await;
        data["subject"] = subject.map_err(retry)?.into();
    }
    if event.is_removed {
        data["removed"] = true.into();
    }
    if event.is_organisation_deleted {
        data["organisation_deleted"] = true.into();
    }
    let timestamp = api::timestamp(message.time).to_string();
    let body = json!({ "type": access::TYPE, "timestamp": timestamp, "data": data });
    let customer = parse_id(&event.organisation_id).ok();
    signed_delivery::send(service, slots, message, &endpoint, customer, body.to_string()).await
}

/// Returns the receiver of an application's access webhooks, and its `subject_source`.
async fn find_endpoint(
    service: &Organisations,
    id: Uuid,
) -> Result<Option<(Endpoint, String)>, HandlerError> {
    let database = service.database.read();
    match application::Entity::find_by_id(id).one(database).await.map_err(retry)? {
        Some(found) if found.access_url.is_empty() => Ok(None),
        Some(found) => Ok(Some((Endpoint::of(&found, &found.access_url)?, found.subject_source))),
        None => {
            let removed = removed_application::Entity::find_by_id(id).one(database).await;
            let Some(removed) = removed.map_err(retry)? else { return Ok(None) };
            Ok(Some((Endpoint::of_removed(&removed)?, removed.subject_source)))
        }
    }
}

/// Returns true if the callback is delivered, or becomes a dead letter now.
fn is_final(
    service: &Organisations,
    message: &Message,
    outcome: &Result<(), HandlerError>,
) -> bool {
    match outcome {
        Ok(()) | Err(HandlerError::Reject(_)) => true,
        Err(HandlerError::Defer(..)) => false,
        Err(HandlerError::Retry(_) | HandlerError::RetryAttempt(..)) => {
            service.retry_steps.after(message.attempt).is_none()
        }
    }
}

#[cfg(test)]
mod tests;
