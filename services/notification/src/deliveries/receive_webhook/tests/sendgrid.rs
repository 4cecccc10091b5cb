use aws_lc_rs::{
    rand::SystemRandom,
    signature::{ECDSA_P256_SHA256_ASN1_SIGNING as P256, EcdsaKeyPair, KeyPair as _},
};

use super::*;

testkit::on_both_databases!(
    #[long_on_postgres]
    sendgrid_reports_in_signed_batches
);

fn new_key() -> EcdsaKeyPair {
    let document = EcdsaKeyPair::generate_pkcs8(&P256, &SystemRandom::new()).unwrap();
    EcdsaKeyPair::from_pkcs8(&P256, document.as_ref()).unwrap()
}

/// Signs a batch in which the event follows one of another sender. SendGrid ends its lines with CRLF.
fn sign(key: &EcdsaKeyPair, event: &Value, delivery: &Delivery) -> Request {
    let foreign = json!({ "email": delivery.recipient, "event": "bounce", "type": "bounce" });
    let email =
        json!({ "email": delivery.recipient, "timestamp": 1_600_112_492, "usher": tag(delivery) });
    sign_body(key, format!("[{foreign},\r\n{}]\r\n", with(event, email)))
}

fn sign_body(key: &EcdsaKeyPair, body: String) -> Request {
    let signature = key.sign(&SystemRandom::new(), format!("1600112502{body}").as_bytes()).unwrap();
    Request {
        body: body.into_bytes(),
        signature: BASE64_STANDARD.encode(signature),
        timestamp: "1600112502".to_owned(),
        ..Default::default()
    }
}

async fn sendgrid_reports_in_signed_batches(test_infra: TestInfra) {
    let key = new_key();
    let fixture =
        start(test_infra, BounceWebhook::SendGrid(key.public_key().as_ref().try_into().unwrap()))
            .await;
    let bounce = |name, reason| json!({ "event": "bounce", "type": name, "reason": reason, "status": "5.0.0" });
    let events = [
        (bounce("bounce", "500 unknown recipient"), BAD_ADDRESS),
        (bounce("bounce", "550 5.7.1 Spam"), POLICY),
        (bounce("bounce", "550 5.1.0 Sender rejected"), POLICY),
        (bounce("blocked", "unable to get mx info"), OTHER),
        (json!({ "event": "dropped", "reason": "Bounced Address" }), BAD_ADDRESS),
        (json!({ "event": "dropped", "reason": "Invalid SMTPAPI header" }), OTHER),
        (json!({ "event": "deferred", "response": "400 try again later" }), NOTHING),
        (json!({ "event": "spamreport" }), COMPLAINT),
    ];
    fixture.check_events(&events, |event, delivery| sign(&key, event, delivery)).await;

    // A delayed bounce has only the `Message-ID`. It passes the same checks against forgery.
    let delayed = |event: &Value, delivery: &Delivery| {
        let email = json!({ "email": delivery.recipient, "smtp-id": delivery.message_id });
        sign_body(&key, format!("[{}]", with(event, email)))
    };
    fixture.check_events(&events[..1], delayed).await;

    let delivery = fixture.sent_email().await;
    let genuine = sign(&key, &events[0].0, &delivery);
    let forged = [
        sign(&new_key(), &events[0].0, &delivery),
        Request { timestamp: "1600112503".to_owned(), ..genuine.clone() },
        Request { body: genuine.body.trim_ascii().to_vec(), ..genuine.clone() },
        Request { signature: String::new(), ..genuine },
    ];
    fixture.check_refused(&delivery, forged).await;
}
