//! SendGrid's Signed Event Webhook: a batch of events, with ECDSA over a timestamp and the body.

use api::notification::v1::ReceiveBounceWebhookRequest;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_ASN1, UnparsedPublicKey};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use mail::ReturnTag;
use serde_json::Value;

use super::{Event, items, parse, tag_in, text, words};
use crate::{domain::bounce::Kind, error::Error};

pub(super) fn read(key: &[u8], request: &ReceiveBounceWebhookRequest) -> Result<Vec<Event>, Error> {
    let signature = BASE64_STANDARD.decode(&request.signature).unwrap_or_default();
    UnparsedPublicKey::new(&ECDSA_P256_SHA256_ASN1, key)
        .verify(&[request.timestamp.as_bytes(), &request.body].concat(), &signature)
        .map_err(|_| Error::WebhookUnauthenticated)?;
    Ok(items(&parse(&request.body)?).filter_map(event).collect())
}

fn event(event: &Value) -> Option<Event> {
    let recipient = text(&event["email"]);
    let failure = |is_hard| Kind::failure(recipient, &words(event, &["reason", "status"]), is_hard);
    let kind = match text(&event["event"]) {
        "bounce" => failure(event["type"].as_str().map(|it| it == "bounce")),
        "dropped" => failure(Some(matches!(text(&event["reason"]), "Bounced Address" | "Invalid"))),
        "spamreport" => Kind::complaint(recipient),
        _ => return None,
    };
    // A delayed bounce lacks the custom values. Its `smtp-id` is the `Message-ID`, whose secret must match, too.
    let by_message_id = ReturnTag::of(text(&event["smtp-id"]));
    Some(Event { tag: tag_in(event).or(by_message_id), kind })
}
