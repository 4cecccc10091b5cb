//! GOV.UK Notify. It sends only templates, so the operator creates one that consists of `((text))`.

use aws_lc_rs::hmac;
use base64::{Engine as _, prelude::BASE64_URL_SAFE_NO_PAD};
use kernel::{Clock, Uuid};
use reqwest::{Client, RequestBuilder};
use serde_json::{Value, json};

use super::{
    ResponseHead, SmsError,
    provider::{Api, Login},
};
use crate::url::Parameters;

pub(super) struct Notify {
    origin: String,
    service: Uuid,
    key: hmac::Key,
    template: Uuid,
}

impl Notify {
    /// The user is the API key, `NAME-SERVICE-SECRET`. The last two are UUIDs, and the name may have hyphens.
    pub(super) fn parse(login: Login, parameters: &mut Parameters) -> Option<Self> {
        let ids = login.user.get(login.user.len().checked_sub(36 + 1 + 36)?..)?;
        let (service, secret) = ids.split_at_checked(36)?;
        Some(Self {
            origin: login.origin,
            service: service.parse().ok()?,
            key: hmac::Key::new(hmac::HMAC_SHA256, secret.strip_prefix('-')?.as_bytes()),
            template: parameters.remove("template")?.parse().ok()?,
        })
    }

    /// Returns a JWT. Notify accepts it within 30 seconds of its own clock, which tests cannot move.
    fn token(&self) -> String {
        let header = json!({ "typ": "JWT", "alg": "HS256" });
        let claims = json!({ "iss": self.service, "iat": Clock::System.now().timestamp() });
        let signed =
            [header, claims].map(|it| BASE64_URL_SAFE_NO_PAD.encode(it.to_string())).join(".");
        let signature = BASE64_URL_SAFE_NO_PAD.encode(hmac::sign(&self.key, signed.as_bytes()));
        format!("{signed}.{signature}")
    }
}

impl Api for Notify {
    fn send(&self, client: &Client, id: Uuid, phone: &str, text: &str) -> RequestBuilder {
        let request = client.post(format!("{}/v2/notifications/sms", self.origin));
        request.bearer_auth(self.token()).json(&json!({
            "phone_number": phone,
            "template_id": self.template,
            "personalisation": { "text": text },
            "reference": id,
        }))
    }

    fn probe(&self, client: &Client) -> RequestBuilder {
        client
            .get(format!("{}/v2/template/{}", self.origin, self.template))
            .bearer_auth(self.token())
    }

    fn check(&self, head: &ResponseHead, body: &Value) -> Result<(), SmsError> {
        // Only a probe is answered with the template. Notify would send a wrong one, without the code.
        if body["body"].as_str().is_some_and(|it| !it.to_lowercase().contains("((text))")) {
            return Err(SmsError::Refused("the template lacks ((text))".to_owned()));
        }
        let error = &body["errors"][0];
        let Some(message) = error["message"].as_str() else { return head.check("") };
        // Only the message tells the cause. A long number in it could be a phone number or a code.
        let words =
            message.split_whitespace().filter(|it| it.matches(char::is_numeric).count() < 6);
        let detail = format!(" ({:.200})", Vec::from_iter(words).join(" "));
        match error["error"].as_str() {
            // The second is the daily limit.
            Some("AuthError" | "TooManyRequestsError") => {
                Err(SmsError::AccountRefused(format!("the gateway refuses the service{detail}")))
            }
            _ => head.check(&detail),
        }
    }
}
