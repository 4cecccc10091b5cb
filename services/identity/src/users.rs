//! Users: each is one account for one person.

pub(crate) mod activation;
pub(crate) mod change_password;
pub(crate) mod create_invited;
pub(crate) mod disposal;
pub(crate) mod dispose_unused;
pub(crate) mod enrol;
pub(crate) mod erase;
pub(crate) mod get;
pub(crate) mod get_current;
pub(crate) mod get_mail;
pub(crate) mod list;
pub(crate) mod rename_invited;
pub(crate) mod resume;
pub(crate) mod suspend;
pub(crate) mod update;

use std::time::Duration;

use api::organisation::v1::{
    GetAppearanceRequest, GetAppearanceResponse, GetOrganisationPathRequest,
    organisation_service_client::OrganisationServiceClient,
};
use kernel::Uuid;
use service::{Auth, deadline};

use crate::{Identity, error::Error};

/// The scope of a client that locks leavers out.
const SUSPEND: &str = "users.suspend";

/// Returns the identifiers of the organisations from the root down to this one. Their templates count.
pub(crate) async fn organisation_path(identity: &Identity, id: Uuid) -> Result<Vec<String>, Error> {
    let auth = identity.own_auth("permissions.check")?;
    let mut client = OrganisationServiceClient::new(identity.peers.organisation(auth));
    let request = GetOrganisationPathRequest { id: id.to_string() };
    let answer = client.get_organisation_path(request).await;
    Ok(answer.map_err(|status| Error::Peer(Box::new(status)))?.into_inner().ids)
}

/// Time to read the name of the platform, or the URL of an application, for a code or an authenticator app.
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

#[cfg(test)]
mod tests;
