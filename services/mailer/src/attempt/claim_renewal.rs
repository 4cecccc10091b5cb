//! Keeps the claim on a delivery while its email is sent, and ends it with the attempt's outcome.

use std::time::Duration;

use api::notification::v1::{
    Delivery, ExtendClaimRequest, RecordAttemptRequest,
    delivery_service_client::DeliveryServiceClient,
};
use service::{Auth, HandlerError, deadline};
use tonic::{Code, Status};

use crate::{
    Mailer,
    peers::{call_error, is_temporary},
};

/// How often the claim is extended while the email is being sent. A claim holds for a minute. So two calls may
/// fail, and it still lapses soon after a crash.
const EXTEND_INTERVAL: Duration = Duration::from_secs(20);

/// The first and the longest backoff before the next try to record an attempt.
///
/// An email that was sent but not recorded could be sent twice. So recording, which is idempotent, is tried for
/// as long as the message may be held. Nobody else gets the message meanwhile, so nobody takes over a claim that
/// has lapsed.
const RECORD_BACKOFF: [Duration; 2] = [Duration::from_millis(100), Duration::from_secs(3)];
/// Internal: time for one RPC of the mailer that records an attempt, extends a claim or renews a token.
const CALL_TIMEOUT: Duration = Duration::from_secs(5);

/// Extends the claim while the email is being sent. Returns only when the claim is lost, for example because
/// another worker has the delivery. Then this email must be stopped.
pub(super) async fn hold_claim(
    mailer: &Mailer,
    mut auth: Auth,
    delivery: &Delivery,
    claim_id: &str,
) {
    let request =
        ExtendClaimRequest { delivery_id: delivery.id.clone(), claim_id: claim_id.to_owned() };
    loop {
        tokio::time::sleep(EXTEND_INTERVAL / u32::from(fault::haste())).await;
        let mut client = DeliveryServiceClient::new(mailer.peers.notification(auth.clone()));
        let extending = deadline::within(CALL_TIMEOUT, client.extend_claim(request.clone()));
        match extending.await {
            Some(Ok(_)) => {}
            Some(Err(status)) if status.code() == Code::Aborted => return,
            Some(Err(status)) => {
                tracing::warn!(code = ?status.code(), "a claim could not be extended");
                renew_token(mailer, &mut auth, &status).await;
            }
            None => tracing::warn!("a claim could not be extended: no answer"),
        }
    }
}

/// Records the outcome of an attempt. Returns the delivery as it is now, or `None` if the claim was lost.
pub(super) async fn record(
    mailer: &Mailer,
    mut auth: Auth,
    request: RecordAttemptRequest,
) -> Result<Option<Delivery>, HandlerError> {
    let [mut backoff, max_backoff] = RECORD_BACKOFF;
    loop {
        let recording = deadline::within(CALL_TIMEOUT, mailer.call(auth.clone(), request.clone()));
        let status = match recording.await {
            Some(Ok(answer)) => return Ok(answer.delivery),
            Some(Err(status)) => status,
            None => Status::deadline_exceeded("not recorded within 5 s"),
        };
        if matches!(status.code(), Code::Aborted | Code::NotFound) {
            // The delivery has moved on without this worker, or was deleted.
            tracing::warn!(delivery_id = request.delivery_id, "the claim was lost");
            return Ok(None);
        }
        if !is_temporary(&status) {
            return Err(call_error("RecordAttempt", &status));
        }
        tracing::warn!(code = ?status.code(), "an attempt is not recorded yet");
        renew_token(mailer, &mut auth, &status).await;
        tokio::time::sleep(backoff).await;
        backoff = (backoff * 2).min(max_backoff);
    }
}

/// Gets a new token if the old one was refused, because a token can expire while an email is being sent.
///
/// A token that still works is kept. So the outcome of an email is recorded even if the identity service is down
/// or hangs.
async fn renew_token(mailer: &Mailer, auth: &mut Auth, refused: &Status) {
    if refused.code() == Code::Unauthenticated
        && let Some(Ok(own)) = deadline::within(CALL_TIMEOUT, mailer.peers.own()).await
    {
        *auth = own;
    }
}
