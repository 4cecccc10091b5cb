//! The platform's name and an application's URL, from the organisation service.

use std::time::Duration;

use api::organisation::v1::{
    GetAppearanceRequest, GetAppearanceResponse,
    organisation_service_client::OrganisationServiceClient,
};
use service::{Auth, deadline};

use crate::Identity;

/// Internal: time to read the name of the platform, or the URL of an application, for a code or an authenticator app.
const APPEARANCE_TIMEOUT: Duration = Duration::from_secs(1);

/// Returns the name of the platform, and the URL of an application if one is named. Both are empty if the
/// organisation service is unavailable.
pub(crate) async fn appearance(identity: &Identity, application: &str) -> GetAppearanceResponse {
    let mut client = OrganisationServiceClient::new(identity.peers.organisation(Auth::Anonymous));
    let request =
        GetAppearanceRequest { application_id: application.to_owned(), ..Default::default() };
    let answer = deadline::within(APPEARANCE_TIMEOUT, client.get_appearance(request)).await;
    answer.and_then(Result::ok).map(tonic::Response::into_inner).unwrap_or_default()
}
