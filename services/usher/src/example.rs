//! The example application of `usher up` at `/example`, for trying out OpenID Connect sign-in.
//!
//! It is a client like any other: it must be registered, and calls Usher only over HTTP. Its start page has no
//! session, so each visit is a new sign-in, and shows the person who is signed in to Usher now.

mod clients;
mod team;

use std::{collections::BTreeMap, sync::Arc};

use anyhow::ensure;
use askama::Template;
use axum::{
    Router,
    extract::{Query, State},
    http::{
        HeaderMap, StatusCode,
        header::{CACHE_CONTROL, CONTENT_SECURITY_POLICY, COOKIE, REFERRER_POLICY, SET_COOKIE},
    },
    response::{AppendHeaders, Html, IntoResponse as _, Redirect, Response},
    routing::get,
};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use kernel::Uuid;
use serde::Deserialize;
use serde_json::Value;

pub(crate) use self::clients::ExampleClients;
use crate::demo::{expect, text};

/// The page runs no scripts and loads nothing. Its form may lead to any site, because Usher's sign-in may.
const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; \
                      frame-ancestors 'none'";

/// The name of the file of `usher up --example` in the data folder.
pub(crate) const FILE_NAME: &str = "example.toml";

/// The cookie that proves that a browser keeps cookies. Without them, a new sign-in would fail again, in a loop.
const TEST_COOKIE: &str = "example";

const CALLBACK: &str = "/example/callback";

const HAS_SECRET: &str = "This application is registered with a client secret, which the example does not have. \
                          Delete it in Usher, and press “Use the example application”.";

const PERIODS: [&str; 3] = ["09:00", "11:00", "13:30"];

const WEEK: [(&str, [&str; 3]); 5] = [
    ("Monday", ["Maths", "Physics", "Computing"]),
    ("Tuesday", ["Physics", "Maths", "Maths"]),
    ("Wednesday", ["Computing", "Computing", "Physics"]),
    ("Thursday", ["Maths", "Physics", "Computing"]),
    ("Friday", ["Physics", "Computing", "Maths"]),
];

#[derive(Clone)]
struct Example {
    http: reqwest::Client,
    /// The URL of Usher for browsers. The example is below it.
    issuer: Arc<str>,
    /// The URL of Usher for this process. The other one may belong to a proxy.
    server: Arc<str>,
    clients: Arc<ExampleClients>,
}

#[derive(Template)]
#[template(path = "example.html")]
struct Page<'a> {
    issuer: &'a str,
    client_id: &'a str,
    clients: &'a ExampleClients,
    person: Option<Person>,
    /// The reason why nobody is signed in. Empty if nothing went wrong.
    problem: String,
    /// The anonymous registration from which a visitor comes back.
    registration: Option<Uuid>,
}

impl<'a> Page<'a> {
    fn new(issuer: &'a str, client_id: &'a str, clients: &'a ExampleClients) -> Self {
        Self {
            issuer,
            client_id,
            clients,
            person: None,
            problem: String::new(),
            registration: None,
        }
    }
}

