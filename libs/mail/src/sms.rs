//! Text messages to phones.

use std::{fmt, time::Duration};

use base64::{Engine as _, engine::general_purpose::STANDARD};
use kernel::{Malformed, Uuid};
use percent_encoding::percent_decode_str;
use url::Url;

use crate::{
    HttpClient, HttpError, Mail, Mailbox, Settings, WebhookResponse, http_client::is_this_machine,
};

/// The client errors that are about the account or the moment.
const NOT_ABOUT_THE_MESSAGE: [u16; 7] = [401, 402, 403, 408, 409, 425, 429];

/// The destination of text messages.
#[derive(Clone, PartialEq, Eq)]
pub enum SmsUrl {
    /// `https://`, a gateway for text messages, or `http://` on this machine.
    Gateway(Url),
    /// `mailbox:`, the mailbox that also gets the mails, for embedded use.
    Mailbox,
}

impl SmsUrl {
    /// Parses the value of a setting.
    pub fn parse(text: &str) -> Result<Self, Malformed> {
        if text == "mailbox:" {
            return Ok(Self::Mailbox);
        }
        let url = Url::parse(text).ok().filter(|url| match url.scheme() {
            "https" => true,
            "http" => url.host().is_some_and(|host| is_this_machine(&host)),
            _ => false,
        });
        url.map(Self::Gateway).ok_or(Malformed("https://USER:PASSWORD@HOST/PATH or mailbox:"))
    }
}

impl fmt::Debug for SmsUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The URL has a password.
        f.write_str(if *self == Self::Mailbox { "Mailbox" } else { "Gateway" })
    }
}

/// The transport of text messages.
pub enum Sms {
    /// A gateway for text messages.
    Gateway(SmsGateway),
    /// The mailbox of the embedded mode.
    Mailbox(Mailbox),
}

/// A gateway that takes text messages as JSON.
pub struct SmsGateway {
    url: Url,
    /// The account in the URL, for the header `Authorization` (RFC 7617).
    account: Option<String>,
    client: HttpClient,
}

/// The reason why a text message was not accepted.
#[derive(Debug, thiserror::Error)]
pub enum SmsError {
    /// The message can be sent later, after the pause that the gateway has asked for.
    #[error("delayed: {0}")]
    Delayed(String, Option<Duration>),
    /// The message can never be sent.
    #[error("refused: {0}")]
    Refused(String),
}

impl Sms {
    /// Opens the transport from the settings. Returns `None` without the setting `sms_url`.
    pub fn open(settings: &Settings, mail: Option<&Mail>) -> Option<Self> {
        match (settings.sms_url.clone()?, mail) {
            (SmsUrl::Gateway(url), _) => Some(Self::Gateway(SmsGateway::new(url))),
            (SmsUrl::Mailbox, Some(Mail::Mailbox(mailbox))) => Some(Self::Mailbox(mailbox.clone())),
            (SmsUrl::Mailbox, _) => None,
        }
    }

    /// Sends a text message. The gateway can recognise a repetition by the `id`.
    ///
    /// The gateway gets `{"to": "+442079460000", "text": "…"}` and the header `Idempotency-Key`. Any status
    /// 2xx means that it is responsible for the message.
    pub async fn send(&self, id: Uuid, phone: &str, text: &str) -> Result<(), SmsError> {
        let gateway = match self {
            Self::Gateway(gateway) => gateway,
            Self::Mailbox(mailbox) => {
                return mailbox
                    .keep_text(phone, text)
                    .map_err(|error| SmsError::Delayed(error.to_string(), None));
            }
        };
        let mut headers = vec![("idempotency-key", id.to_string())];
        headers.extend(gateway.account.clone().map(|account| ("authorization", account)));
        let body = serde_json::json!({ "to": phone, "text": text }).to_string();
        match gateway.client.post(&gateway.url, &headers, body).await {
            Ok(answer) if answer.status.is_success() => Ok(()),
            Ok(WebhookResponse { status, retry_after }) => {
                let why = format!("the gateway answered {status}");
                if status.is_client_error() && !NOT_ABOUT_THE_MESSAGE.contains(&status.as_u16()) {
                    return Err(SmsError::Refused(why));
                }
                Err(SmsError::Delayed(why, retry_after))
            }
            Err(HttpError::Forbidden(why)) => Err(SmsError::Refused(why.to_owned())),
            Err(HttpError::Unreachable(why)) => Err(SmsError::Delayed(why, None)),
        }
    }
}

impl SmsGateway {
    fn new(mut url: Url) -> Self {
        let decode = |text: &str| percent_decode_str(text).decode_utf8_lossy().into_owned();
        let account = (!url.username().is_empty()).then(|| {
            let (user, password) = (decode(url.username()), decode(url.password().unwrap_or("")));
            format!("Basic {}", STANDARD.encode(format!("{user}:{password}")))
        });
        // These can fail only for URLs without a host.
        let _ = url.set_username("");
        let _ = url.set_password(None);
        Self { url, account, client: HttpClient::trusted() }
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
        let SmsUrl::Gateway(url) = url else { panic!("a gateway") };
        let sms = Sms::Gateway(SmsGateway::new(url));
        for (status, expected) in [
            ("202 Accepted", "Ok"),
            ("400 No", "Refused"),
            ("401 No", "Delayed"),
            ("402 No", "Delayed"),
            ("403 No", "Delayed"),
            ("409 No", "Delayed"),
            ("425 No", "Delayed"),
            ("503 No", "Delayed"),
            ("422 No", "Refused"),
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
                let answer = format!("HTTP/1.1 {status}\r\ncontent-length: 0\r\n\r\n");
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
