//! The five calls that an email needs. Calls of one kind that wait together become one batch RPC.
//!
//! A request without a response in its batch goes alone, and so gets its own error. All requests do if the batch
//! RPC fails.

use anyhow::{Context as _, ensure};
use api::{
    identity::v1::{user_service_client::UserServiceClient, *},
    notification::v1::{
        delivery_service_client::DeliveryServiceClient,
        template_service_client::TemplateServiceClient, *,
    },
    organisation::v1::{invitation_service_client::InvitationServiceClient, *},
};
use prost::encoding::message::encoded_len_repeated;
use service::{
    Auth, Peers,
    batch::{Batched, Batches, MAX_REQUESTS, in_order},
};
use tonic::Status;

use crate::Mailer;

/// The calls that wait, by their kind.
#[derive(Default)]
pub(crate) struct Waiting {
    invitations: Batches<Call<GetInvitationMailRequest>>,
    users: Batches<Call<GetUserRequest>>,
    claims: Batches<Call<ClaimDeliveryRequest>>,
    mails: Batches<Call<RenderMailRequest>>,
    attempts: Batches<Call<RecordAttemptRequest>>,
}

/// The clients of the other services.
#[derive(Clone)]
pub(crate) struct Services {
    peers: Peers,
    /// The largest request that they take.
    message_bytes: usize,
}

impl Mailer {
    /// Sends a request with the others of its kind, and returns its response.
    pub(crate) async fn call<R: Request>(
        &self,
        auth: Auth,
        request: R,
    ) -> Result<R::Response, Status> {
        request.send(self, auth).await
    }
}

/// The request of an RPC that also has a batch RPC.
pub(crate) trait Request {
    type Response;

    fn send(
        self,
        mailer: &Mailer,
        auth: Auth,
    ) -> impl Future<Output = Result<Self::Response, Status>> + Send;
}

#[derive(Clone)]
pub(crate) struct Call<R> {
    auth: Auth,
    request: R,
}

/// Implements [`Request`] and [`Batched`]. The generated clients share no trait.
macro_rules! request {
    (
        $waiting:ident: $client:ident($peer:ident).$send:ident($request:ident) -> $response:ident,
        $send_all:ident($batch:ident), $max:expr
    ) => {
        impl Request for $request {
            type Response = $response;

            async fn send(self, mailer: &Mailer, auth: Auth) -> Result<$response, Status> {
                let peers = mailer.peers.clone();
                let services = Services { peers, message_bytes: mailer.message_bytes };
                mailer.waiting.$waiting.run(Call { auth, request: self }, &services).await
            }
        }

        impl Batched for Call<$request> {
            type Context = Services;
            type Answer = Result<$response, Status>;
            const BATCH_SIZE: usize = $max;

            async fn run_one(self, services: &Services) -> Self::Answer {
                let mut client = $client::new(services.peers.$peer(self.auth));
                Ok(client.$send(self.request).await?.into_inner())
            }

            async fn run_batch(
                calls: Vec<Self>,
                services: &Services,
            ) -> anyhow::Result<Vec<Option<Self::Answer>>> {
                // All tokens are the mailer's own.
                let auth = calls.last().context("the batch is empty")?.auth.clone();
                let requests: Vec<_> = calls.into_iter().map(|call| call.request).collect();
                let bytes = encoded_len_repeated(1, &requests);
                ensure!(bytes <= services.message_bytes, "the batch is too large");
                in_order(requests.len(), async {
                    let mut client = $client::new(services.peers.$peer(auth));
                    Ok(client.$send_all($batch { requests }).await?.into_inner().responses)
                })
                .await
            }
        }
    };
}

request! {
    invitations: InvitationServiceClient(organisation)
        .get_invitation_mail(GetInvitationMailRequest) -> GetInvitationMailResponse,
    batch_get_invitation_mails(BatchGetInvitationMailsRequest), MAX_REQUESTS
}
request! {
    users: UserServiceClient(identity).get_user(GetUserRequest) -> GetUserResponse,
    batch_get_users(BatchGetUsersRequest), MAX_REQUESTS
}
request! {
    claims: DeliveryServiceClient(notification).claim_delivery(ClaimDeliveryRequest) -> ClaimDeliveryResponse,
    batch_claim_deliveries(BatchClaimDeliveriesRequest), MAX_REQUESTS
}
request! {
    mails: TemplateServiceClient(notification).render_mail(RenderMailRequest) -> RenderMailResponse,
    batch_render_mails(BatchRenderMailsRequest), 6
}
request! {
    attempts: DeliveryServiceClient(notification).record_attempt(RecordAttemptRequest) -> RecordAttemptResponse,
    batch_record_attempts(BatchRecordAttemptsRequest), MAX_REQUESTS
}

#[cfg(test)]
mod tests {
    use kernel::Uuid;

    use super::*;
    use crate::testing::{TestService, World};

    async fn services(fixture: &TestService, message_bytes: usize) -> (Services, Auth) {
        let peers = fixture.infra.peers(crate::NAME).unwrap();
        let auth = peers.own().await.unwrap();
        (Services { peers, message_bytes }, auth)
    }

    #[tokio::test]
    async fn each_request_gets_its_own_response_and_no_batch_is_too_large() {
        let fixture = TestService::set(World::default()).await;
        let ids_within = async |message_bytes| {
            let (services, auth) = services(&fixture, message_bytes).await;
            let call = |id: &str| Call {
                auth: auth.clone(),
                request: GetUserRequest { id: id.into(), ..Default::default() },
            };
            let answers =
                Call::run_batch(["a", "", "c"].map(call).to_vec(), &services).await.ok()?;
            Some(answers.into_iter().map(|it| Some(it?.ok()?.user?.id)).collect::<Vec<_>>())
        };
        assert_eq!(ids_within(12).await.unwrap(), [Some("a".into()), None, Some("c".into())]);
        assert_eq!(ids_within(11).await, None);
    }

    /// The fake organisation service has no batch RPC.
    #[tokio::test]
    async fn a_service_of_an_earlier_version_gets_single_calls() {
        let fixture = TestService::set(World::default()).await;
        let invitation_id = Uuid::from_u128(9).to_string();
        fixture.world().invitees.insert(invitation_id.clone(), "eve@example.com".to_owned());
        let (services, auth) = services(&fixture, 1_024).await;
        let batches = Batches::default();
        let email_of = async |invitation_id| {
            let request =
                GetInvitationMailRequest { invitation_id, issue: 1, ..Default::default() };
            let mail = batches.run(Call { auth: auth.clone(), request }, &services).await;
            mail.unwrap().invitation.unwrap().email
        };
        let (ada, eve) = tokio::join!(email_of(String::new()), email_of(invitation_id));
        assert_eq!([ada, eve], ["ada@example.com", "eve@example.com"]);
    }
}
