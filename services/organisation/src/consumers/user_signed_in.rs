use api::identity::v1::UserSignedIn;
use bus::Queue;
use kernel::parse_id;
use prost::Message as _;
use service::{Consumer, HandlerError, Message};

use crate::{
    Organisations,
    data_care::copies::users::{self, Trigger},
};

const QUEUE: Queue = Queue {
    name: "organisation.sign-ins",
    bindings: &[api::events::USER_SIGNED_IN],
    concurrency: 4,
};

/// Returns the consumer that keeps the day of a person's last sign-in.
///
/// It reads the account, because an enrolment sets up MFA without another event. So it needs no inbox, and the order
/// of the events does not matter.
pub(crate) fn consumer(service: Organisations) -> Consumer {
    Consumer::new(QUEUE, move |message| {
        let service = service.clone();
        async move { handle(&service, message).await }
    })
}

async fn handle(service: &Organisations, message: Message) -> Result<(), HandlerError> {
    let event = UserSignedIn::decode(message.payload.as_slice()).ok();
    let id = event.and_then(|it| parse_id(&it.user_id).ok());
    let id = id.ok_or_else(HandlerError::unreadable)?;
    let refreshed = users::refresh(service, &[id], Trigger::Refresh).await;
    refreshed.map_err(|error| HandlerError::Retry(error.to_string()))
}

#[cfg(test)]
mod tests;
