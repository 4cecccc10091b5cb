//! Concurrent lookups of applications share one call to the organisation service.

use anyhow::{Context as _, anyhow};
use api::organisation::v1::{
    BatchGetClientsRequest, GetClientRequest, GetClientResponse,
    application_service_client::ApplicationServiceClient,
};
use service::{
    Auth, Peers,
    batch::{Batched, with_half_deadline},
};
use tonic::Status;

use super::batch::CONCURRENT_BATCHES;

/// A lookup of an application, and of one person's access to it.
#[derive(Clone)]
pub(super) struct ClientQuery {
    pub auth: Auth,
    pub request: GetClientRequest,
}

impl Batched for ClientQuery {
    type Context = Peers;
    type Answer = Result<GetClientResponse, Status>;
    const CONCURRENCY: usize = CONCURRENT_BATCHES;

    async fn run_one(self, peers: &Peers) -> Self::Answer {
        let mut applications = ApplicationServiceClient::new(peers.organisation(self.auth));
        Ok(applications.get_client(self.request).await?.into_inner())
    }

    async fn run_batch(
        queries: Vec<Self>,
        peers: &Peers,
    ) -> anyhow::Result<Vec<Option<Self::Answer>>> {
        // All tokens are this service's own.
        let auth = queries.last().context("the batch is empty")?.auth.clone();
        let mut requests = Vec::new();
        let mut indices = Vec::new();
        for Self { request, .. } in queries {
            let known = requests.iter().position(|it| *it == request);
            indices.push(known.unwrap_or(requests.len()) as u32);
            requests.extend(known.is_none().then_some(request));
        }
        let mut applications = ApplicationServiceClient::new(peers.organisation(auth));
        let call = applications.batch_get_clients(BatchGetClientsRequest { requests });
        let answer = with_half_deadline(call).await?;
        // Another service's message could hold personal data.
        let responses = answer.map_err(|it| anyhow!("{:?}", it.code()))?.into_inner().responses;
        Ok(indices.iter().map(|index| responses.get(index).cloned().map(Ok)).collect())
    }
}
