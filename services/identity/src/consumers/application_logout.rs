use std::sync::Arc;

use api::identity::v1::ApplicationLogoutDue;
use bus::Queue;
use db::DbErr;
use kernel::{Uuid, parse_id};
use prost::Message as _;
use service::{Consumer, HandlerError, HttpClient, HttpError, Message, RootSlots, WebhookResponse};

use super::{mark_handled, retry};
use crate::{Identity, clients::openid::logout_token, entity::client_session};

pub(crate) const QUEUE: Queue =
    Queue { name: "identity.logouts", bindings: &[api::events::SESSION_LOGOUT], concurrency: 64 };

/// Returns the consumer that tells an application to sign a person out (OpenID Connect Back-Channel Logout,
/// section 2.5).
///
/// It sends a POST request with a logout token to the application's `backchannel_logout_url`. A 2xx status
/// confirms the logout. After any other answer the request is sent again, with a new token, until the last
/// attempt has failed. Each application has an event of its own, so none waits for the retries of another one.
///
/// If an answer is lost, the application gets two tokens for the same session.
pub(crate) fn consumer(identity: Identity, webhooks: HttpClient) -> Consumer {
    let webhooks = Arc::new(webhooks);
    let slots = RootSlots::new(QUEUE);
    Consumer::new(QUEUE, move |message| {
        let identity = identity.clone();
        let webhooks = webhooks.clone();
        let slots = slots.clone();
        async move { handle(&identity, &webhooks, &slots, message).await }
    })
}

pub(crate) async fn handle(
    identity: &Identity,
    webhooks: &HttpClient,
    slots: &RootSlots,
    message: Message,
) -> Result<(), HandlerError> {
    let event = ApplicationLogoutDue::decode(message.payload.as_slice());
    let event = event.map_err(|_| HandlerError::unreadable())?;
    let session = parse_id(&event.session_id).map_err(|_| HandlerError::unreadable())?;
    let application = parse_id(&event.application_id).map_err(|_| HandlerError::unreadable())?;
    if db::inbox::is_handled(&identity.database, QUEUE.name, message.id).await.map_err(retry)? {
        return Ok(());
    }
    let no_token = |error| HandlerError::Retry(format!("no logout token: {error:?}"));
    let target = logout_token::find_target(identity, application).await.map_err(no_token)?;
    let Some(target) = target else {
        return mark_handled(identity, &QUEUE, message.id).await.map_err(retry);
    };
    // The slot comes first, so that a deferred message costs no signature.
    let _slot = slots.take(target.root)?;
    let token = logout_token::write(identity, &target, event).await.map_err(no_token)?;
    // A JWT has only characters that a form need not encode.
    match webhooks.post_form(&target.url, format!("logout_token={token}")).await {
        Ok(answer) if answer.status.is_success() => {
            confirm(identity, message.id, session, application).await.map_err(retry)
        }
        Ok(WebhookResponse { status, retry_after }) => Err(HandlerError::retry(
            &message,
            retry_after,
            format!("the application answered {status}"),
        )),
        Err(HttpError::Forbidden(why)) => Err(HandlerError::Reject(why.to_owned())),
        Err(HttpError::Unreachable(why)) => Err(HandlerError::Retry(why)),
    }
}

/// Notes the answer after the request, so that no transaction is open while the application answers.
async fn confirm(
    identity: &Identity,
    event: Uuid,
    session: Uuid,
    application: Uuid,
) -> Result<(), DbErr> {
    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    if db::inbox::claim(&tx, QUEUE.name, event, now).await? {
        client_session::confirm_logout(&tx, session, application, now).await?;
    }
    tx.commit().await
}
