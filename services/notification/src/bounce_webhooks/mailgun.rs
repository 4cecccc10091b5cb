//! Mailgun's webhooks: one event, with an HMAC. The HMAC does not cover the event, so its secret tag must match too.

use aws_lc_rs::hmac;
use mail::ReturnTag;
use secrecy::{ExposeSecret as _, SecretString};
use serde::Deserialize;
use serde_json::Value;

use super::{Event, is_same_secret, parse, tag_in, text, words};
use crate::{domain::bounce::Kind, error::Error};

/// The part of a body that is read before it is authenticated.
#[derive(Deserialize)]
struct Envelope {
    signature: Signature,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
struct Signature {
    timestamp: String,
    token: String,
    signature: String,
    /// For an event of a subaccount: the signature with the key of its parent.
    parent_signature: Option<String>,
}

pub(super) fn read(key: &SecretString, body: &[u8]) -> Result<Vec<Event>, Error> {
    let envelope: Envelope =
        serde_json::from_slice(body).map_err(|_| Error::WebhookUnauthenticated)?;
    let Signature { timestamp, token, signature, parent_signature } = envelope.signature;
    let key = hmac::Key::new(hmac::HMAC_SHA256, key.expose_secret().as_bytes());
    let expected = hmac::sign(&key, (timestamp + &token).as_bytes());
    let expected: String = expected.as_ref().iter().map(|byte| format!("{byte:02x}")).collect();
    if !parent_signature.iter().chain([&signature]).any(|it| is_same_secret(it, &expected)) {
        return Err(Error::WebhookUnauthenticated);
    }
    Ok(Vec::from_iter(event(&parse(body)?["event-data"])))
}

fn event(event: &Value) -> Option<Event> {
    let recipient = text(&event["recipient"]);
    let kind = match text(&event["event"]) {
        "failed" if event["severity"] == "permanent" => Kind::failure(
            recipient,
            &words(&event["delivery-status"], &["message", "description", "enhanced-code"]),
            match text(&event["reason"]) {
                "generic" => None,
                reason => Some(matches!(reason, "bounce" | "suppress-bounce")),
            },
        ),
        "complained" => Kind::complaint(recipient),
        _ => return None,
    };
    let by_message_id = ReturnTag::of(text(&event["message"]["headers"]["message-id"]));
    Some(Event { tag: tag_in(&event["user-variables"]).or(by_message_id), kind })
}
