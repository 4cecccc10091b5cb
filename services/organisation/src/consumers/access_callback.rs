use api::organisation::v1::AccessChanged;
use bus::Queue;
use kernel::parse_id;
use prost::Message as _;
use sea_orm::EntityTrait as _;
use serde_json::json;
use service::{Consumer, Message, Refusal};

use crate::{
    Organisations,
    applications::{
        access_calls,
        callback::{self, retry},
    },
    entity::application,
};

/// Access calls have their own queue, so that a long comparison does not delay the callbacks of invitations.
const QUEUE: Queue = Queue {
    name: "organisation.access-callbacks",
    bindings: &["organisation.application.callback.v1"],
    concurrency: 8,
};

/// Returns the consumer that tells an application that the access of people has changed.
pub(crate) fn consumer(service: Organisations) -> Consumer {
    Consumer::new(QUEUE, move |message| {
        let service = service.clone();
        async move { handle(&service, message).await }
    })
}

async fn handle(service: &Organisations, message: Message) -> Result<(), Refusal> {
    let event =
        AccessChanged::decode(message.payload.as_slice()).map_err(|_| Refusal::unreadable())?;
    let id = parse_id(&event.application_id).map_err(|_| Refusal::unreadable())?;
    if db::inbox::is_handled(&service.database, QUEUE.name, message.id).await.map_err(retry)? {
        return Ok(());
    }
    let found = application::Entity::find_by_id(id).one(service.database.read()).await;
    let Some(application) = found.map_err(retry)?.filter(|it| !it.access_url.is_empty()) else {
        // The application or its URL was removed, so nobody waits for the call.
        return Ok(());
    };
    let mut data = json!({ "application_id": event.application_id });
    if !event.user_id.is_empty() {
        data["user_id"] = event.user_id.into();
    }
    let body = json!({ "type": access_calls::TYPE, "timestamp": api::timestamp(message.time).to_string(), "data": data });
    callback::send(
        service,
        &QUEUE,
        &message,
        &application,
        &application.access_url,
        body.to_string(),
    )
    .await
}

#[cfg(test)]
mod tests;