struct Person {
    claims: Claims,
    /// The whole answer of the userinfo endpoint.
    json: String,
    /// The URL that signs the person out.
    sign_out: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Claims {
    name: String,
    email: String,
    organisations: Vec<OrganisationClaim>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct OrganisationClaim {
    id: String,
    display_name: String,
    roles: Vec<String>,
    permissions: Vec<String>,
    member_attributes: BTreeMap<String, String>,
}

impl Claims {
    fn may_read_lessons(&self) -> bool {
        self.organisations.iter().flat_map(|it| &it.permissions).any(|it| it == "lessons.read")
    }
}

#[derive(Deserialize)]
struct ClientQuery {
    client_id: Option<String>,
    /// The client ID, as Usher returns it when the person has signed out.
    state: Option<String>,
}

#[derive(Deserialize)]
struct RegistrationQuery {
    registration: Option<Uuid>,
}

/// The parameters with which a person comes back from Usher (RFC 6749, 4.1.2).
#[derive(Default, Deserialize)]
#[serde(default)]
struct Outcome {
    state: String,
    code: String,
    error: String,
    error_description: String,
}

/// Builds the pages of the example. `issuer` is the URL of Usher for browsers, `server` that for this process.
pub(crate) fn routes(
    issuer: &str,
    server: &str,
    clients: ExampleClients,
) -> anyhow::Result<Router> {
    // The gateway could close an idle connection just as a code is sent, and a code cannot be sent twice.
    let http = service::http_client_builder("")?.pool_max_idle_per_host(0).build()?;
    Ok(Router::new()
        .route("/example", get(show))
        .route("/example/sign-in", get(sign_in))
        .route(CALLBACK, get(finish))
        .merge(team::routes())
        .with_state(Example {
            http,
            issuer: issuer.into(),
            server: server.into(),
            clients: Arc::new(clients),
        }))
}

/// `GET /example`: starts a sign-in, unless the person has just signed out, or the client ID is unknown.
async fn show(State(example): State<Example>, Query(query): Query<ClientQuery>) -> Response {
    match query.state {
        Some(client_id) => example.page(&client_id, Ok(None)),
        None => example.redirect_to_sign_in(example.client_id(&query)),
    }
}

/// `GET /example/sign-in`: leads to Usher.
async fn sign_in(State(example): State<Example>, Query(query): Query<ClientQuery>) -> Response {
    let client_id = example.client_id(&query);
    match example.begin(client_id, CALLBACK, &[("scope", "openid profile email organisations")]) {
        Ok((url, cookie)) => {
            let test = format!("{TEST_COOKIE}=1; Path=/example; HttpOnly; SameSite=Lax");
            let cookies = AppendHeaders([(SET_COOKIE, cookie), (SET_COOKIE, test)]);
            (cookies, Redirect::to(&url)).into_response()
        }
        Err(error) => example.page(client_id, Err(error)),
    }
}

/// `GET /example/callback`: shows the person who comes back from Usher.
async fn finish(
    State(example): State<Example>,
    headers: HeaderMap,
    Query(outcome): Query<Outcome>,
    Query(RegistrationQuery { registration }): Query<RegistrationQuery>,
) -> Response {
    let (attempt, client_id) =
        outcome.state.split_once('.').unwrap_or(("", example.clients.default_id()));
    if registration.is_some() {
        return render(&Page {
            registration,
            ..Page::new(&example.issuer, client_id, &example.clients)
        });
    }
    let name = format!("example-{attempt}");
    let Some(verifier) = find_cookie(&headers, &name) else {
        // The page was reloaded, or the sign-in has expired or began in another browser.
        if outcome.error.is_empty() && find_cookie(&headers, TEST_COOKIE).is_some() {
            return example.redirect_to_sign_in(client_id);
        }
        return example.page(client_id, Ok(None));
    };
    let person = example.find_person(client_id, verifier, &outcome).await;
    let used = format!("{name}=; Path=/example; Max-Age=0");
    ([(SET_COOKIE, used)], example.page(client_id, person.map(Some))).into_response()
}

impl Example {
    fn client_id<'a>(&'a self, query: &'a ClientQuery) -> &'a str {
        query.client_id.as_deref().unwrap_or(self.clients.default_id()).trim()
    }

    /// Leads to the sign-in, or asks for the client ID if that is empty.
    ///
    /// The URL names the issuer's host: a cookie set at `localhost` would not reach the callback at `127.0.0.1`.
    fn redirect_to_sign_in(&self, client_id: &str) -> Response {
        if client_id.is_empty() {
            return self.page(client_id, Ok(None));
        }
        match self.url_at_usher("/example/sign-in", &[("client_id", client_id)]) {
            Ok(url) => Redirect::to(&url).into_response(),
            Err(error) => self.page(client_id, Err(error)),
        }
    }

    /// Returns the URL that begins a sign-in, and the cookie with which this browser can finish it.
    ///
    /// Every sign-in has a cookie of its own, so that people can sign in in several tabs.
    fn begin(
        &self,
        client_id: &str,
        callback: &str,
        wanted: &[(&str, &str)],
    ) -> anyhow::Result<(String, String)> {
        let attempt = kernel::random_secret();
        let verifier = kernel::random_secret();
        let state = format!("{attempt}.{client_id}");
        let challenge = URL_SAFE_NO_PAD.encode(kernel::sha256(verifier.as_bytes()));
        let redirect_url = format!("{}{callback}", self.issuer);
        let parameters: [(&str, &str); 6] = [
            ("response_type", "code"),
            ("client_id", client_id),
            ("redirect_uri", &redirect_url),
            ("state", &state),
            ("code_challenge", &challenge),
            ("code_challenge_method", "S256"),
        ];
        let url = self.url_at_usher("/oauth2/authorize", &[&parameters, wanted].concat())?;
        Ok((url, self.cookie(&format!("example-{attempt}={verifier}; Max-Age=600"))))
    }

    /// Adds the attributes that a cookie with a secret needs.
    fn cookie(&self, cookie: &str) -> String {
        let secure = if self.issuer.starts_with("https:") { "; Secure" } else { "" };
        format!("{cookie}; Path=/example; HttpOnly; SameSite=Lax{secure}")
    }

    /// Exchanges the code for tokens.
    async fn redeem(
        &self,
        client_id: &str,
        callback: &str,
        verifier: &str,
        outcome: &Outcome,
    ) -> anyhow::Result<Value> {
        let Outcome { state: _, code, error, error_description } = outcome;
        ensure!(
            error != "access_denied",
            "You have cancelled the sign-in, or have no access yet. Sign in again to ask for access, or to \
             use another account."
        );
        ensure!(error.is_empty(), "{error}: {error_description}");
        let redirect_url = format!("{}{callback}", self.issuer);
        let form: [(&str, &str); 5] = [
            ("grant_type", "authorization_code"),
            ("client_id", client_id),
            ("code", code),
            ("redirect_uri", &redirect_url),
            ("code_verifier", verifier),
        ];
        let request = self.http.post(format!("{}/oauth2/token", self.server)).form(&form);
        expect(200, "exchanging the code", request).await.map_err(|error| {
            if error.to_string().contains("invalid_client") {
                anyhow::Error::msg(HAS_SECRET)
            } else {
                error
            }
        })
    }

    /// Exchanges the code for tokens, and asks Usher who the person is.
    ///
    /// The ID token comes directly from Usher and is only sent back there, so nothing here verifies it.
    async fn find_person(
        &self,
        client_id: &str,
        verifier: &str,
        outcome: &Outcome,
    ) -> anyhow::Result<Person> {
        let tokens = self.redeem(client_id, CALLBACK, verifier, outcome).await?;
        let request = self.http.get(format!("{}/oauth2/userinfo", self.server));
        let request = request.bearer_auth(text(&tokens, "access_token")?);
        let claims = expect(200, "reading the claims", request).await?;
        let (id_token, home) = (text(&tokens, "id_token")?, format!("{}/example", self.issuer));
        let parameters: [(&str, &str); 3] = [
            ("id_token_hint", &id_token),
            ("post_logout_redirect_uri", &home),
            ("state", client_id),
        ];
        let sign_out = self.url_at_usher("/oauth2/logout", &parameters)?;
        Ok(Person { claims: Claims::deserialize(&claims)?, json: format!("{claims:#}"), sign_out })
    }

    fn url_at_usher(&self, path: &str, parameters: &[(&str, &str)]) -> anyhow::Result<String> {
        let url = format!("{}{path}", self.issuer);
        Ok(reqwest::Url::parse_with_params(&url, parameters)?.into())
    }

    /// Renders the page, with the person if somebody is signed in.
    fn page(&self, client_id: &str, person: anyhow::Result<Option<Person>>) -> Response {
        let (person, problem) = match person {
            Ok(person) => (person, String::new()),
            Err(error) => (None, format!("{error:#}")),
        };
        render(&Page { person, problem, ..Page::new(&self.issuer, client_id, &self.clients) })
    }
}

fn render(page: &impl Template) -> Response {
    let headers = [
        (CACHE_CONTROL, "no-store"),
        (CONTENT_SECURITY_POLICY, POLICY),
        (REFERRER_POLICY, "no-referrer"),
    ];
    match page.render() {
        Ok(html) => (headers, Html(html)).into_response(),
        Err(error) => (StatusCode::INTERNAL_SERVER_ERROR, error.to_string()).into_response(),
    }
}

fn find_cookie<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    let cookies = headers.get_all(COOKIE).iter();
    // The cookies of sister sites may contain any bytes.
    let cookies = cookies.flat_map(|it| it.as_bytes().split(|byte| *byte == b';'));
    let mut pairs = cookies.filter_map(|it| str::from_utf8(it.trim_ascii()).ok()?.split_once('='));
    pairs.find(|(found, _)| *found == name).map(|(_, value)| value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_instructions_quote_the_labels_of_the_console() {
        let messages = concat!(
            include_str!("../../../libs/languages/built-in/en/members.ftl"),
            include_str!("../../../libs/languages/built-in/en/console.ftl")
        );
        let labels = ["home-use-example", "home-title"].map(|key| {
            let prefix = format!("{key} = ");
            messages.lines().find_map(|line| line.strip_prefix(prefix.as_str())).expect(key)
        });
        let html = Page::new("", "", &ExampleClients::default()).render().unwrap();
        let quoted: Vec<_> = html.split(['“', '”']).skip(1).step_by(2).collect();
        assert_eq!(quoted, labels);
    }
}
