//! The fixture for tests: the service as production starts it, with test doubles of the services that it calls.

mod peers;
mod restart;
mod suppressions;

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex},
};

use api::notification::v1::{
    AttemptOutcome, ClaimDeliveryRequest, ClaimDeliveryResponse, Delivery, DeliveryChanged,
    GetDeliveryRequest, GetDeliveryResponse, MailActionTaken, RecordAttemptRequest,
    dead_letter_service_client::DeadLetterServiceClient,
    delivery_service_client::DeliveryServiceClient, sender_service_client::SenderServiceClient,
    suppression_service_client::SuppressionServiceClient,
    template_service_client::TemplateServiceClient,
};
use api::operations::v1::purge_service_client::PurgeServiceClient;
use bus::{Handler, Queue};
use kernel::{Duration, Uuid};
use languages::Languages;
use prost::Message as _;
use service::Message;
use testkit::{Connection, Served, TestInfra, eventually};
use tokio_util::sync::CancellationToken;
use tonic::{Status, transport::Channel};
use tonic_types::StatusExt as _;

use crate::testing::peers::Peers;

/// Serves the module without its timers, which would race with a test that moves the clock. Tests call their work.
async fn serve(test_infra: &TestInfra, languages: &'static Languages) -> Served {
    let mut module = crate::build(&test_infra.infra, languages).await.unwrap();
    module.timers.clear();
    test_infra.serve(module).await
}

/// The running service.
pub(crate) struct TestService {
    pub test_infra: TestInfra,
    served: Served,
    /// The state that the use cases work with. Tests read its tables, and run use cases in parallel.
    pub notification: Arc<crate::Notification>,
    /// The organisation where everybody may read deliveries, and read and change templates. See
    /// [`TestService::asked`] and [`TestService::allow`].
    pub organisation: Uuid,
    peers: Peers,
    published: Arc<Mutex<Vec<Message>>>,
    _served_peers: [Served; 2],
}

impl TestService {
    pub(crate) async fn set(mut test_infra: TestInfra) -> Self {
        let organisation = test_infra.infra.clock.new_id();
        let peers = Peers::new(test_infra.service_token("permissions.check"));
        peers.place(&[organisation]);
        for permission in ["deliveries.read", "templates.read", "templates.update"] {
            peers.allow(permission, organisation);
        }
        let served_peers = [
            test_infra.serve(peers.identity()).await,
            test_infra.serve(peers.organisation()).await,
        ];
        let settings = Arc::make_mut(&mut test_infra.infra.settings);
        settings.identity_url = served_peers[0].url.clone();
        settings.organisation_url = served_peers[1].url.clone();

        test_infra.migrate("notification", crate::migrate).await;
        let published = listen(&test_infra);
        let database = test_infra.infra.database("notification").await.unwrap();
        let notification =
            crate::Notification::new(&test_infra.infra, database, Languages::built_in())
                .await
                .unwrap();
        let served = serve(&test_infra, Languages::built_in()).await;
        Self {
            test_infra,
            served,
            notification: Arc::new(notification),
            organisation,
            peers,
            published,
            _served_peers: served_peers,
        }
    }

    /// Gives everybody a permission at an organisation.
    pub(crate) fn allow(&self, permission: &str, organisation: Uuid) {
        self.peers.allow(permission, organisation);
    }

    /// Adds organisations to the tree as one path, the root first.
    pub(crate) fn place(&self, path: &[Uuid]) {
        self.peers.place(path);
    }

    /// Ends an invitation, so that its emails are no longer needed.
    pub(crate) fn settle(&self, invitation: &str) {
        self.peers.settle(invitation);
    }

    /// Returns the number of calls for the emails of invitations.
    pub(crate) fn mail_calls(&self) -> usize {
        self.peers.mail_calls()
    }

    /// Names the platform, and gives every organisation a time zone.
    pub(crate) fn brand(&self, platform_name: &str, time_zone: &str) {
        self.peers.brand(platform_name, time_zone);
    }

    /// Returns a new identifier.
    pub(crate) fn id(&self) -> Uuid {
        self.test_infra.infra.clock.new_id()
    }

    /// Returns the published changes of a delivery, each once and in order: the state in the routing key, and
    /// the reason.
    pub(crate) async fn delivery_changes(&self, delivery: &str) -> Vec<(String, String)> {
        self.wait_for_outbox().await;
        let published = self.published.lock().unwrap();
        let changes = published.iter().filter(|message| message.subject.to_string() == delivery);
        let changes = changes.map(|message| {
            let change = DeliveryChanged::decode(&*message.payload).unwrap();
            let state = message.routing_key.split('.').nth(2).unwrap().to_owned();
            (change.version, (state, change.reason))
        });
        changes.collect::<BTreeMap<_, _>>().into_values().collect()
    }

