//! The events of other services, and this service's own.

pub(crate) mod application_logout;
pub(crate) mod lost_access;

use api::notification::v1::DeliveryChanged;
use bus::Queue;
use db::DbErr;
use kernel::{Uuid, parse_id};
use prost::Message as _;
use sea_orm::{ColumnTrait as _, QueryFilter as _};
use service::{Consumer, HandlerError, Message};

use crate::{Identity, accounts::users::removal::unused_accounts, entity::user};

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
///
/// It also ends the repeats of a security email that has an outcome.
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
    if let Ok(cause) = parse_id(&event.event_id) {
        db::sent_events::delete(&identity.database, cause).await.map_err(retry)?;
    }
    settle(identity, id).await.map_err(retry)
}

fn retry(error: DbErr) -> HandlerError {
    HandlerError::Retry(error.to_string())
}

/// Notes in the inbox that an event is handled, so that it is neither pulled nor repeated.
async fn mark_handled(identity: &Identity, queue: &Queue, event: Uuid) -> Result<(), DbErr> {
    let tx = identity.database.begin().await?;
    db::inbox::claim(&tx, queue.name, event, identity.clock.now()).await?;
    tx.commit().await
}

/// Removes a user who waits for that. Without an invitation, such a person gets no other email about their account.
pub(crate) async fn settle(identity: &Identity, id: Uuid) -> Result<(), DbErr> {
    let waiting = unused_accounts::candidates(identity.clock.now())
        .filter(user::Column::Id.eq(id))
        .filter(user::Column::ExpiryMailedAt.is_not_null());
    if let Some(user) = waiting.one(identity.database.read()).await? {
        unused_accounts::remove(identity, &user).await?;
    }
    Ok(())
}
