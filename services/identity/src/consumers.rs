//! The events of other services, and this service's own.

pub(crate) mod application_logout;
pub(crate) mod lost_access;

use api::notification::v1::DeliveryChanged;
use bus::Queue;
use kernel::{Uuid, parse_id};
use prost::Message as _;
use sea_orm::EntityTrait as _;
use service::{Consumer, HandlerError, Message};

use crate::{Identity, entity::user, users::disposal};

const QUEUE: Queue = Queue {
    name: "identity.deliveries",
    bindings: &[
        api::events::DELIVERY_SENT,
        api::events::DELIVERY_FAILED,
        api::events::DELIVERY_BOUNCED,
        api::events::DELIVERY_SUPPRESSED,
    ],
    // Each email has such an event, and the broker works less if it can deliver many at once.
    concurrency: 48,
};

/// Returns the consumer that removes an unused account when its person was told, or cannot be told.
pub(crate) fn consumer(identity: Identity) -> Consumer {
    Consumer::new(QUEUE, move |message| {
        let identity = identity.clone();
        async move { handle(&identity, message).await }
    })
}

async fn handle(identity: &Identity, message: Message) -> Result<(), HandlerError> {
    let event = DeliveryChanged::decode(message.payload.as_slice());
    let event = event.map_err(|_| HandlerError::unreadable())?;
    if event.user_id.is_empty() {
        return Ok(());
    }
    let id = parse_id(&event.user_id).map_err(|_| HandlerError::unreadable())?;
    settle(identity, id).await.map_err(|error| HandlerError::Retry(error.to_string()))
}

/// Removes a user who waits for that. Without an invitation, such a person gets no other email about their account.
pub(crate) async fn settle(identity: &Identity, id: Uuid) -> Result<(), db::DbErr> {
    let user = user::Entity::find_by_id(id).one(identity.database.read()).await?;
    if let Some(user) = user.filter(|user| user.expiry_mailed_at.is_some()) {
        disposal::remove(identity, &user).await?;
    }
    Ok(())
}
