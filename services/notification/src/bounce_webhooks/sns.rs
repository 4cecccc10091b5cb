//! Amazon SNS, which carries the notifications of SES: its signatures, and the confirmation of a subscription.

use std::time::Duration;

use aws_lc_rs::signature::{
    RSA_PKCS1_2048_8192_SHA1_FOR_LEGACY_USE_ONLY, RSA_PKCS1_2048_8192_SHA256, UnparsedPublicKey,
};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use mail::SnsTopic;
use moka::future::Cache;
use serde::Deserialize;
use service::{HttpClient, Settings};
use tonic::Code;
use url::Url;

use crate::error::Error::{self, WebhookUnauthenticated};

/// Internal: time for which a signing certificate of Amazon SNS is cached.
const SNS_CERTIFICATE_LIFETIME: Duration = Duration::from_secs(60 * 60);
const CACHED_CERTIFICATES: u64 = 16;

pub(super) struct Sns {
    http: HttpClient,
    /// The public key at each certificate URL.
    keys: Cache<String, Vec<u8>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Envelope {
    #[serde(rename = "Type")]
    kind: String,
    message: String,
    message_id: String,
    subject: Option<String>,
    #[serde(rename = "SubscribeURL")]
    subscribe_url: Option<String>,
    timestamp: String,
    token: Option<String>,
    topic_arn: String,
    signature: String,
    signature_version: String,
    #[serde(rename = "SigningCertURL")]
    certificate_url: String,
}

impl Sns {
    pub(super) fn new(settings: &Settings) -> Self {
        let keys = Cache::builder()
            .max_capacity(CACHED_CERTIFICATES)
            .time_to_live(SNS_CERTIFICATE_LIFETIME);
        Self { http: HttpClient::for_operator(settings), keys: keys.build() }
    }

    /// Verifies a request, and returns its message. A new subscription is confirmed.
    pub(super) async fn receive(&self, topic: &SnsTopic, body: &[u8]) -> Result<String, Error> {
        let envelope = serde_json::from_slice::<Envelope>(body).ok();
        // Every customer of AWS gets valid signatures, but only for their own topics.
        let envelope =
            envelope.filter(|it| it.topic_arn == topic.arn).ok_or(WebhookUnauthenticated)?;
        let algorithm = match &*envelope.signature_version {
            "1" => &RSA_PKCS1_2048_8192_SHA1_FOR_LEGACY_USE_ONLY,
            "2" => &RSA_PKCS1_2048_8192_SHA256,
            _ => return Err(WebhookUnauthenticated),
        };
        let signature = BASE64_STANDARD.decode(&envelope.signature).unwrap_or_default();
        UnparsedPublicKey::new(algorithm, self.key(topic, &envelope.certificate_url).await?)
            .verify(envelope.signed_text().as_bytes(), &signature)
            .map_err(|_| WebhookUnauthenticated)?;
        if envelope.kind == "SubscriptionConfirmation" {
            self.get(topic, &envelope.subscribe_url.unwrap_or_default()).await?;
            tracing::info!("the SNS subscription for bounces is confirmed");
        }
        Ok(envelope.message)
    }

    async fn key(&self, topic: &SnsTopic, url: &str) -> Result<Vec<u8>, Error> {
        // Other paths and queries are the API of SNS, which can return a text that the caller has chosen.
        url.strip_prefix(topic.server.as_str())
            .and_then(|path| path.strip_prefix("SimpleNotificationService-")?.strip_suffix(".pem"))
            .filter(|id| id.len() <= 64 && id.bytes().all(|it| it.is_ascii_alphanumeric()))
            .ok_or(WebhookUnauthenticated)?;
        if let Some(key) = self.keys.get(url).await {
            return Ok(key);
        }
        let key = public_key(&self.get(topic, url).await?).ok_or(WebhookUnauthenticated)?;
        self.keys.insert(url.to_owned(), key.clone()).await;
        Ok(key)
    }

    /// Fetches a URL, which must be on the server of the topic.
    async fn get(&self, topic: &SnsTopic, url: &str) -> Result<Vec<u8>, Error> {
        let url = Url::parse(url).ok().filter(|url| url.origin() == topic.server.origin());
        let request = url.and_then(|url| http::Request::get(url.as_str()).body(Vec::new()).ok());
        let error = match self.http.fetch(request.ok_or(WebhookUnauthenticated)?, "").await {
            Ok(response) => match response.status().as_u16() {
                200 => return Ok(response.into_body()),
                400..=404 => return Err(WebhookUnauthenticated),
                _ => response.status().to_string(),
            },
            Err(error) => error.to_string(),
        };
        tracing::warn!(error, "Amazon SNS is unavailable");
        Err(Error::PeerUnavailable(Code::Unavailable))
    }
}

impl Envelope {
    fn signed_text(&self) -> String {
        let fields = [
            ("Message", Some(&self.message)),
            ("MessageId", Some(&self.message_id)),
            ("Subject", self.subject.as_ref()),
            ("SubscribeURL", self.subscribe_url.as_ref()),
            ("Timestamp", Some(&self.timestamp)),
            ("Token", self.token.as_ref()),
            ("TopicArn", Some(&self.topic_arn)),
            ("Type", Some(&self.kind)),
        ];
        fields
            .into_iter()
            .filter_map(|(name, value)| Some(format!("{name}\n{}\n", value?)))
            .collect()
    }
}

fn public_key(certificate: &[u8]) -> Option<Vec<u8>> {
    let (_, pem) = x509_parser::pem::parse_x509_pem(certificate).ok()?;
    Some(pem.parse_x509().ok()?.public_key().subject_public_key.data.to_vec())
}
