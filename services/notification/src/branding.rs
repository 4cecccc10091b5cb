//! The branding of organisations and the name of the platform, for emails. The organisation service has them.

use std::time::Duration;

use api::organisation::v1::{
    GetAppearanceRequest, GetLogoRequest, organisation_service_client::OrganisationServiceClient,
};
use kernel::{Colour, TimeZone, Uuid};
use service::{Auth, Peers, deadline};
use tonic::Status;

use crate::entity::sender::SenderSettings;

/// The name of the platform if the organisation service does not tell it.
const DEFAULT_PLATFORM_NAME: &str = "Usher";

/// The branding of an organisation. The default is Usher's own.
#[derive(Clone, Default)]
pub(crate) struct Branding {
    pub colour: Option<Colour>,
    /// A PNG file.
    pub logo: Option<Vec<u8>>,
    pub time_zone: TimeZone,
    platform_name: Option<String>,
}

impl Branding {
    pub(crate) fn platform_name(&self) -> &str {
        self.platform_name.as_deref().unwrap_or(DEFAULT_PLATFORM_NAME)
    }

    /// Returns the sender of emails if nobody has set one.
    pub(crate) fn default_sender(&self) -> SenderSettings {
        SenderSettings { display_name: self.platform_name().to_owned(), ..Default::default() }
    }
}

/// The branding of the organisations that have just sent emails. Many emails at once then need only one call.
pub(crate) struct BrandingCache(moka::future::Cache<Uuid, Branding>);

const CACHE_TTL: Duration = Duration::from_secs(5);
const CACHE_CAPACITY: u64 = 200;
/// Internal: time to read an organisation's branding for an email. After it, the email gets Usher's own.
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
    let answer = deadline::within(BRANDING_TIMEOUT, fetch(peers, organisation)).await;
    answer.and_then(Result::ok).unwrap_or_default()
}

async fn fetch(peers: &Peers, organisation: Uuid) -> Result<Branding, Status> {
    let mut client = OrganisationServiceClient::new(peers.organisation(Auth::Anonymous));
    let request =
        GetAppearanceRequest { organisation_id: organisation.to_string(), ..Default::default() };
    let answer = client.get_appearance(request).await?.into_inner();
    let appearance = answer.appearance.unwrap_or_default();
    let logo = match appearance.logo_id {
        id if id.is_empty() => None,
        id => Some(client.get_logo(GetLogoRequest { id }).await?.into_inner().png),
    };
    Ok(Branding {
        colour: Colour::parse(&appearance.colour).ok(),
        logo,
        time_zone: TimeZone::parse(&appearance.time_zone).unwrap_or_default(),
        platform_name: Some(answer.platform_name).filter(|name| !name.is_empty()),
    })
}
