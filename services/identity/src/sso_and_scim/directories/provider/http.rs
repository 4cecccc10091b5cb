//! Requests to an identity provider.

use std::time::Duration;

use kernel::Uuid;
use openidconnect::{HttpRequest, HttpResponse, http::request::Builder};
use service::{HttpClient, HttpError};

use super::Client;
use crate::Identity;

/// Timeout of one request to an SSO identity provider.
const PROVIDER_TIMEOUT: Duration = Duration::from_secs(4);

/// Our HTTP client, with the certificate authorities of a provider.
pub(crate) struct Http<'a> {
    client: &'a HttpClient,
    authorities: &'a str,
}

impl<'a> Http<'a> {
    pub(super) fn of(identity: &'a Identity, client: Client<'a>) -> Self {
        Self::trusting(identity, client.root, client.authorities)
    }

    pub(crate) fn trusting(
        identity: &'a Identity,
        root: Option<Uuid>,
        authorities: &'a str,
    ) -> Self {
        Self { client: identity.directories.http_of(root), authorities }
    }

    /// Completes a request for JSON, and sends it.
    pub(super) async fn ask(
        &self,
        request: Builder,
        body: String,
    ) -> Result<HttpResponse, HttpError> {
        let request = request.header("accept", "application/json").body(body.into_bytes());
        self.send(request.map_err(|error| HttpError::Unreachable(error.to_string()))?).await
    }

    pub(crate) async fn send(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let fetch = self.client.fetch(request, self.authorities);
        let response = tokio::time::timeout(PROVIDER_TIMEOUT, fetch).await.map_err(|_| {
            HttpError::Unreachable(format!("no answer within {} s", PROVIDER_TIMEOUT.as_secs()))
        })??;
        // The body of an outage could be read as a refusal of the client, or as a malformed token.
        let status = response.status();
        if status.is_server_error() || status.as_u16() == 429 {
            return Err(HttpError::Unreachable(format!("the provider answered {status}")));
        }
        Ok(response)
    }
}
