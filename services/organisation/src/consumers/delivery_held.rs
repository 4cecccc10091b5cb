use api::notification::v1::DeliveryHeld;
use bus::Queue;
use kernel::{AuditAction, parse_id};
use prost::Message as _;
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::LockType};
use service::{Consumer, HandlerError, Message};

use super::delivery_changed;
use crate::{
    Organisations,
    entity::{
        invitation::{self, DeliveryUpdate},
        organisation,
        queued_mail::{self, Kind, Model},
    },
    foundation::writers::invitations::apply_delivery_updates,
    outbound::mail_queue,
};

const QUEUE: Queue =
    Queue { name: "organisation.resends", bindings: &[api::events::DELIVERY_HELD], concurrency: 4 };

/// Returns the consumer that puts the emails of a bulk resend into the [`mail_queue`].
///
/// A repeated event sends no second email, because the mailer claims the delivery.
pub(crate) fn consumer(service: Organisations) -> Consumer {
    Consumer::new(QUEUE, move |message| {
        let service = service.clone();
        async move { handle(&service, message).await }
    })
}

pub(crate) async fn handle(service: &Organisations, message: Message) -> Result<(), HandlerError> {
    let (mail, update) = parse(service, &message).ok_or_else(HandlerError::unreadable)?;
    hold(service, mail, update).await.map_err(|error| HandlerError::Retry(error.to_string()))
}

fn parse(service: &Organisations, message: &Message) -> Option<(Model, DeliveryUpdate)> {
    let event = DeliveryHeld::decode(message.payload.as_slice()).ok()?;
    let delivery = event.delivery?;
    let now = service.clock.now();
    let mail = Model {
        // The mailer finds the delivery by the identifier of its first event.
        id: parse_id(&delivery.event_id).ok()?,
        kind: Kind::of_event(&event.cause_routing_key)?,
        invitation_id: parse_id(&delivery.invitation_id).ok()?,
        issue: delivery.issue,
        organisation_id: parse_id(&delivery.organisation_id).ok()?,
        root_id: Uuid::nil(),
        is_bulk: true,
        is_resend: true,
        traceparent: service::current_traceparent(),
        created_at: now,
        extended_at: now,
        extend_at: None,
        released_at: None,
    };
    Some((mail, delivery_changed::parse(delivery)?))
}

async fn hold(
    service: &Organisations,
    mut mail: Model,
    update: DeliveryUpdate,
) -> Result<(), DbErr> {
    let change = service.begin_as_usher(AuditAction::InvitationsUpdate).await?;
    mail.root_id = organisation::root(&change, mail.organisation_id).await?;
    let locked = invitation::Entity::find_by_id(mail.invitation_id).lock(LockType::NoKeyUpdate);
    let locked = locked.one(change.connection()).await?;
    // A link in the queue has not expired: its extension is only late.
    let queued = queued_mail::Entity::find_by_id(mail.id).one(change.connection()).await?;
    if let Some(queued) = &queued {
        mail.extended_at = queued.extended_at;
    }
    let state = |row: &invitation::Model| match queued {
        Some(_) => row.state,
        None => row.state_at(change.now),
    };
    match locked {
        Some(row) if mail.is_current(state(&row), row.issue) => {
            if mail.kind == Kind::Link {
                mail.extend_at = Some(queued_mail::extend_at(&row, change.now));
                apply_delivery_updates(&change, [(row.id, update)].into()).await?;
            }
            mail_queue::hold_again(&change, mail).await?;
        }
        // The mailer withdraws the delivery.
        _ => service::republish_all(&change, &service.clock, vec![mail.event(true)]).await?,
    }
    change.commit_as_usher().await
}
