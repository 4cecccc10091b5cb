//! Requests to a directory's provider.

use std::time::Duration;

use api::identity::v1::DirectoryFailure::Unavailable;
use openidconnect::http::{Response, request::Builder};

use crate::{Identity, entity::directory, sso_and_scim::directories::failure::Failure};

/// Timeout of one request to an SSO identity provider.
const PROVIDER_TIMEOUT: Duration = Duration::from_secs(4);

/// Sends a request. `step` names it in a failure.
pub(super) async fn send(
    identity: &Identity,
    row: &directory::Model,
    step: &str,
    request: Builder,
    body: String,
) -> Result<Response<Vec<u8>>, Failure> {
    let unavailable = |why: String| Failure::new(Unavailable, format!("{step}: {why}"));
    let request = request.header("accept", "application/json").body(body.into_bytes());
    let request = request.map_err(|error| unavailable(error.to_string()))?;
    let fetch = identity.directories.http.fetch(request, &row.authorities);
    let response = tokio::time::timeout(PROVIDER_TIMEOUT, fetch)
        .await
        .map_err(|_| unavailable(format!("no answer within {} s", PROVIDER_TIMEOUT.as_secs())))?
        .map_err(|error| unavailable(error.to_string()))?;
    // The body of an outage could be read as a refusal of the client, or as a malformed token.
    let status = response.status();
    if status.is_server_error() || status.as_u16() == 429 {
        return Err(unavailable(format!("the provider answered {status}")));
    }
    Ok(response)
}
