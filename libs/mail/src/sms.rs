//! SMS, through an HTTP gateway.

mod notify;
mod provider;
mod twilio;
mod vonage;

use std::{fmt, time::Duration};

use kernel::{Clock, Malformed, Uuid, parse_retry_after};
use reqwest::{Client, RequestBuilder, Response, StatusCode, header::RETRY_AFTER};
use url::Url;

use crate::{Mail, Mailbox, http};
pub use provider::SmsProvider;

/// The statuses for wrong credentials and missing credit. Gateways also use 403 for a single number.
const ABOUT_THE_ACCOUNT: [u16; 2] = [401, 402];
/// The other client errors after which a retry may succeed.
const TEMPORARY: [u16; 5] = [403, 408, 409, 425, 429];
/// Internal: time for an SMS gateway to answer a health check.
const SMS_PROBE_TIMEOUT: Duration = Duration::from_secs(5);

/// The destination of SMS.
#[derive(Clone, PartialEq, Eq)]
pub enum SmsUrl {
    /// `https://`, an SMS gateway, or `http://` on this machine.
    Gateway(Url),
    /// `twilio://`, `vonage://` or `govuk-notify://`.
    Provider(SmsProvider),
    /// `mailbox:`, the mailbox that also gets the emails, for embedded use.
    Mailbox,
}

impl SmsUrl {
    /// Parses the value of a setting.
    pub fn parse(text: &str) -> Result<Self, Malformed> {
        if text == "mailbox:" {
            return Ok(Self::Mailbox);
        }
        let url = http::parse_url(text).map(Self::Gateway);
        url.or_else(|| SmsProvider::parse(text).map(Self::Provider))
            .ok_or(Malformed("the URL of an SMS gateway or provider, or mailbox:"))
    }
}

impl fmt::Debug for SmsUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The URL has a password.
        f.write_str(if *self == Self::Mailbox { "Mailbox" } else { "Gateway" })
    }
}

/// The SMS transport.
pub enum Sms {
    /// An SMS gateway.
    Gateway(Url, Client),
    /// A provider's own API.
    Provider(SmsProvider, Client),
    /// The mailbox of the embedded mode.
    Mailbox(Mailbox),
}

/// The reason why an SMS was not accepted.
#[derive(Debug, thiserror::Error)]
pub enum SmsError {
    /// The message can be retried, after the delay that the gateway has asked for.
    #[error("delayed: {0}")]
    Delayed(String, Option<Duration>),
    /// The gateway refuses the account. The message can be retried.
    #[error("account refused: {0}")]
    AccountRefused(String),
    /// The message can never be sent.
    #[error("refused: {0}")]
    Refused(String),
}

impl Sms {
    /// Opens the transport. Returns `None` for the mailbox, if `mail` has none.
    ///
    /// `client` must have time limits.
    pub fn open(url: &SmsUrl, client: Client, mail: Option<&Mail>) -> Option<Self> {
        match (url, mail) {
            (SmsUrl::Gateway(url), _) => Some(Self::Gateway(url.clone(), client)),
            (SmsUrl::Provider(provider), _) => Some(Self::Provider(provider.clone(), client)),
            (SmsUrl::Mailbox, Some(Mail::Mailbox(mailbox))) => Some(Self::Mailbox(mailbox.clone())),
            (SmsUrl::Mailbox, _) => None,
        }
    }

    /// Sends an SMS. The gateway can recognise a retry by the `id`.
    ///
    /// The gateway gets `{"to": "+442079460000", "text": "…"}` and the header `Idempotency-Key`. Any status
    /// 2xx means that it is responsible for the message.
    pub async fn send(&self, id: Uuid, phone: &str, text: &str) -> Result<(), SmsError> {
        let (url, client) = match self {
            Self::Gateway(url, client) => (url, client),
            Self::Provider(provider, client) => {
                return provider.send(client, id, phone, text).await;
            }
            Self::Mailbox(mailbox) => {
                return mailbox
                    .store_sms(phone, text)
                    .map_err(|error| SmsError::Delayed(error.to_string(), None));
            }
        };
        // reqwest moves the account from the URL into the header `Authorization` (RFC 7617).
        let request = client.post(url.clone()).header("idempotency-key", id.to_string());
        let response =
            call(request.json(&serde_json::json!({ "to": phone, "text": text }))).await?;
        ResponseHead::of(&response).check("")
    }

