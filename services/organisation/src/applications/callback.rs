//! Signed requests to applications.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use bus::Queue;
use kernel::Uuid;
use ring::hmac;
use sea_orm::DbErr;
use service::{Message, Refusal, WebhookAnswer, WebhookFailure};

use super::callback_url::CallbackUrl;
use crate::{Organisations, entity::application};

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
/// `webhook-id`.
pub(crate) async fn send(
    service: &Organisations,
    queue: &Queue,
    message: &Message,
    application: &application::Model,
    url: &str,
    body: String,
) -> Result<(), Refusal> {
    let callback = parse_registered(application, url)?;
    let sent_at = service.clock.now().timestamp();
    let signed = format!("{}.{sent_at}.{body}", message.id);
    let keys = application.callback_keys(&service.callback_key);
    let signatures: Vec<_> = keys.map(|key| sign(&key, &signed)).collect();
    let headers = [
        ("webhook-id", message.id.to_string()),
        ("webhook-timestamp", sent_at.to_string()),
        ("webhook-signature", signatures.join(" ")),
    ];
    match service.webhooks.post(callback.url(), &headers, body).await {
        Ok(answer) if answer.status.is_success() => {
            mark_handled(service, queue, message.id).await.map_err(retry)
        }
        Ok(answer) if answer.status == http::StatusCode::GONE => Err(Refusal::Reject(
            "the application answered 410: it does not want this callback".to_owned(),
        )),
        Ok(WebhookAnswer { status, retry_after }) => {
            Err(Refusal::retry(message, retry_after, format!("the application answered {status}")))
        }
        Err(WebhookFailure::Forbidden(why)) => Err(Refusal::Reject(why.to_owned())),
        Err(WebhookFailure::Unreachable(why)) => Err(Refusal::Retry(why)),
    }
}

/// Lets a message be handled again after an error of the database.
pub(crate) fn retry(error: DbErr) -> Refusal {
    Refusal::Retry(error.to_string())
}

/// Parses the callback URL, and refuses it if its host is no longer registered.
///
/// The application may have removed the host since the URL was stored.
fn parse_registered(application: &application::Model, url: &str) -> Result<CallbackUrl, Refusal> {
    let callback = CallbackUrl::parse(url).map_err(|error| Refusal::Reject(error.to_string()))?;
    if application.takes_callbacks_at(&callback.host()) {
        return Ok(callback);
    }
    Err(Refusal::Reject("the application has not registered the callback's host".to_owned()))
}

pub(crate) fn sign(key: &[u8], signed: &str) -> String {
    let tag = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), signed.as_bytes());
    format!("v1,{}", STANDARD.encode(tag))
}

/// Marks the event as handled. It runs after the request, so that no transaction is open while the
/// application answers.
async fn mark_handled(service: &Organisations, queue: &Queue, event: Uuid) -> Result<(), DbErr> {
    let tx = service.database.begin().await?;
    db::inbox::claim(&tx, queue.name, event, service.clock.now()).await?;
    tx.commit().await
}