    /// Returns the events with a routing key, each once and in order.
    pub(crate) async fn events<E: prost::Message + Default>(&self, key: &str) -> Vec<E> {
        self.wait_for_outbox().await;
        let published = self.published.lock().unwrap();
        let events = published.iter().filter(|message| message.routing_key == key);
        let events: BTreeMap<_, _> =
            events.map(|message| (message.id, E::decode(&*message.payload).unwrap())).collect();
        events.into_values().collect()
    }

    /// Returns the actions for the audit log, each with its number of emails or its suppression's reason.
    pub(crate) async fn audited(&self) -> Vec<String> {
        let events = self.events::<MailActionTaken>(api::events::MAIL_ACTION_TAKEN).await;
        let describe = |it: &MailActionTaken| match it.suppression_id.is_empty() {
            true => format!("{} {}", it.action, it.count),
            false => format!("{} {}", it.action, it.suppression_reason),
        };
        events.iter().map(describe).collect()
    }

    async fn wait_for_outbox(&self) {
        eventually("the outbox is empty", async || {
            let backlog = db::outbox::backlog(&self.notification.database).await.unwrap();
            (backlog.waiting == 0).then_some(())
        })
        .await;
    }

    /// Returns the last published change of any delivery.
    pub(crate) fn last_change(&self) -> DeliveryChanged {
        let published = self.published.lock().unwrap();
        DeliveryChanged::decode(&*published.last().unwrap().payload).unwrap()
    }

    /// Makes one attempt: claims a delivery and records the outcome.
    pub(crate) async fn attempt(
        &self,
        mail: &ClaimDeliveryRequest,
        outcome: AttemptOutcome,
        reason: &str,
    ) -> Delivery {
        let claim = self.claim(mail).await;
        let request = record_of(&claim, outcome, reason);
        let mut mailer = self.account("deliveries.write").deliveries();
        let answer = mailer.record_attempt(request).await.unwrap();
        answer.into_inner().delivery.unwrap()
    }

    /// Claims a delivery as a worker.
    pub(crate) async fn claim(&self, mail: &ClaimDeliveryRequest) -> ClaimDeliveryResponse {
        let mut mailer = self.account("deliveries.write").deliveries();
        mailer.claim_delivery(mail.clone()).await.unwrap().into_inner()
    }

    /// Returns a delivery and its attempts, as an operator reads them.
    pub(crate) async fn look_at(&self, id: &str) -> GetDeliveryResponse {
        let request = GetDeliveryRequest { id: id.to_owned() };
        let answer = self.account("deliveries.read").deliveries().get_delivery(request).await;
        answer.unwrap().into_inner()
    }

    /// Lets time pass.
    pub(crate) fn pass(&self, time: Duration) {
        self.test_infra.clock.advance(time);
    }

    /// Returns a service account with scopes.
    pub(crate) fn account(&self, scopes: &str) -> Caller {
        self.caller(self.test_infra.service_token(scopes))
    }

    /// Returns a signed-in person.
    pub(crate) fn person(&self) -> Caller {
        self.caller(self.test_infra.person_token(self.test_infra.infra.clock.new_id()))
    }

    /// Returns a connection without a token.
    pub(crate) fn anonymous(&self) -> Channel {
        self.served.channel.clone()
    }

    fn caller(&self, token: String) -> Caller {
        Caller { connection: self.served.connection(&token), token }
    }

    /// Returns the authorisation of every permission check that the organisation service received.
    pub(crate) fn asked(&self) -> Vec<String> {
        self.peers.asked()
    }

    /// Returns an organisation that no person may see.
    pub(crate) fn organisation_of_others(&self) -> String {
        self.test_infra.infra.clock.new_id().to_string()
    }

    /// Returns a claim for a new delivery at the organisation of the fixture.
    pub(crate) fn new_mail(&self) -> ClaimDeliveryRequest {
        let clock = &self.test_infra.infra.clock;
        ClaimDeliveryRequest {
            event_id: clock.new_id().to_string(),
            organisation_id: self.organisation.to_string(),
            invitation_id: clock.new_id().to_string(),
            recipient: "ada@example.com".to_owned(),
            template: "invitation-new-user".to_owned(),
            locale: "en".to_owned(),
            issue: 1,
            event_time: Some(api::timestamp(clock.now())),
            cause_routing_key: "organisation.invitation.created.v1".to_owned(),
            cause_payload: b"what asked for it".to_vec(),
            ..Default::default()
        }
    }
}

/// Returns a worker's record of a claimed attempt.
pub(crate) fn record_of(
    claim: &ClaimDeliveryResponse,
    outcome: AttemptOutcome,
    reason: &str,
) -> RecordAttemptRequest {
    RecordAttemptRequest {
        delivery_id: claim.delivery.as_ref().unwrap().id.clone(),
        claim_id: claim.claim_id.clone(),
        outcome: outcome.into(),
        reason: reason.to_owned(),
        ..Default::default()
    }
}

