//! Tests of the whole gateway, with a test double in place of the services behind it.

mod account;
mod attributes;
mod audit_log;
mod bounds;
mod branding;
mod browsers;
mod changes;
mod connect;
mod device;
mod directories;
mod double;
mod help;
mod holder_proof;
mod imports;
mod invitations;
mod invite;
mod join_queue;
mod json;
mod language_folder;
mod lists;
mod mailbox;
mod members;
mod messages;
mod openapi;
mod openid;
mod openid_clients;
mod organisation;
mod overview;
mod pages;
mod passkey_enrolment;
mod password;
mod person;
mod platform;
mod provisioning;
mod requests;
mod rest;
mod reviews;
mod role_choices;
mod scim;
mod settings;
mod social;
mod status;
mod suspension;
mod typing;
mod unsubscribe;
mod unverified;
mod vouching;

use axum::{
    Router,
    body::{Body, to_bytes},
    http::{HeaderMap, HeaderValue, Request, StatusCode, header::CONTENT_TYPE},
    response::Response,
};
use kernel::Clock;
use serde_json::Value;
use service::{Infra, ProcessKind, RawSettings, Settings};
use tower::ServiceExt as _;

const SECRET: &str = "0123456789abcdef0123456789abcdef";

/// Builds settings for a gateway. Its services are unreachable, unless `pairs` contains their URLs.
fn settings(pairs: &[(&str, &str)]) -> Settings {
    let mut raw = RawSettings::default();
    let ours = [
        ("cache_url", "memory:"),
        ("environment", "development"),
        ("service_secret", SECRET),
        ("identity_url", "http://127.0.0.1:9"),
        ("organisation_url", "http://127.0.0.1:9"),
        ("status_targets", "127.0.0.1:9"),
    ];
    for (name, value) in ours.iter().chain(pairs) {
        raw.set(name, value);
    }
    Settings::parse(&raw, ProcessKind::Gateway).unwrap()
}

fn gateway(pairs: &[(&str, &str)]) -> Router {
    let infra = Infra::open(settings(pairs), Clock::System, "test").unwrap();
    crate::build(&infra, languages::Languages::built_in()).unwrap().http.unwrap()
}

/// A response whose body has been read.
struct Answer {
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub text: String,
}

impl Answer {
    pub async fn of(response: Response) -> Self {
        let (parts, body) = response.into_parts();
        let body = to_bytes(body, 8 << 20).await.unwrap();
        let text = String::from_utf8(body.to_vec()).unwrap();
        Self { status: parts.status, headers: parts.headers, text }
    }

    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |value| value.to_str().unwrap())
    }

    /// Returns the value and the attributes of a cookie that the answer sets.
    pub fn cookie(&self, name: &str) -> &str {
        let mut cookies = self.headers.get_all("set-cookie").iter().map(|it| it.to_str().unwrap());
        cookies.find_map(|it| it.strip_prefix(name)?.strip_prefix('=')).expect(name)
    }

    pub fn json(&self) -> Value {
        serde_json::from_str(&self.text).unwrap()
    }

    #[track_caller]
    pub fn is_problem(&self, status: StatusCode, reason: &str) {
        assert_eq!(self.status, status, "{}", self.text);
        assert_eq!(self.header("content-type"), "application/problem+json");
        let problem = self.json();
        assert_eq!(problem["reason"], reason);
        assert_eq!(problem["status"], status.as_u16());
        let kind = format!("urn:usher:problem:{}", reason.to_lowercase().replace('_', "-"));
        assert_eq!(problem["type"], kind);
        assert!(problem["errors"].is_array());
    }

    #[track_caller]
    pub fn is_page(&self, status: StatusCode) {
        assert_eq!(self.status, status, "{}", self.text);
        assert_eq!(self.header("content-type"), "text/html; charset=utf-8");
        assert_eq!(self.header("cache-control"), "no-store");
        assert_eq!(self.header("referrer-policy"), "same-origin");
        assert_eq!(self.header("x-content-type-options"), "nosniff");
        assert_eq!(self.header("x-frame-options"), "DENY");
        assert!(self.text.contains("<html lang=\""));
        // Only the editor for emails has an inline script, which it works without.
        let others = self
            .text
            .replace(include_str!("../assets/insert.js"), "")
            .replace("<script></script>", "")
            .replace("<script src=\"/assets/enhance.js\"", "");
        assert!(!others.contains("<script"), "{}", self.text);
    }

    #[track_caller]
    pub fn says(&self, what: &str) {
        assert!(one_line(&self.text).contains(&one_line(what)), "{what:?} is not in {}", self.text);
    }

    /// Checks that the page has no form but the switch for the language.
    #[track_caller]
    pub fn has_no_form(&self) {
        assert_eq!(self.text.matches("<form").count(), 1, "{}", self.text);
    }

    #[track_caller]
    pub fn does_not_say(&self, what: &str) {
        assert!(!one_line(&self.text).contains(&one_line(what)), "{what:?} is in {}", self.text);
    }
}

/// Joins the lines of a page, so that a test does not depend on where a template breaks them.
fn one_line(html: &str) -> String {
    let lines = Vec::from_iter(html.lines().map(str::trim_start));
    lines.join("\n").replace(">\n<", "><").replace('\n', " ")
}

async fn send(router: &Router, mut request: Request<Body>) -> Answer {
    // Every client sends this header.
    let host = HeaderValue::from_static("127.0.0.1:8080");
    request.headers_mut().entry("host").or_insert(host);
    Answer::of(router.clone().oneshot(request).await.unwrap()).await
}

/// Sends a request with a well-formed token and the given body.
async fn call(router: &Router, method: &str, path: &str, body: &str) -> Answer {
    let request = Request::builder().method(method).uri(path).header("authorization", "Bearer t");
    let request = request.header(CONTENT_TYPE, "application/json; charset=utf-8");
    send(router, request.body(Body::from(body.to_owned())).unwrap()).await
}

/// Opens a page as a browser does.
async fn browse(router: &Router, path: &str) -> Answer {
    let request = Request::get(path).header("accept", "text/html,application/xhtml+xml,*/*;q=0.8");
    send(router, request.body(Body::empty()).unwrap()).await
}

/// Submits a form as a browser does.
async fn submit(router: &Router, path: &str, form: &str) -> Answer {
    let request = Request::post(path).header("accept", "text/html,*/*;q=0.8");
    let request = request.header(CONTENT_TYPE, "application/x-www-form-urlencoded");
    send(router, request.body(Body::from(form.to_owned())).unwrap()).await
}
