use aws_lc_rs::{
    rand::SystemRandom,
    signature::{RSA_PKCS1_SHA256, RsaKeyPair},
};
use mail::SnsTopic;
use testkit::HttpSink;
use url::Url;

use super::*;

testkit::on_both_databases!(
    #[long_on_postgres]
    ses_reports_through_signed_sns_messages,
    #[long_on_postgres]
    sns_is_trusted_only_for_its_topic_and_on_its_server
);

const ARN: &str = "arn:aws:sns:eu-west-2:123456789012:bounces";
const CERTIFICATE: &str = include_str!("sns.crt");

/// A server in the place of a region of SNS.
struct Region {
    sink: HttpSink,
    server: Url,
}

impl Region {
    async fn start() -> Self {
        let (sink, url) = HttpSink::start(&[]).await;
        Self { sink, server: Url::parse(&url).unwrap().join("/").unwrap() }
    }

    fn webhook(&self) -> BounceWebhook {
        BounceWebhook::Ses(SnsTopic { arn: ARN.to_owned(), server: self.server.clone() })
    }

    fn certificate_url(&self) -> Value {
        json!({ "SigningCertURL": format!("{}SimpleNotificationService-f3ecfb72.pem", self.server) })
    }

    /// Completes a message, and signs its fields in the order of their names.
    fn sign(&self, fields: Value) -> Value {
        let usual = json!({
            "Type": "Notification", "MessageId": "22b80b92", "TopicArn": ARN, "Timestamp": "2026-05-02T00:54:06.655Z",
        });
        let mut message = with(&usual, fields);
        message.sort_all_objects();
        let fields = message.as_object().unwrap().iter();
        let text: String =
            fields.map(|(name, it)| format!("{name}\n{}\n", it.as_str().unwrap())).collect();
        let (_, pem) = x509_parser::pem::parse_x509_pem(include_bytes!("sns.key")).unwrap();
        let key = RsaKeyPair::from_pkcs8(&pem.contents).unwrap();
        let mut signature = [0; 256];
        key.sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), text.as_bytes(), &mut signature).unwrap();
        message["Signature"] = json!(BASE64_STANDARD.encode(signature));
        message["SignatureVersion"] = json!("2");
        with(&message, self.certificate_url())
    }

    fn confirmation(&self, kind: &str) -> Value {
        let url =
            format!("{}?Action=ConfirmSubscription&TopicArn={ARN}&Token=2336412f37", self.server);
        json!({ "Type": kind, "Message": "You have chosen…", "Token": "2336412f37", "SubscribeURL": url })
    }
}

fn notification(event: &Value, delivery: &Delivery) -> Value {
    let mail = json!({ "mail": {
        "source": "usher@platform.example",
        "headers": [{ "name": "Message-ID", "value": delivery.message_id }],
        "commonHeaders": { "messageId": "0100018a-000000" },
    }});
    let message = with(&mail, event.clone()).to_string();
    json!({ "Message": message.replace("TO!", &delivery.recipient).replace("TAG!", &tag(delivery)) })
}

fn bounce(kind: &str, subtype: &str, status: Option<&str>) -> Value {
    let dsn = status.map_or(json!({}), |it| json!({ "action": "failed", "status": it }));
    let recipient = with(&json!({ "emailAddress": "TO!" }), dsn);
    let bounce =
        json!({ "bounceType": kind, "bounceSubType": subtype, "bouncedRecipients": [recipient] });
    json!({ "notificationType": "Bounce", "bounce": bounce })
}

fn complaint(fields: Value) -> Value {
    let recipients = json!({ "complainedRecipients": [{ "emailAddress": "TO!" }] });
    json!({ "eventType": "Complaint", "complaint": with(&recipients, fields) })
}

async fn ses_reports_through_signed_sns_messages(test_infra: TestInfra) {
    let region = Region::start().await;
    region.sink.answer(200, CERTIFICATE);
    region.sink.answer(200, "<ConfirmSubscriptionResponse/>");
    let fixture = start(test_infra, region.webhook()).await;
    for kind in ["SubscriptionConfirmation", "UnsubscribeConfirmation"] {
        assert_eq!(fixture.receive(request(&region.sign(region.confirmation(kind)))).await, "OK");
    }
    // Topics use SHA-1 by default. OpenSSL has signed this message.
    let sentence = include_str!("sns-version-1.json").parse().unwrap();
    assert_eq!(fixture.receive(request(&with(&sentence, region.certificate_url()))).await, "OK");

    let without_headers = json!({ "mail": { "source": "bounces+TAG!@platform.example" } });
    let events = [
        (bounce("Permanent", "General", Some("5.1.1")), BAD_ADDRESS),
        (with(&bounce("Permanent", "Suppressed", None), without_headers), BAD_ADDRESS),
        (bounce("Permanent", "General", Some("5.4.1")), BAD_ADDRESS),
        (bounce("Permanent", "General", Some("5.1.90")), OTHER),
        (bounce("Transient", "MailboxFull", Some("5.2.2")), FULL),
        (bounce("Transient", "General", Some("4.4.7")), OTHER),
        (bounce("Transient", "General", None), NOTHING),
        (complaint(json!({ "complaintFeedbackType": "abuse" })), COMPLAINT),
        (complaint(json!({ "complaintFeedbackType": "not-spam" })), NOTHING),
        (complaint(json!({ "complaintSubType": "OnAccountSuppressionList" })), OTHER),
        (json!({ "notificationType": "Delivery", "delivery": { "recipients": ["TO!"] } }), NOTHING),
    ];
    fixture.check_events(&events, |event, it| request(&region.sign(notification(event, it)))).await;
    let [_certificate, confirmation] = &region.sink.got()[..] else {
        panic!("{:?}", region.sink.got())
    };
    assert!(confirmation.head.starts_with("GET /?Action=ConfirmSubscription&"));
}

async fn sns_is_trusted_only_for_its_topic_and_on_its_server(test_infra: TestInfra) {
    let region = Region::start().await;
    let other = Region::start().await;
    let fixture = start(test_infra, region.webhook()).await;
    let delivery = fixture.sent_email().await;
    let fields = notification(&bounce("Permanent", "General", None), &delivery);
    let genuine = region.sign(fields.clone());
    region.sink.answer(503, "");
    assert_eq!(fixture.receive(request(&genuine)).await, "PEER_UNAVAILABLE");

    region.sink.answer(200, CERTIFICATE);
    let api_call = format!("{}SimpleNotificationService-1.pem?Action=X&x=.pem", region.server);
    let forged = [
        region.sign(with(&fields, json!({ "TopicArn": ARN.replace("1234", "9999") }))),
        with(&region.sign(json!({ "Message": "Hello" })), fields),
        with(&genuine, json!({ "SignatureVersion": "3" })),
        with(&genuine, json!({ "SigningCertURL": api_call })),
        with(&genuine, other.certificate_url()),
        region.sign(other.confirmation("SubscriptionConfirmation")),
    ];
    fixture.check_refused(&delivery, forged.each_ref().map(request)).await;
    assert_eq!([region.sink.got().len(), other.sink.got().len()], [2, 0]);
    assert_eq!(fixture.receive(request(&genuine)).await, "OK");
    assert_eq!(fixture.take_effect(&delivery).await, BAD_ADDRESS);
}