/// Collects the events about deliveries, templates and senders.
fn listen(test_infra: &TestInfra) -> Arc<Mutex<Vec<Message>>> {
    const KEYS: &[&str] = &[
        "notification.template.updated.v1",
        "notification.template.deleted.v1",
        "notification.sender.updated.v1",
        "notification.sender.deleted.v1",
        "notification.mail_action.taken.v1",
        "notification.delivery.queued.v1",
        "notification.delivery.held.v1",
        "notification.delivery.sent.v1",
        "notification.delivery.failed.v1",
        "notification.delivery.bounced.v1",
        "notification.delivery.suppressed.v1",
    ];
    let published = Arc::<Mutex<Vec<Message>>>::default();
    let keeping = published.clone();
    let handler: Handler = Arc::new(move |message| {
        keeping.lock().unwrap().push(message);
        Box::pin(async { Ok(()) })
    });
    let queue = Queue { name: "listener", bindings: KEYS, concurrency: 8 };
    tokio::spawn(test_infra.infra.bus.consume(queue, handler, CancellationToken::new()));
    published
}

/// Returns a report about an email that bounced, as mail servers write it.
pub(crate) fn dsn(message_id: &str, recipient: &str, action: &str, status: &str) -> String {
    format!(
        "From: Mail Delivery System <mailer-daemon@mx.example.com>\r\n\
         To: usher@platform.example\r\n\
         Subject: Undelivered mail\r\n\
         Message-ID: <bounce@mx.example.com>\r\n\
         MIME-Version: 1.0\r\n\
         Content-Type: multipart/report; report-type=delivery-status;\r\n\
         \tboundary=\"=_b\"\r\n\
         \r\n\
         This is a MIME-encapsulated message.\r\n\
         \r\n\
         --=_b\r\n\
         Content-Type: text/plain\r\n\
         \r\n\
         I'm sorry to have to inform you.\r\n\
         \r\n\
         --=_b\r\n\
         Content-Type: message/delivery-status\r\n\
         \r\n\
         Reporting-MTA: dns; mx.example.com\r\n\
         \r\n\
         Final-Recipient: rfc822; {recipient}\r\n\
         Action: {action}\r\n\
         Status: {status}\r\n\
         Diagnostic-Code: smtp; 550 {status} what the server said\r\n\
         \r\n\
         --=_b\r\n\
         Content-Type: message/rfc822\r\n\
         \r\n\
         Message-ID: {message_id}\r\n\
         Subject: An invitation\r\n\
         \r\n\
         Hello.\r\n\
         \r\n\
         --=_b--\r\n"
    )
}

/// Returns a recipient's complaint about an email, as their provider passes it on.
pub(crate) fn complaint(message_id: &str, recipient: &str) -> String {
    format!(
        "From: abuse@mx.example.com\r\n\
         MIME-Version: 1.0\r\n\
         Content-Type: multipart/report; report-type=feedback-report; boundary=b\r\n\
         \r\n\
         --b\r\n\
         Content-Type: message/feedback-report\r\n\
         \r\n\
         Feedback-Type: abuse\r\n\
         Version: 1\r\n\
         Original-Rcpt-To: <{recipient}>\r\n\
         \r\n\
         --b\r\n\
         Content-Type: message/rfc822\r\n\
         \r\n\
         Message-ID: {message_id}\r\n\
         \r\n\
         Hello.\r\n\
         --b--\r\n"
    )
}

/// A caller with a token.
pub(crate) struct Caller {
    connection: Connection,
    pub token: String,
}

impl Caller {
    pub(crate) fn deliveries(&self) -> DeliveryServiceClient<Connection> {
        DeliveryServiceClient::new(self.connection.clone())
    }

    pub(crate) fn suppressions(&self) -> SuppressionServiceClient<Connection> {
        SuppressionServiceClient::new(self.connection.clone())
    }

    pub(crate) fn dead_letters(&self) -> DeadLetterServiceClient<Connection> {
        DeadLetterServiceClient::new(self.connection.clone())
    }

    pub(crate) fn purge(&self) -> PurgeServiceClient<Connection> {
        PurgeServiceClient::new(self.connection.clone())
    }

    pub(crate) fn senders(&self) -> SenderServiceClient<Connection> {
        SenderServiceClient::new(self.connection.clone())
    }

    pub(crate) fn templates(&self) -> TemplateServiceClient<Connection> {
        TemplateServiceClient::new(self.connection.clone())
    }
}

/// Returns the documented reason of an error, or its code if it has none. Without an error it returns `OK`.
pub(crate) fn reason<T>(answer: Result<T, Status>) -> String {
    let Err(status) = answer else { return "OK".to_owned() };
    let info = status.get_details_error_info();
    info.map_or_else(|| format!("{:?}", status.code()), |info| info.reason)
}

/// Returns the fields that an error names.
pub(crate) fn violations<T>(answer: Result<T, Status>) -> Vec<String> {
    let Err(status) = answer else { return Vec::new() };
    let request = status.get_details_bad_request().unwrap();
    request.field_violations.into_iter().map(|violation| violation.field).collect()
}
