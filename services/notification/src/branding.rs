//! The branding (colour and logo) of organisations, for their emails. The organisation service has them.

use std::time::Duration;

use api::organisation::v1::{
    GetAppearanceRequest, GetLogoRequest, organisation_service_client::OrganisationServiceClient,
};
use kernel::{Colour, Uuid};
use service::{Auth, Peers, deadline};
use tonic::Status;

use crate::rights::PLATFORM;

/// The colour and the logo of an organisation. The default is Usher's own branding.
#[derive(Clone, Default)]
pub(crate) struct Branding {
    pub colour: Option<Colour>,
    /// A PNG file.
    pub logo: Option<Vec<u8>>,
}

/// The branding of the organisations that have just sent emails. Many emails at once then need only one call.
pub(crate) struct BrandingCache(moka::future::Cache<Uuid, Branding>);

const CACHE_TTL: Duration = Duration::from_secs(5);
const CACHE_CAPACITY: u64 = 200;
/// Time to read an organisation's branding for an email. After it, the email gets Usher's own.
const BRANDING_TIMEOUT: Duration = Duration::from_secs(2);

impl BrandingCache {
    pub(crate) fn new() -> Self {
        Self(
            moka::future::Cache::builder()
                .time_to_live(CACHE_TTL)
                .max_capacity(CACHE_CAPACITY)
                .build(),
        )
    }

    /// Returns the branding of an organisation, as it was at most five seconds ago.
    pub(crate) async fn recent(&self, peers: &Peers, organisation: Uuid) -> Branding {
        self.0.get_with(organisation, read(peers, organisation)).await
    }
}

/// Returns the branding of an organisation. Without an answer it is Usher's own: that is better than no email.
pub(crate) async fn read(peers: &Peers, organisation: Uuid) -> Branding {
    if organisation == PLATFORM {
        return Branding::default();
    }
    let answer = deadline::within(BRANDING_TIMEOUT, fetch(peers, organisation)).await;
    answer.and_then(Result::ok).unwrap_or_default()
}

async fn fetch(peers: &Peers, organisation: Uuid) -> Result<Branding, Status> {
    let mut client = OrganisationServiceClient::new(peers.organisation(Auth::Anonymous));
    let request =
        GetAppearanceRequest { organisation_id: organisation.to_string(), ..Default::default() };
    let appearance =
        client.get_appearance(request).await?.into_inner().appearance.unwrap_or_default();
    let logo = match appearance.logo_id {
        id if id.is_empty() => None,
        id => Some(client.get_logo(GetLogoRequest { id }).await?.into_inner().png),
    };
    Ok(Branding { colour: Colour::parse(&appearance.colour).ok(), logo })
}