    /// Checks the gateway with a `HEAD` request, or the account at a provider. Neither sends an SMS.
    ///
    /// Gateways refuse that method with many statuses, 500 and 501 among them. Such a gateway counts as reachable.
    pub async fn probe(&self) -> Result<(), SmsError> {
        let request = match self {
            Self::Gateway(url, client) => client.head(url.clone()),
            Self::Provider(provider, client) => return provider.probe(client).await,
            Self::Mailbox(_) => return Ok(()),
        };
        let head = ResponseHead::of(&call(request.timeout(SMS_PROBE_TIMEOUT)).await?);
        match head.status.as_u16() {
            502..=504 => head.check(""),
            status if ABOUT_THE_ACCOUNT.contains(&status) => head.check(""),
            _ => Ok(()),
        }
    }
}

async fn call(request: RequestBuilder) -> Result<Response, SmsError> {
    http::send(request).await.map_err(|why| SmsError::Delayed(why, None))
}

/// The part of a response that means the same at every gateway.
struct ResponseHead {
    status: StatusCode,
    retry_after: Option<Duration>,
}

impl ResponseHead {
    fn of(response: &Response) -> Self {
        let header = response.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok());
        let retry_after = header.and_then(|text| parse_retry_after(text, Clock::System.now()));
        Self { status: response.status(), retry_after }
    }

    /// Decides by the status. `detail` ends the text of an error, and must name no phone number.
    fn check(&self, detail: &str) -> Result<(), SmsError> {
        let why = format!("the gateway answered {}{detail}", self.status);
        match self.status.as_u16() {
            200..=299 => Ok(()),
            status if ABOUT_THE_ACCOUNT.contains(&status) => Err(SmsError::AccountRefused(why)),
            status @ 400..=499 if !TEMPORARY.contains(&status) => Err(SmsError::Refused(why)),
            _ => Err(SmsError::Delayed(why, self.retry_after)),
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::{
        io::{AsyncReadExt as _, AsyncWriteExt as _},
        net::TcpListener,
    };

    use super::*;

    #[tokio::test]
    async fn a_gateway_gets_the_message_as_json_and_its_status_decides() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let url = SmsUrl::parse(&format!("http://us%40er:secret@{address}/send")).unwrap();
        assert_eq!(format!("{url:?}"), "Gateway");
        let sms = Sms::open(&url, testkit::http::client(), None).unwrap();
        for (status, expected) in [
            ("202 Accepted", "Ok"),
            ("400 No", "(Refused"),
            ("401 No", "Account"),
            ("402 No", "Account"),
            ("403 No", "Delayed"),
            ("409 No", "Delayed"),
            ("425 No", "Delayed"),
            ("503 No", "Delayed"),
            ("422 No", "(Refused"),
            ("429 No\r\nRetry-After: 90", "Some(90s)"),
        ] {
            let id = Uuid::from_u128(7);
            let (sent, request) = tokio::join!(sms.send(id, "+442079460000", "Hi"), async {
                let (mut stream, _) = listener.accept().await.unwrap();
                let mut request = String::new();
                while !request.ends_with('}') {
                    let mut bytes = [0; 1_024];
                    let count = stream.read(&mut bytes).await.unwrap();
                    request.push_str(std::str::from_utf8(&bytes[..count]).unwrap());
                }
                let answer =
                    format!("HTTP/1.1 {status}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n");
                stream.write_all(answer.as_bytes()).await.unwrap();
                request
            });
            assert!(format!("{sent:?}").contains(expected), "{sent:?}");
            assert!(request.starts_with("POST /send HTTP/1.1\r\n"), "{request}");
            assert!(request.contains("authorization: Basic dXNAZXI6c2VjcmV0\r\n"), "{request}");
            assert!(request.contains(&format!("idempotency-key: {id}\r\n")), "{request}");
            assert!(request.ends_with(r#"{"text":"Hi","to":"+442079460000"}"#), "{request}");
        }
    }

    #[test]
    fn only_a_gateway_or_the_mailbox_is_possible() {
        assert_eq!(SmsUrl::parse("mailbox:"), Ok(SmsUrl::Mailbox));
        for wrong in ["", "sms.example", "ftp://sms.example", "http://sms.example"] {
            assert!(SmsUrl::parse(wrong).is_err(), "{wrong}");
        }
    }
}
