//! Signed requests to applications.

use aws_lc_rs::hmac;
use base64::{Engine as _, engine::general_purpose::STANDARD};
use bus::Queue;
use kernel::{Sealed, Time, Uuid};
use sea_orm::{DbErr, EntityTrait as _};
use serde_json::json;
use service::{HandlerError, HttpError, Message, RootSlots, WebhookResponse};

use super::{
    failed_callback,
    url_syntax::CallbackUrl,
    webhook_endpoint::{self, WebhookAttempt},
};
use crate::{
    Organisations,
    entity::{application, callback_rotation, organisation, removed_application},
};

/// The receiver of a callback.
pub(crate) struct Endpoint {
    pub url: CallbackUrl,
    /// The value from which the application's callback secret is derived.
    seed: Sealed,
    chosen_secret: Option<Vec<u8>>,
    /// The organisation of the application.
    organisation: Uuid,
}

impl Endpoint {
    /// Returns a URL of an application. Refuses it if the application has removed its host since it was stored.
    pub(crate) fn of(application: &application::Model, url: &str) -> Result<Self, HandlerError> {
        let url = parse(url)?;
        if !application.takes_callbacks_at(&url.host()) {
            let why = "the application has not registered the callback's host";
            return Err(HandlerError::Reject(why.to_owned()));
        }
        Ok(Self {
            url,
            seed: application.callback_seed(),
            chosen_secret: application.chosen_callback_secret.clone(),
            organisation: application.organisation_id,
        })
    }

    /// Returns the access URL that an application had when it was removed.
    pub(crate) fn of_removed(removed: &removed_application::Model) -> Result<Self, HandlerError> {
        Ok(Self {
            url: parse(&removed.access_url)?,
            seed: Sealed { id: removed.id, generation: removed.secret_generation },
            chosen_secret: removed.chosen_callback_secret.clone(),
            organisation: removed.organisation_id,
        })
    }
}

fn parse(url: &str) -> Result<CallbackUrl, HandlerError> {
    CallbackUrl::parse(url).map_err(|error| HandlerError::Reject(error.to_string()))
}

/// Sends the callback for a message of a queue.
///
/// It sends a POST request to the URL, signed according to Standard Webhooks
/// (<https://www.standardwebhooks.com>). The format is documented beside the event.
///
/// A 2xx status ends the delivery. After status 410 the event becomes a dead letter, which operators can see.
/// So does an event whose host is no longer registered or whose address is forbidden. After any other result
/// the request is sent again, until the last attempt has failed.
///
/// If an answer is lost, the application gets the same callback twice. Both requests have the same
/// `webhook-id`. While the application's root has no free slot, the message is deferred. An application of the
/// platform uses the slots of the root of `customer`, the organisation that the callback is about.
pub(crate) async fn send(
    service: &Organisations,
    slots: &RootSlots,
    message: &Message,
    endpoint: &Endpoint,
    customer: Option<Uuid>,
    body: String,
) -> Result<(), HandlerError> {
    let place = customer.unwrap_or(endpoint.organisation);
    let owner = organisation::Entity::find_by_id(place);
    let owner = owner.one(service.database.read()).await.map_err(retry)?;
    let root_id = owner.map_or(place, |it| it.root_id);
    let _slot = slots.take(root_id)?;
    let headers = headers(service, endpoint, message.id, &body).await.map_err(retry)?;
    let outcome = match service.webhooks.post(endpoint.url.url(), &headers, body).await {
        Ok(answer) if answer.status.is_success() => Ok(()),
        Ok(answer) if answer.status == http::StatusCode::GONE => Err(HandlerError::Reject(
            "the application answered 410: it does not want this callback".to_owned(),
        )),
        Ok(WebhookResponse { status, retry_after }) => Err(HandlerError::retry(
            message,
            retry_after,
            format!("the application answered {status}"),
        )),
        Err(HttpError::Forbidden(why)) => Err(HandlerError::Reject(why.to_owned())),
        Err(HttpError::Unreachable(why)) => Err(HandlerError::Retry(why)),
    };
    let error = match &outcome {
        Ok(()) => {
            mark_handled(service, slots.queue(), message.id).await.map_err(retry)?;
            None
        }
        Err(
            HandlerError::Retry(why)
            | HandlerError::RetryAttempt(.., why)
            | HandlerError::Reject(why),
        ) => Some(why.as_str()),
        Err(_) => return outcome,
    };
    let attempt = WebhookAttempt {
        application_id: endpoint.seed.id,
        queue: slots.queue().name,
        // A failing endpoint of the platform is not the customer's.
        root_id: if customer.is_some() { organisation::PLATFORM } else { root_id },
        error,
    };
    let recorded = webhook_endpoint::record(service.database.write(), attempt, service.clock.now());
    if let Err(error) = recorded.await {
        tracing::warn!(%error, "the result of a webhook is not stored");
    }
    outcome
}

