//! Dialogues with mocks that answer as the providers' API references describe.

use aws_lc_rs::hmac;
use base64::prelude::*;
use kernel::Clock;
use serde_json::json;
use testkit::{HttpRequest, HttpSink};

use super::*;
use crate::{Sms, SmsUrl};

const PHONE: &str = "+447700900123";
const TEXT: &str = "482916: Code für A & B\n\n@id.example #482916";
const SID: &str = "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa";
const SERVICE: &str = "11111111-1111-4111-8111-111111111111";
const SECRET: &str = "22222222-2222-4222-8222-222222222222";
const TEMPLATE: &str = "33333333-3333-4333-8333-333333333333";

struct Mock {
    sink: HttpSink,
    sms: Sms,
}

impl Mock {
    /// Starts a server, which takes the place of `HOST` in the URL.
    async fn start(url: &str) -> Self {
        let (sink, server) = HttpSink::start(&[]).await;
        let url = SmsUrl::parse(&url.replace("HOST", server.split('/').nth(2).unwrap())).unwrap();
        Self { sink, sms: Sms::open(&url, testkit::http::client(), None).unwrap() }
    }

    /// Sends an SMS that gets this answer. The outcome must contain `expected`.
    async fn send(&self, status: u16, body: Value, expected: &str) {
        self.sink.answer(status, &body.to_string());
        let outcome = format!("{:?}", self.sms.send(Uuid::nil(), PHONE, TEXT).await);
        assert!(outcome.contains(expected) && !outcome.contains(&PHONE[3..]), "{body}: {outcome}");
    }

    async fn probe(&self, status: u16, body: Value, expected: &str) {
        self.sink.answer(status, &body.to_string());
        let outcome = format!("{:?}", self.sms.probe().await);
        assert!(outcome.contains(expected), "{body}: {outcome}");
    }

    /// Returns the last request, which must have this method and path.
    fn last(&self, line: &str) -> HttpRequest {
        let request = self.sink.got().pop().unwrap();
        assert!(request.head.starts_with(&format!("{line} HTTP")), "{request:?}");
        request
    }
}

fn form(request: &HttpRequest) -> Value {
    assert_eq!(request.header("content-type"), "application/x-www-form-urlencoded");
    url::form_urlencoded::parse(request.body.as_bytes()).collect()
}

fn assert_login(request: &HttpRequest, login: &str) {
    assert_eq!(request.header("authorization"), format!("Basic {}", BASE64_STANDARD.encode(login)));
}

#[tokio::test]
async fn twilio_gets_a_form_and_its_http_status_decides() {
    let path = format!("/2010-04-01/Accounts/AC{SID}/Messages.json");
    let queued =
        json!({ "sid": format!("SM{SID}"), "status": "queued", "to": PHONE, "error_code": null });
    let mock = Mock::start(&format!("twilio://AC{SID}:token@HOST?from=+15005550006")).await;
    mock.send(201, queued.clone(), "Ok").await;
    let request = mock.last(&format!("POST {path}"));
    assert_login(&request, &format!("AC{SID}:token"));
    assert_eq!(form(&request), json!({ "To": PHONE, "From": "+15005550006", "Body": TEXT }));

    let message = format!("The 'To' number {PHONE} is not a valid phone number.");
    let invalid = json!({ "code": 21211, "message": message, "status": 400 });
    mock.send(400, invalid.clone(), "(Refused").await;
    mock.send(400, invalid, "Twilio error 21211").await;
    let busy = json!({ "code": 20429, "message": "Too Many Requests", "status": 429 });
    mock.send(429, busy, "Delayed").await;
    let unknown = json!({ "code": 20003, "message": "Authenticate", "status": 401 });
    mock.send(401, unknown.clone(), "AccountRefused").await;
    mock.probe(401, unknown, "AccountRefused").await;
    mock.probe(200, json!({ "messages": [], "page": 0, "page_size": 1 }), "Ok").await;
    assert_login(&mock.last(&format!("GET {path}?PageSize=1")), &format!("AC{SID}:token"));

    let mock =
        Mock::start(&format!("twilio://SK{SID}:key@HOST?account=AC{SID}&from=MG{SID}")).await;
    mock.send(201, queued, "Ok").await;
    let request = mock.last(&format!("POST {path}"));
    assert_login(&request, &format!("SK{SID}:key"));
    assert_eq!(form(&request)["MessagingServiceSid"], format!("MG{SID}"));
}

