//! The organisations among which a person chooses at a sign-in.

use api::{identity::v1::OrganisationNeeded, organisation::v1::GetClientRequest};
use kernel::{Uuid, parse_id};

use crate::{
    Identity,
    clients::openid::{
        client::{self, Client},
        parameters::Parameters,
    },
    error::Error,
};

/// Lists the organisations of a person that match a search by name or identifier. Without one, all match.
///
/// A search takes a remote call, because `client` holds only the first organisations.
pub(super) async fn list(
    identity: &Identity,
    client: &Client,
    user: Uuid,
    wanted: &Parameters,
) -> Result<OrganisationNeeded, Error> {
    let search = &wanted.organisation_search;
    let choice = |client: &Client| OrganisationNeeded {
        organisations: client.organisations(),
        has_more: client.has_more_access,
    };
    if search.is_empty() {
        return Ok(choice(client));
    }
    let request = GetClientRequest {
        client_id: wanted.access_api.map_or(client.id, |api| api.id).to_string(),
        user_id: user.to_string(),
        organisation_id: parse_id(search).map(|id| id.to_string()).unwrap_or_default(),
        query: search.to_owned(),
        ..Default::default()
    };
    let mut found = client::find(identity, request).await?.as_ref().map(choice).unwrap_or_default();
    // The APIs of the sign-in may have ruled some out.
    if client.lists_apis() && !client.has_more_access {
        found
            .organisations
            .retain(|it| client.access.iter().any(|own| own.organisation_id == it.id));
    }
    Ok(found)
}