/// Returns the headers that identify and sign a request.
pub(super) async fn headers(
    service: &Organisations,
    endpoint: &Endpoint,
    id: Uuid,
    body: &str,
) -> Result<[(&'static str, String); 3], DbErr> {
    let sent_at = service.clock.now().timestamp();
    let signed = format!("{id}.{sent_at}.{body}");
    let first = endpoint.chosen_secret.as_deref();
    let secrets = callback_rotation::secrets(
        service.database.read(),
        endpoint.seed,
        first,
        service.clock.now(),
    );
    let (current, earlier) = secrets.await?;
    let keys = [current].into_iter().chain(earlier).flat_map(|it| it.keys(&service.callback_key));
    let signatures: Vec<_> = keys.map(|key| sign(&key, &signed)).collect();
    Ok([
        ("webhook-id", id.to_string()),
        ("webhook-timestamp", sent_at.to_string()),
        ("webhook-signature", signatures.join(" ")),
    ])
}

/// Returns the JSON of a webhook that only names its application.
pub(super) fn body_without_data(kind: &str, application: Uuid, time: Time) -> String {
    let timestamp = api::timestamp(time).to_string();
    let data = json!({ "application_id": application.to_string() });
    json!({ "type": kind, "timestamp": timestamp, "data": data }).to_string()
}

/// A callback as the managers of its application see it if it fails.
pub(crate) struct Summary {
    pub application_id: Uuid,
    /// The `type` in the body.
    pub kind: String,
    pub user_id: Option<Uuid>,
    pub invitation_id: Option<Uuid>,
}

/// Keeps a callback that has failed, and forgets one that needs no further attempt. Returns the outcome.
pub(crate) async fn track(
    service: &Organisations,
    queue: &Queue,
    message: &Message,
    summary: Summary,
    outcome: Result<(), HandlerError>,
) -> Result<(), HandlerError> {
    let database = service.database.write();
    let why = match &outcome {
        Ok(()) => return failed_callback::delete(database, message.id).await.map_err(retry),
        Err(HandlerError::Defer(..)) => return outcome,
        Err(
            HandlerError::Retry(why)
            | HandlerError::RetryAttempt(.., why)
            | HandlerError::Reject(why),
        ) => why,
    };
    let Summary { application_id, kind, user_id, invitation_id } = summary;
    let row = failed_callback::Model {
        id: message.id,
        application_id,
        kind,
        user_id,
        invitation_id,
        queue: queue.name.to_owned(),
        routing_key: message.routing_key.clone(),
        payload: message.payload.clone(),
        attempts: 1,
        error: webhook_endpoint::printable(why),
        created_at: message.time,
        failed_at: service.clock.now(),
        is_resent: false,
    };
    if let Err(error) = failed_callback::record(database, row).await {
        tracing::warn!(%error, "a failed webhook is not stored");
    }
    outcome
}

/// Lets a message be handled again after an error of the database. Only the log has the cause, because the managers
/// of the application can read the result.
pub(crate) fn retry(error: DbErr) -> HandlerError {
    tracing::warn!(%error, "the database failed during a webhook");
    HandlerError::Retry("Usher's database failed".to_owned())
}

pub(crate) fn sign(key: &[u8], signed: &str) -> String {
    let tag = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), signed.as_bytes());
    format!("v1,{}", STANDARD.encode(tag))
}

/// Marks the event as handled. It runs after the request, so that no transaction is open while the
/// application answers.
pub(crate) async fn mark_handled(
    service: &Organisations,
    queue: &Queue,
    event: Uuid,
) -> Result<(), DbErr> {
    let tx = service.database.begin().await?;
    db::inbox::claim(&tx, queue.name, event, service.clock.now()).await?;
    tx.commit().await
}
