//! Staff sign in with their directory, and are found there.

use std::collections::{BTreeMap, BTreeSet};

use kernel::Clock;
use serde_json::{Value, json};
use stories::{Client, PASSWORD, Platform};
use testkit::{Issuer, Signature, eventually};

use crate::openid::scene::{Reply, Scene};

mod applications;
mod claims;
mod customers;
mod joining;
mod pages;
mod password_accounts;
mod phone;
mod saml;
mod search;
mod tokens;
mod trial;

const GRACE: &str = "grace@staff.example";
/// The page that asks for the holder's proof says this.
pub const PROOF: &str = "You already have an account here";

/// A platform whose staff are in a tenant of Entra ID. A small issuer plays that.
struct Staff {
    scene: Scene,
    entra: Issuer,
    /// The path of the directory in the REST API.
    path: String,
}

/// Returns the claims with which Entra ID vouches for a person's address.
fn vouched(oid: &str, email: &str) -> Value {
    json!({"oid": oid, "email": email, "xms_edov": true, "name": "Grace Hopper"})
}

/// Returns the claims of [`GRACE`], with some of them changed.
fn grace_with(changes: Value) -> Value {
    let mut claims = vouched("grace", GRACE);
    claims.as_object_mut().expect("claims").extend(changes.as_object().cloned().expect("changes"));
    claims
}

impl Staff {
    async fn set() -> Self {
        Self::on(Platform::on_sqlite().await).await
    }

    async fn on(platform: Platform) -> Self {
        Self::with_issuer_path(platform, Issuer::ENTRA).await
    }

    async fn with_issuer_path(platform: Platform, path: &str) -> Self {
        let clock = platform.clock.clone().map_or(Clock::System, Clock::Manual);
        let entra = Issuer::start(path, clock).await;
        let scene = Scene::on(platform).await;
        let directory = json!({"display_name": "Entra", "issuer": entra.url, "client_id": Issuer::CLIENT_ID, "client_secret": Issuer::CLIENT_SECRET, "domains": ["staff.example"]});
        let created = scene.owner.post("/api/directories", &directory).await.expect(201);
        assert!(!created.to_string().contains(Issuer::CLIENT_SECRET), "{created}");
        Self {
            path: format!("/api/directories/{}", created["id"].as_str().expect("an id")),
            scene,
            entra,
        }
    }

    fn browser(&self) -> Browser {
        Browser::of(&self.scene)
    }

    /// Types an address on the sign-in page. The directory answers with these claims.
    async fn sign_in(&self, claims: Value) -> (Browser, Reply) {
        self.entra.answer_with(claims, Signature::Genuine);
        let mut browser = self.browser();
        let page = browser.go_on(GRACE, "/account").await;
        (browser, page)
    }

    /// Invites [`GRACE`] into the trust, and returns her link.
    async fn invite(&self) -> String {
        self.scene.owner.invite(&self.scene.trust, GRACE, "user").await;
        self.scene.platform.link_mailed_to(GRACE).await
    }

    /// Invites an address into the school, and returns the link of that mail.
    async fn invite_again(&self, email: &str) -> String {
        let links = async || {
            let mails = self.scene.platform.texts_mailed_to(email).await.join(" ");
            BTreeSet::from_iter(
                mails
                    .split_whitespace()
                    .filter(|it| it.contains("/invitations/"))
                    .map(str::to_owned),
            )
        };
        let before = links().await;
        self.scene.owner.invite(&self.scene.school, email, "user").await;
        eventually("the link", async || links().await.difference(&before).next().cloned()).await
    }

    /// Makes [`GRACE`] a member who has a password. Returns her identifier.
    async fn with_password(&self) -> String {
        let grace =
            self.scene.platform.member(&self.scene.owner, &self.scene.trust, GRACE, "user").await;
        grace.get("/api/me").await.expect(200)["id"].as_str().expect("an id").to_owned()
    }

    /// Makes [`GRACE`] a member whose account the next SSO sign-in at her address opens. Returns her identifier.
    async fn with_vouch(&self) -> String {
        let grace = self.with_password().await;
        self.vouch_for(&grace).await;
        grace
    }