#[tokio::test]
async fn vonage_answers_200_and_the_status_of_each_part_decides() {
    let mock = Mock::start("vonage://key:se%2Fcret@HOST?from=Northfield").await;
    let sent = json!({ "to": PHONE[1..], "message-id": "0C000000F00ABD35", "status": "0" });
    mock.send(200, json!({ "message-count": "1", "messages": [sent] }), "Ok").await;
    let request = mock.last("POST /sms/json");
    assert_login(&request, "key:se/cret");
    let expected = json!({
        "from": "Northfield", "to": "447700900123", "text": TEXT, "type": "text", "client-ref": Uuid::nil(),
    });
    assert_eq!(form(&request), expected);

    for (status, text, expected) in [
        ("1", "Throttled", "Delayed"),
        ("4", "Invalid Credentials", "AccountRefused"),
        ("5", "Internal Error", "Delayed"),
        ("7", "Number Barred", "(Refused"),
        ("9", "Partner Quota Violation", "AccountRefused"),
        ("15", "Invalid Sender Address", "(Refused"),
    ] {
        let failed = json!({ "status": status, "error-text": text });
        mock.send(200, json!({ "message-count": "1", "messages": [failed] }), expected).await;
        mock.send(200, json!({ "message-count": "2", "messages": [sent, failed] }), expected).await;
    }
    mock.send(200, json!("the page of a proxy"), "Delayed").await;
    mock.send(200, json!({ "messages": vec![sent; 2_000] }), "Delayed").await;
    mock.probe(401, json!({ "error-code": "401" }), "AccountRefused").await;
    mock.probe(200, json!({ "value": 10.28, "autoReload": false }), "Ok").await;
    assert_login(&mock.last("GET /account/get-balance"), "key:se/cret");

    let _ = mock.sms.send(Uuid::nil(), PHONE, "Łódź").await;
    assert_eq!(form(&mock.last("POST /sms/json"))["type"], "unicode");
}

#[tokio::test]
async fn govuk_notify_gets_a_template_and_a_fresh_jwt() {
    let url = format!("govuk-notify://my-key-{SERVICE}-{SECRET}@HOST?template={TEMPLATE}");
    let mock = Mock::start(&url).await;
    mock.send(201, json!({ "content": { "body": TEXT, "from_number": "GOVUK" } }), "Ok").await;
    let request = mock.last("POST /v2/notifications/sms");
    let expected = json!({
        "phone_number": PHONE, "template_id": TEMPLATE, "personalisation": { "text": TEXT }, "reference": Uuid::nil(),
    });
    assert_eq!(request.body.parse::<Value>().unwrap(), expected);

    let bearer = request.header("authorization");
    let (signed, signature) = bearer.strip_prefix("Bearer ").unwrap().rsplit_once('.').unwrap();
    let decode = |part| BASE64_URL_SAFE_NO_PAD.decode(part).unwrap();
    let key = hmac::Key::new(hmac::HMAC_SHA256, SECRET.as_bytes());
    hmac::verify(&key, signed.as_bytes(), &decode(signature)).unwrap();
    let parts: Vec<Value> =
        signed.split('.').map(|it| serde_json::from_slice(&decode(it)).unwrap()).collect();
    assert_eq!(parts[0], json!({ "typ": "JWT", "alg": "HS256" }));
    assert_eq!(parts[1]["iss"], SERVICE);
    assert!(parts[1]["iat"].as_i64().unwrap().abs_diff(Clock::System.now().timestamp()) < 30);

    #[rustfmt::skip]
    let errors = [
        (400, "BadRequestError", "Can't send to this recipient using a team-only API key", "(Refused"),
        (400, "ValidationError", "phone_number 447700900123 is not of type string", "(Refused"),
        (403, "AuthError", "Invalid token: API key not found", "AccountRefused"),
        (403, "AuthError", "Error: Your system clock must be accurate to within 30 seconds", "clock"),
        (429, "RateLimitError", "Exceeded rate limit for key type LIVE of 3000 requests per 60 seconds", "Delayed"),
        (429, "TooManyRequestsError", "Exceeded send limits (50) for today", "AccountRefused"),
        (500, "Exception", "Internal server error", "Delayed"),
    ];
    for (status, error, message, expected) in errors {
        let body =
            json!({ "status_code": status, "errors": [{ "error": error, "message": message }] });
        mock.send(status, body, expected).await;
    }
    mock.probe(200, json!({ "type": "sms", "body": "((text))" }), "Ok").await;
    mock.probe(200, json!({ "type": "sms", "body": "Hello" }), "lacks ((text))").await;
    mock.last(&format!("GET /v2/template/{TEMPLATE}"));
}

#[test]
fn an_sms_provider_needs_a_complete_url_and_is_called_over_tls() {
    let provider = SmsProvider::parse("vonage://key:secret@sms.example?from=A").unwrap();
    let unsent = provider.api.probe(&testkit::http::client()).build().unwrap();
    assert_eq!(unsent.url().as_str(), "https://sms.example/account/get-balance");
    for wrong in [
        "vonage:",
        "vonage://key:secret@sms.example",
        "vonage://key@sms.example?from=A",
        "vonage://key:secret@sms.example?from=",
        "vonage://key:secret@sms.example?from=A&form=B",
        "vonage://key:secret@sms.example/sms/json?from=A",
        &format!("twilio://SK{SID}:key@sms.example?from=A"),
        &format!("govuk-notify://{SECRET}@sms.example?template={TEMPLATE}"),
        &format!("govuk-notify://key-{SERVICE}-{SECRET}@sms.example"),
    ] {
        assert!(SmsUrl::parse(wrong).is_err(), "{wrong}");
    }
}
