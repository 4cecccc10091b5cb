//! The name and the branding of the platform, which every page shows. They are read once for many pages.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use api::organisation::v1::{
    GetAppearanceRequest, GetAppearanceResponse,
    organisation_service_client::OrganisationServiceClient,
};
use kernel::{Duration, Time};
use service::{Auth, Peers, deadline};

use crate::http::clients::OPTIONAL_CALL_TIMEOUT;

const CACHE_TTL: Duration = Duration::seconds(5);

pub(crate) struct PlatformBranding {
    peers: Peers,
    /// The time of the last call. Pages wait at this lock for a call in progress.
    read_at: tokio::sync::Mutex<Option<Time>>,
    /// The last answer. It stays while the organisation service is unavailable.
    known: Mutex<GetAppearanceResponse>,
}

impl PlatformBranding {
    pub(crate) fn new(peers: Peers) -> Arc<Self> {
        Arc::new(Self { peers, read_at: Default::default(), known: Mutex::default() })
    }

    pub(crate) fn known(&self) -> MutexGuard<'_, GetAppearanceResponse> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Reads the branding, unless that was tried a moment ago.
    pub(crate) async fn refresh(&self, now: Time) {
        let mut read_at = self.read_at.lock().await;
        if read_at.is_some_and(|at| (now - at).abs() < CACHE_TTL) {
            return;
        }
        *read_at = Some(now);
        let mut client = OrganisationServiceClient::new(self.peers.organisation(Auth::Anonymous));
        let call = client.get_appearance(GetAppearanceRequest::default());
        if let Some(Ok(answer)) = deadline::within(OPTIONAL_CALL_TIMEOUT, call).await {
            *self.known() = answer.into_inner();
        }
    }

    /// Lets the next page read the branding again.
    pub(crate) async fn expire(&self) {
        *self.read_at.lock().await = None;
    }
}
