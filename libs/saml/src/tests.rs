mod attacks;
mod libxml2;
mod metadata;
mod profile;
mod properties;

use chrono::{DateTime, Utc};
use testkit::saml::{Answer, FIRST, ISSUER, encode};

use crate::{Assertion, Certificate, Expected, Refusal, Service};

fn now() -> DateTime<Utc> {
    "2030-01-01T12:00:00Z".parse().unwrap()
}

fn service() -> Service {
    Service::of_directory("https://usher.example", "d1")
}

fn answer() -> Answer {
    let Service { entity_id, reply_url } = service();
    Answer { audience: entity_id, recipient: reply_url, request_id: "_r1".to_owned(), now: now() }
}

/// Verifies a response for the request of [`answer`], with the key [`FIRST`].
fn verify(response: &str) -> Result<Assertion, Refusal> {
    verify_at(response, now())
}

fn verify_at(response: &str, now: DateTime<Utc>) -> Result<Assertion, Refusal> {
    let expected = Expected {
        issuer: ISSUER.to_owned(),
        certificates: vec![Certificate::parse(&FIRST.base64()).unwrap()],
        service: service(),
        request_id: "_r1".to_owned(),
        now,
    };
    crate::verify(&encode(response), &expected)
}

#[track_caller]
fn assert_refused(response: &str, cause: &str) {
    let refusal = verify(response).expect_err(cause).to_string();
    assert!(refusal.contains(cause), "expected `{cause}`, found `{refusal}`");
}

/// Returns responses around an assertion with each choice of signatures: on the assertion, the response, and both.
fn signed(assertion: &str) -> [String; 3] {
    let inner = answer().response(&FIRST.sign(assertion));
    // A signature within the signed response must be canonical, where a namespace is declared only once.
    let repeated = " xmlns=\"http://www.w3.org/2000/09/xmldsig#\">";
    let canonical = inner
        .replace(&format!("<SignedInfo{repeated}"), "<SignedInfo>")
        .replace(&format!("<KeyInfo{repeated}"), "<KeyInfo>");
    [inner, FIRST.sign(&answer().response(assertion)), FIRST.sign(&canonical)]
}

/// Replaces the first occurrence of a text, which must have one.
#[track_caller]
fn change(text: &str, from: &str, to: &str) -> String {
    assert!(text.contains(from), "{from}");
    text.replacen(from, to, 1)
}

/// Returns the first element with this name.
fn element<'a>(text: &'a str, name: &str) -> &'a str {
    let start = text.find(&format!("<{name} ")).or(text.find(&format!("<{name}>"))).unwrap();
    let end = format!("</{name}>");
    &text[start..text.find(&end).unwrap() + end.len()]
}
