//! Requests as the providers' documentation describes them. Each provider passes the same checks.

mod mailgun;
mod postmark;
mod sendgrid;
mod ses;

use std::sync::Arc;

use api::notification::v1::{
    AttemptOutcome, Delivery, ReceiveBounceWebhookRequest as Request, ResendDeliveryRequest,
    delivery_service_client::DeliveryServiceClient,
};
use base64::prelude::*;
use mail::{BounceWebhook, ReturnTag};
use serde_json::{Value, json};
use testkit::TestInfra;

use crate::{
    entity::suppression,
    testing::{TestService, reason, record_of},
};

const SECRET: &str = "0123456789abcdef0123456789abcdef";

// The effects of an event: the delivery's state and reason, and the reason of the suppression.
const NOTHING: &str = "Sent  None";
const COMPLAINT: &str = "Sent  Some(Complained)";
const BAD_ADDRESS: &str = "Bounced address Some(Bounced)";
const FULL: &str = "Bounced mailbox_full None";
const POLICY: &str = "Bounced policy None";
const OTHER: &str = "Bounced other None";

async fn start(mut test_infra: TestInfra, webhook: BounceWebhook) -> TestService {
    Arc::make_mut(&mut test_infra.infra.settings).bounce_webhook = Some(webhook);
    TestService::set(test_infra).await
}

fn tag(delivery: &Delivery) -> String {
    ReturnTag::of(&delivery.message_id).unwrap().to_string()
}

fn with(event: &Value, fields: Value) -> Value {
    [event, &fields].into_iter().flat_map(|it| it.as_object().unwrap().clone()).collect()
}

fn request(body: &Value) -> Request {
    Request { body: body.to_string().into_bytes(), ..Default::default() }
}

impl TestService {
    async fn receive(&self, request: Request) -> String {
        reason(DeliveryServiceClient::new(self.anonymous()).receive_bounce_webhook(request).await)
    }

    async fn sent_email(&self) -> Delivery {
        self.attempt(&self.new_mail(), AttemptOutcome::Sent, "").await
    }

    /// Returns the effect of the events so far, and lifts the suppression.
    async fn take_effect(&self, delivery: &Delivery) -> String {
        let found = self.look_at(&delivery.id).await.delivery.unwrap();
        let tx = self.notification.database.begin().await.unwrap();
        let suppressed =
            suppression::find(&tx, &delivery.recipient).await.unwrap().map(|it| it.reason);
        suppression::delete(&tx, &delivery.recipient).await.unwrap();
        tx.commit().await.unwrap();
        format!("{:?} {} {suppressed:?}", found.state(), found.reason)
    }

    /// Checks the effect of each event, also when it is repeated. The first must be a hard bounce.
    async fn check_events(
        &self,
        events: &[(Value, &str)],
        sign: impl Fn(&Value, &Delivery) -> Request,
    ) {
        for (event, effect) in events {
            let delivery = self.sent_email().await;
            assert_eq!(self.receive(sign(event, &delivery)).await, "OK", "{event}");
            assert_eq!(self.take_effect(&delivery).await, *effect, "{event}");
            assert_eq!(self.receive(sign(event, &delivery)).await, "OK");
            assert!(self.take_effect(&delivery).await.ends_with("None"), "repeated: {event}");
        }
        self.check_misplaced(|delivery| sign(&events[0].0, delivery)).await;
    }

    /// Checks bounces of other emails, an early one, and a late one.
    async fn check_misplaced(&self, bounce: impl Fn(&Delivery) -> Request) {
        let delivery = self.sent_email().await;
        for other in [
            Delivery { recipient: "eve@example.com".to_owned(), ..delivery.clone() },
            Delivery {
                message_id: format!("<{}.guess@example.com>", delivery.id),
                ..delivery.clone()
            },
            Delivery {
                message_id: format!("<{}.other@example.com>", self.id()),
                ..delivery.clone()
            },
        ] {
            assert_eq!(self.receive(bounce(&other)).await, "OK");
        }
        assert_eq!(self.take_effect(&delivery).await, NOTHING);

        let claim = self.claim(&self.new_mail()).await;
        let delivery = claim.delivery.clone().unwrap();
        assert_eq!(self.receive(bounce(&delivery)).await, "OK");
        let mut client = self.account("deliveries.write deliveries.resend").deliveries();
        client.record_attempt(record_of(&claim, AttemptOutcome::Sent, "")).await.unwrap();
        assert_eq!(self.take_effect(&delivery).await, BAD_ADDRESS);

        client
            .resend_delivery(ResendDeliveryRequest {
                id: delivery.id.clone(),
                force: false,
                ..Default::default()
            })
            .await
            .unwrap();
        assert_eq!(self.receive(bounce(&delivery)).await, "OK");
        assert_eq!(self.take_effect(&delivery).await, "Queued resent None");
    }

    async fn check_refused(
        &self,
        delivery: &Delivery,
        requests: impl IntoIterator<Item = Request>,
    ) {
        for (index, request) in requests.into_iter().chain([Request::default()]).enumerate() {
            assert_eq!(self.receive(request).await, "WEBHOOK_UNAUTHENTICATED", "request {index}");
        }
        assert_eq!(self.take_effect(delivery).await, NOTHING);
    }
}
