//! An application hears of a grant before it signs the person in.
//!
//! Otherwise an invitee could outrun the webhook, and get a first token from Keycloak without groups and roles.

use std::time::Duration;

use api::organisation::v1::{
    CheckAccessWebhookRequest, application_service_client::ApplicationServiceClient,
};
use kernel::Uuid;
use service::batch::with_half_deadline;
use tokio::time::{sleep, timeout};

use crate::{Identity, clients::openid::client::Client, error::Error};

/// Time that a sign-in waits for the webhook about the user's newest grant, or half of `rpc_timeout` if that is less.
const MAX_WEBHOOK_WAIT: Duration = Duration::from_secs(5);
/// Internal: pause between two checks of that webhook.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Waits briefly for a pending access webhook. The sign-in goes on, whatever happens.
pub(super) async fn wait(identity: &Identity, client: &Client, user: Uuid) {
    if client.application.access_url.is_empty() {
        return;
    }
    let polling = with_half_deadline(poll(identity, client.id, user));
    if !matches!(timeout(MAX_WEBHOOK_WAIT, polling).await, Ok(Ok(Ok(())))) {
        tracing::info!(application = %client.id, "a sign-in may be ahead of its access webhook");
    }
}

async fn poll(identity: &Identity, application: Uuid, user: Uuid) -> Result<(), Error> {
    let auth = identity.own_auth("clients.read")?;
    let mut applications = ApplicationServiceClient::new(identity.peers.organisation(auth));
    let request = CheckAccessWebhookRequest {
        application_id: application.to_string(),
        user_id: user.to_string(),
    };
    loop {
        let answer = applications.check_access_webhook(request.clone()).await;
        if !answer.map_err(|status| Error::Peer(Box::new(status)))?.into_inner().is_pending {
            return Ok(());
        }
        sleep(POLL_INTERVAL).await;
    }
}
