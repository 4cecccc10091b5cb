//! Webhook signatures according to Standard Webhooks.

mod body;

use anyhow::Context as _;
use aws_lc_rs::hmac;
use base64::{Engine as _, engine::general_purpose::STANDARD};
use http::{HeaderMap, StatusCode};

pub use self::body::{AccessChange, InvitationOutcome, Webhook, WebhookEvent};
use crate::Time;

/// Seconds between a webhook's timestamp and the clock of the Keycloak service or the Rust client.
const MAX_CLOCK_SKEW_SECONDS: u64 = 300;

/// The webhook (callback) secret of an application.
#[derive(Clone)]
pub struct WebhookSecret(hmac::Key);

impl WebhookSecret {
    /// Parses a secret as Usher shows it: `whsec_` and Base64.
    pub fn parse(text: &str) -> anyhow::Result<Self> {
        let key = text.strip_prefix("whsec_").and_then(|key| STANDARD.decode(key).ok());
        let key = key.context("expected the callback secret, which begins with whsec_")?;
        Ok(Self(hmac::Key::new(hmac::HMAC_SHA256, &key)))
    }

    /// Verifies a webhook as [`Self::verify`] does, and parses it.
    ///
    /// # Errors
    ///
    /// The status to answer with: 401 for a wrong signature or time, and 400 for a malformed body.
    pub fn read(&self, headers: &HeaderMap, body: &[u8]) -> Result<Webhook, StatusCode> {
        let id = self.verify(headers, body).ok_or(StatusCode::UNAUTHORIZED)?;
        Webhook::parse(id, body).map_err(|_| StatusCode::BAD_REQUEST)
    }

    /// Returns the identifier of a webhook, if it is recent and has a valid signature.
    ///
    /// `body` must be the bytes that have arrived. A retry has the same identifier.
    #[must_use]
    pub fn verify<'a>(&self, headers: &'a HeaderMap, body: &[u8]) -> Option<&'a str> {
        self.verify_at(headers, body, crate::now())
    }

    /// Verifies a webhook as [`Self::verify`] does, by another clock.
    #[must_use]
    pub fn verify_at<'a>(&self, headers: &'a HeaderMap, body: &[u8], now: Time) -> Option<&'a str> {
        let header = |name| headers.get(name)?.to_str().ok();
        let id = header("webhook-id")?;
        let sent_at: i64 = header("webhook-timestamp")?.parse().ok()?;
        let signed = [format!("{id}.{sent_at}.").as_bytes(), body].concat();
        let is_valid = header("webhook-signature")?
            .split(' ')
            .filter_map(|signature| STANDARD.decode(signature.strip_prefix("v1,")?).ok())
            .any(|tag| hmac::verify(&self.0, &signed, &tag).is_ok());
        (is_valid && now.timestamp().abs_diff(sent_at) <= MAX_CLOCK_SKEW_SECONDS).then_some(id)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    const SENT_AT: i64 = 1_800_000_000;

    fn secret() -> WebhookSecret {
        WebhookSecret::parse(&format!("whsec_{}", STANDARD.encode("key"))).unwrap()
    }

    fn sign(key: &[u8], body: &str, sent_at: i64) -> HeaderMap {
        let tag = hmac::sign(
            &hmac::Key::new(hmac::HMAC_SHA256, key),
            format!("call.{sent_at}.{body}").as_bytes(),
        );
        let mut headers = HeaderMap::new();
        headers.insert("webhook-id", "call".parse().unwrap());
        headers.insert("webhook-timestamp", sent_at.into());
        headers.insert(
            "webhook-signature",
            format!("v1,AAAA v1,{}", STANDARD.encode(tag)).parse().unwrap(),
        );
        headers
    }

    fn verifies(key: &[u8], body: &str, seconds_later: i64) -> bool {
        let headers = sign(key, "body", SENT_AT);
        let now = Time::from_timestamp(SENT_AT + seconds_later, 0).unwrap();
        secret().verify_at(&headers, body.as_bytes(), now) == Some("call")
    }

    fn read(key: &[u8], kind: &str, data: &Value) -> Result<WebhookEvent, StatusCode> {
        let body = json!({"type": kind, "timestamp": "2027-03-01T09:30:00.250Z", "data": data})
            .to_string();
        let headers = sign(key, &body, crate::now().timestamp());
        Ok(secret().read(&headers, body.as_bytes())?.event)
    }

    #[test]
    fn a_signed_webhook_is_read_by_its_type() {
        let data = json!({"application_id": "billing", "user_id": "ada", "newer": 1});
        let Ok(WebhookEvent::AccessChanged(change)) = read(b"key", "access.changed", &data) else {
            panic!("no access webhook");
        };
        assert_eq!((change.user_id.as_deref(), change.removed), (Some("ada"), false));
        for (kind, expected) in [
            ("changes.available", Ok(WebhookEvent::ChangesAvailable)),
            ("webhook.test", Ok(WebhookEvent::Test)),
            ("invitation.newer", Ok(WebhookEvent::Unknown("invitation.newer".to_owned()))),
            ("invitation.expired", Err(StatusCode::BAD_REQUEST)),
        ] {
            assert_eq!(read(b"key", kind, &data), expected);
            assert_eq!(read(b"other", kind, &data), Err(StatusCode::UNAUTHORIZED));
        }
        for status in ["accepted", "declined", "revoked", "expired"] {
            let data =
                json!({"id": "1", "organisation_id": "a", "source_id": "", "status": status});
            let event = read(b"key", &format!("invitation.{status}"), &data);
            assert!(
                matches!(event, Ok(WebhookEvent::InvitationSettled(it)) if it.status == status)
            );
        }
    }

    #[test]
    fn only_a_recent_webhook_with_the_right_signature_counts() {
        assert!(verifies(b"key", "body", 300));
        assert!(!verifies(b"key", "body", 301));
        assert!(!verifies(b"key", "body", -301));
        assert!(!verifies(b"other", "body", 0));
        assert!(!verifies(b"key", "other", 0));
    }
}