    async fn vouch_for(&self, account: &str) {
        let directory = self.path.rsplit('/').next().expect("an id");
        stories::vouch_for(&self.scene.platform, directory, account).await;
    }

    async fn user(&self, id: &str) -> Value {
        self.scene.owner.get(&format!("/api/users/{id}")).await.expect(200)
    }

    async fn last_failure(&self) -> String {
        self.scene.owner.get(&self.path).await.expect(200)["last_failure"]
            .as_str()
            .expect("a text")
            .to_owned()
    }
}

/// Signs a person in at a directory, in a new browser. Returns its cookies and the last page.
pub async fn sign_in_by_sso(scene: &Scene, issuer: &Issuer, email: &str) -> (String, Reply) {
    let subject = format!("oid-of-{}", email.replace('@', "-at-"));
    issuer.answer_with(vouched(&subject, email), Signature::Genuine);
    let mut browser = Browser::of(scene);
    let page = browser.go_on(email, "/account").await;
    (browser.cookies(), page)
}

/// A browser that keeps its cookies, and follows redirects on this machine.
pub struct Browser {
    usher: Client,
    http: reqwest::Client,
    pub cookies: BTreeMap<String, String>,
}

impl Browser {
    pub fn of(scene: &Scene) -> Self {
        let usher = scene.platform.anonymous();
        Self { usher, http: scene.http.clone(), cookies: BTreeMap::new() }
    }

    fn cookies(&self) -> String {
        let pairs = self.cookies.iter().map(|(name, value)| format!("{name}={value}"));
        Vec::from_iter(pairs).join("; ")
    }

    pub async fn open(&mut self, url: &str) -> Reply {
        self.send(self.http.get(self.resolve(url))).await
    }

    pub async fn submit(&mut self, url: &str, form: &[(&str, &str)]) -> Reply {
        self.send(self.http.post(self.resolve(url)).form(form)).await
    }

    /// Presses *Continue* on the sign-in page.
    pub async fn go_on(&mut self, email: &str, next: &str) -> Reply {
        self.submit("/sign-in", &[("step", "address"), ("email", email), ("next", next)]).await
    }

    pub async fn sign_in_with_password(&mut self, email: &str) -> Reply {
        self.submit(
            "/sign-in",
            &[("step", "password"), ("email", email), ("password", PASSWORD), ("next", "/account")],
        )
        .await
    }

    /// Answers *You already have an account here*.
    pub async fn prove_with_password(&mut self) -> Reply {
        let form = [("answer", "password"), ("password", PASSWORD), ("next", "/account")];
        self.submit("/second-factor", &form).await
    }

    async fn is_signed_in(&mut self) -> bool {
        self.open("/account").await.body.contains("Your account</h1>")
    }

    fn resolve(&self, url: &str) -> String {
        if url.starts_with('/') { self.usher.url(url) } else { url.to_owned() }
    }

    async fn send(&mut self, mut request: reqwest::RequestBuilder) -> Reply {
        loop {
            let answer = request
                .header("accept", "text/html")
                .header("cookie", self.cookies())
                .send()
                .await
                .expect("an answer");
            for cookie in answer.headers().get_all("set-cookie") {
                let pair = cookie
                    .to_str()
                    .expect("a text")
                    .split(';')
                    .next()
                    .and_then(|it| it.split_once('='));
                self.cookies.extend(pair.map(|(name, value)| (name.to_owned(), value.to_owned())));
            }
            let location = answer
                .headers()
                .get("location")
                .map_or("", |it| it.to_str().expect("a text"))
                .to_owned();
            if !location.starts_with('/') && !location.starts_with("http://127.0.0.1:") {
                return Reply {
                    status: answer.status().as_u16(),
                    location,
                    body: answer.text().await.expect("a page"),
                };
            }
            request = self.http.get(self.resolve(&location));
        }
    }
}

#[track_caller]
pub fn assert_says(page: &Reply, status: u16, text: &str) {
    assert!(
        page.status == status && page.body.contains(text),
        "expected {status} and {text:?}: {page:?}"
    );
}
