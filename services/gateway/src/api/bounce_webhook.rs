//! The webhook of the email provider. The provider defines its body, so it is not in the OpenAPI document.

use api::notification::v1::ReceiveBounceWebhookRequest;
use axum::{
    Router,
    body::Bytes,
    extract::{DefaultBodyLimit, State, rejection::BytesRejection},
    http::{HeaderMap, StatusCode, header::WWW_AUTHENTICATE},
    response::{IntoResponse as _, Response},
};
use gateway_web::http::{clients::Gateway, problem::Problem, routing::post};
use mail::BounceWebhook;
use service::Auth;

/// Size of a request to the bounce webhook. SendGrid's batches have up to 768 KB.
const MAX_BOUNCE_WEBHOOK_BYTES: usize = 1_000 * 1_024;

pub(super) fn routes() -> Router<Gateway> {
    let limit = DefaultBodyLimit::max(MAX_BOUNCE_WEBHOOK_BYTES);
    Router::new().route(BounceWebhook::PATH, post(receive).layer(limit))
}

/// `POST /webhooks/bounces`: answers 200 after all events are stored.
///
/// Errors: 401 unless the request is from the provider; 503 while the notification service is unavailable.
async fn receive(
    State(gateway): State<Gateway>,
    headers: HeaderMap,
    body: Result<Bytes, BytesRejection>,
) -> Result<Response, Problem> {
    let header =
        |name| headers.get(name).and_then(|it| it.to_str().ok()).unwrap_or_default().to_owned();
    let request = ReceiveBounceWebhookRequest {
        body: body?.into(),
        authorization: header("authorization"),
        signature: header("x-twilio-email-event-webhook-signature"),
        timestamp: header("x-twilio-email-event-webhook-timestamp"),
    };
    match gateway
        .deliveries(Auth::Anonymous)
        .receive_bounce_webhook(request)
        .await
        .map_err(Problem::from)
    {
        Ok(_) => Ok(StatusCode::OK.into_response()),
        // Some clients send the credentials of a URL only after this challenge.
        Err(problem) if problem.status == StatusCode::UNAUTHORIZED => {
            Ok(([(WWW_AUTHENTICATE, r#"Basic realm="bounces""#)], problem).into_response())
        }
        Err(problem) => Err(problem),
    }
}
