use std::{sync::Arc, time::Duration};

use axum::{
    Router,
    extract::{DefaultBodyLimit, State},
    routing::post,
};
use http::{HeaderMap, StatusCode};
use kernel::Uuid;
use serde::Deserialize;
use tokio::time::timeout;

use crate::{Service, reconcile::Reconciler};

/// Usher waits 30 s for an answer.
const WEBHOOK_TIMEOUT: Duration = Duration::from_secs(25);

pub(crate) fn routes(service: Arc<Service>) -> Router {
    Router::new()
        .route("/access", post(receive))
        .layer(DefaultBodyLimit::max(4096))
        .with_state(service)
}

#[derive(Deserialize)]
struct Webhook {
    data: AccessChange,
}

#[derive(Deserialize)]
struct AccessChange {
    application_id: Uuid,
    /// `None` asks for a comparison of everybody.
    user_id: Option<Uuid>,
}

/// `POST /access` → 204: Keycloak has the change.
///
/// Errors: 401 without a valid signature; 400 for another kind of call; 503 if Keycloak does not have the change yet.
async fn receive(
    State(service): State<Arc<Service>>,
    headers: HeaderMap,
    body: String,
) -> StatusCode {
    let Some(id) = service.secret.verify(&headers, &body, service.clock.now()) else {
        tracing::warn!("a call has a wrong signature, or is older than five minutes");
        return StatusCode::UNAUTHORIZED;
    };
    let webhook = serde_json::from_str::<Webhook>(&body).ok();
    let Some(Webhook { data }) =
        webhook.filter(|it| it.data.application_id == service.usher.application)
    else {
        tracing::warn!("a call is not about the access to the application of keycloak_application");
        return StatusCode::BAD_REQUEST;
    };
    let work = async {
        match data.user_id {
            Some(person) => Reconciler::prepare(&service.realm)
                .await?
                .reconcile(&service.usher, person)
                .await
                .map(drop),
            None => service.full_syncs.wait_for(id).await,
        }
    };
    match timeout(WEBHOOK_TIMEOUT, work).await.unwrap_or_else(|late| Err(late.into())) {
        Ok(()) => StatusCode::NO_CONTENT,
        Err(error) => {
            let user = data.user_id.map(tracing::field::display);
            tracing::warn!(
                user,
                error = format!("{error:#}"),
                "Keycloak does not have a change yet"
            );
            StatusCode::SERVICE_UNAVAILABLE
        }
    }
}
