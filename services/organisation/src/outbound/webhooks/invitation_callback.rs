use api::organisation::v1::InvitationSettled;
use bus::Queue;
use kernel::{Uuid, parse_id};
use prost::Message as _;
use sea_orm::EntityTrait as _;
use service::{Consumer, HandlerError, Message, RootSlots};

use super::{
    failed_callback,
    signed_delivery::{self, Endpoint, Summary, retry},
};
use crate::{
    Organisations,
    entity::{application, former_subject, invitation},
};

const QUEUE: Queue = Queue {
    name: "organisation.callbacks",
    bindings: &[api::events::INVITATION_CALLBACK],
    concurrency: 32,
};

/// Returns the consumer that informs the inviting application of the outcome of an invitation.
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
    let event = InvitationSettled::decode(message.payload.as_slice());
    let event = event.map_err(|_| HandlerError::unreadable())?;
    let id = parse_id(&event.invitation_id).map_err(|_| HandlerError::unreadable())?;
    if db::inbox::is_handled(&service.database, QUEUE.name, message.id).await.map_err(retry)? {
        return failed_callback::delete(service.database.write(), message.id).await.map_err(retry);
    }
    let (invitation, application) = find_invitation(service, id).await?;
    let failed = failed_callback::Entity::find_by_id(message.id).one(service.database.read());
    // The managers of a moved invitation's earlier application must not reach the new one's webhook.
    let has_moved =
        failed.await.map_err(retry)?.is_some_and(|it| it.application_id != application.id);
    let is_erased = invitation.email.is_empty() && invitation.callback_url.is_empty();
    if has_moved || is_erased {
        signed_delivery::mark_handled(service, &QUEUE, message.id).await.map_err(retry)?;
        return failed_callback::delete(service.database.write(), message.id).await.map_err(retry);
    }

    let kind = format!("invitation.{}", event.state);
    let mut body = serde_json::json!({
        "type": kind,
        "timestamp": api::timestamp(message.time).to_string(),
        "data": {
            "id": event.invitation_id,
            "organisation_id": event.organisation_id,
            "source_id": invitation.source_id,
            "status": event.state,
        },
    });
    // Only an acceptance names the user: other invitees have not agreed to be known to the application.
    if event.state == "accepted" {
        let user = invitation.invitee_id;
        body["data"]["user_id"] = user.to_string().into();
        let source = &application.subject_source;
        if !source.is_empty() {
            let subject = former_subject::subject_of(service.database.read(), user, source).await;
            body["data"]["subject"] = subject.map_err(retry)?.into();
        }
    }
    let body = body.to_string();
    let customer = application.is_of_platform().then_some(invitation.organisation_id);
    let outcome = match Endpoint::of(&application, &invitation.callback_url) {
        Ok(_) if customer.is_some() && !invitation.has_platform_callback(application.id) => {
            let why = "the callback was set or changed through Usher 0.3.0, perhaps by a tenant";
            Err(HandlerError::Reject(why.to_owned()))
        }
        Ok(endpoint) => {
            signed_delivery::send(service, slots, &message, &endpoint, customer, body).await
        }
        Err(refusal) => Err(refusal),
    };
    let summary =
        Summary { application_id: application.id, kind, user_id: None, invitation_id: Some(id) };
    signed_delivery::track(service, &QUEUE, &message, summary, outcome).await
}

async fn find_invitation(
    service: &Organisations,
    id: Uuid,
) -> Result<(invitation::Model, application::Model), HandlerError> {
    let gone = |what: &str| HandlerError::Reject(format!("the {what} no longer exists"));
    let database = service.database.read();
    let invitation = invitation::Entity::find_by_id(id).one(database).await.map_err(retry)?;
    let invitation = invitation.ok_or_else(|| gone("invitation"))?;
    let application = invitation.application_id.ok_or_else(|| gone("application"))?;
    let application = application::Entity::find_by_id(application).one(database).await;
    let application = application.map_err(retry)?.ok_or_else(|| gone("application"))?;
    Ok((invitation, application))
}

#[cfg(test)]
mod tests;
