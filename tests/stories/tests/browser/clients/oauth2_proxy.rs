//! oauth2-proxy guards a site that knows nothing of Usher.

use std::process::Stdio;

use serde_json::{Value, json};
use stories::free_address;
use testkit::eventually;
use tokio::process::{Child, Command};

use super::Company;
use crate::browser::{Browser, variable};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, oauth2-proxy: cargo xtask test --all"]
async fn oauth2_proxy_admits_only_people_with_the_allowed_role() {
    let company = Company::start().await;
    let proxy = Proxy::start(&company).await;
    let ada = company.add_member("ada@example.com").await;
    company.give_new_role(&proxy.id, &ada, "editor").await;
    let grace = company.add_member("grace@example.com").await;
    company.give_new_role(&proxy.id, &grace, "guest").await;

    let browser = proxy.sign_in("ada@example.com").await;
    browser.sees(SITE).await;
    browser.open(&format!("{}/oauth2/userinfo", proxy.url)).await;
    let known = browser.value("JSON.parse(document.querySelector('pre').textContent)").await;
    assert_eq!(known["user"], *ada);
    assert_eq!(known["email"], "ada@example.com");
    assert_eq!(known["groups"], json!(["editor", "user"]));

    // Grace has access, so Usher lets her pass. The proxy refuses her.
    let browser = proxy.sign_in("grace@example.com").await;
    browser.arrives_at(&format!("{}/oauth2/callback?code=", proxy.url)).await;
    browser.sees("Forbidden").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, oauth2-proxy: cargo xtask test --all"]
async fn signing_out_at_oauth2_proxy_ends_the_session_at_usher() {
    let company = Company::start().await;
    let proxy = Proxy::start(&company).await;
    let ada = company.add_member("ada@example.com").await;
    company.give_new_role(&proxy.id, &ada, "editor").await;
    let laptop = proxy.sign_in("ada@example.com").await;
    laptop.sees(SITE).await;
    let telephone = proxy.sign_in("ada@example.com").await;
    telephone.sees(SITE).await;

    // The proxy calls Usher itself, without the browser's cookie. Then it starts a new sign-in.
    laptop.open(&format!("{}/oauth2/sign_out", proxy.url)).await;
    laptop.arrives_at(&company.platform.http).await;
    laptop.sees("Password").await;

    // Her other session goes on: a new sign-in needs no password there.
    telephone.open(&format!("{}/oauth2/start", proxy.url)).await;
    telephone.sees(SITE).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, oauth2-proxy: cargo xtask test --all"]
async fn oauth2_proxy_signs_out_a_person_whose_access_is_withdrawn() {
    let company = Company::start().await;
    // Before 7.15.2, the proxy ignores a refused refresh until its cookie or the token expires.
    // Its check of the nonce, which the manual does not turn on, would hide that.
    let flags = ["--cookie-refresh=1s", "--cookie-expire=20s", "--insecure-oidc-skip-nonce=true"];
    let proxy = Proxy::start_with(&company, &flags).await;
    let ada = company.add_member("ada@example.com").await;
    company.give_new_role(&proxy.id, &ada, "reviewer").await;
    company.give_new_role(&proxy.id, &ada, "editor").await;
    let browser = proxy.sign_in("ada@example.com").await;
    browser.sees(SITE).await;

    // This page starts no sign-in, so only a refresh can bring her second role there.
    let access =
        format!("/api/organisations/{}/applications/{}/access/{ada}", company.id, proxy.id);
    company.owner.put(&access, &json!({ "roles": ["editor", "reviewer"] })).await.expect(200);
    eventually("the proxy refreshes her session", async || {
        browser.open(&format!("{}/oauth2/userinfo", proxy.url)).await;
        browser.text().await.contains("reviewer").then_some(())
    })
    .await;

    company.owner.delete(&access).await.expect(204);
    eventually("the proxy ends her session", async || {
        browser.open(&proxy.url).await;
        (!browser.text().await.contains(SITE)).then_some(())
    })
    .await;
    browser.arrives_at(&company.owner.url("/oauth2/authorize")).await;
    browser.sees("You have no access to Wiki").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs oauth2-proxy: cargo xtask test --all"]
async fn oauth2_proxy_admits_a_service_account_with_the_allowed_role() {
    let company = Company::start().await;
    let proxy = Proxy::start(&company).await;
    let other = company.add_api("Payroll").await;
    let (monitor, secret) = company.add_service_account("monitor").await;
    let http = testkit::http::builder().redirect(reqwest::redirect::Policy::none());
    let http = http.build().expect("a client");
    let status_with_token_for = async |application: &str| {
        let form = [("grant_type", "client_credentials"), ("audience", application)];
        let request = http.post(company.owner.url("/oauth2/token")).form(&form);
        let answer = request.basic_auth(&monitor, Some(&secret)).send().await.expect("an answer");
        let tokens: Value = answer.json().await.expect("JSON");
        let token = tokens["access_token"].as_str().expect("a token");
        http.get(&proxy.url).bearer_auth(token).send().await.expect("an answer").status()
    };
    company.give_new_role(&proxy.id, &monitor, "guest").await;
    assert_eq!(status_with_token_for(&proxy.id).await, 403);
    for application in [&proxy.id, &other] {
        company.give_new_role(application, &monitor, "editor").await;
    }
    assert_eq!(status_with_token_for(&proxy.id).await, 200);
    assert_eq!(status_with_token_for(&other).await, 403);
}

/// The text of the site behind the proxy.
const SITE: &str = "Authenticated";

/// An oauth2-proxy that admits people with the role `editor`. It ends when this is dropped.
struct Proxy {
    /// The identifier of its application, which has the default settings.
    id: String,
    url: String,
    _process: Child,
}

impl Proxy {
    async fn start(company: &Company) -> Self {
        Self::start_with(company, &[]).await
    }

    /// Starts a proxy with further flags, which override the usual ones.
    async fn start_with(company: &Company, flags: &[&str]) -> Self {
        let address = free_address();
        // Usher is at 127.0.0.1, so for browsers this is another site, as in production.
        let url = format!("http://{}", address.replace("127.0.0.1", "localhost"));
        let redirect_url = format!("{url}/oauth2/callback");
        let application = json!({ "display_name": "Wiki", "redirect_urls": [redirect_url] });
        let path = format!("/api/organisations/{}/applications", company.id);
        let created = company.owner.post(&path, &application).await.expect(201);
        let id = created["application"]["id"].as_str().expect("an id").to_owned();
        let secret = created["client_secret"].as_str().expect("a secret");

        let issuer = &company.platform.http;
        let process = Command::new(variable("USHER_TEST_OAUTH2_PROXY"))
            .args([
                "--provider=oidc",
                &format!("--oidc-issuer-url={issuer}"),
                &format!("--client-id={id}"),
                &format!("--client-secret={secret}"),
                &format!("--redirect-url={redirect_url}"),
                "--scope=openid profile email",
                "--code-challenge-method=S256",
                "--insecure-oidc-skip-nonce=false",
                "--email-domain=*",
                "--oidc-groups-claim=roles",
                "--allowed-group=editor",
                "--cookie-refresh=1m",
                "--skip-jwt-bearer-tokens",
                "--bearer-token-login-fallback=false",
                &format!("--backend-logout-url={issuer}/oauth2/logout?id_token_hint={{id_token}}"),
            ])
            // These settings have nothing to do with Usher.
            .args([
                &format!("--http-address={address}"),
                "--upstream=static://200",
                "--skip-provider-button",
                "--cookie-secure=false",
                "--cookie-secret=a secret with exactly 32 letters",
            ])
            .args(flags)
            .stdin(Stdio::null())
            // Errors go to the other output.
            .stdout(Stdio::null())
            .kill_on_drop(true)
            .spawn()
            .expect("oauth2-proxy");
        let ping = format!("http://{address}/ping");
        eventually("oauth2-proxy answers", async || testkit::http::get(&ping).await.ok()).await;
        Self { id, url, _process: process }
    }

    /// Opens the site in a new browser, and signs in at Usher.
    async fn sign_in(&self, email: &str) -> Browser {
        let browser = Browser::start("en").await;
        browser.open(&self.url).await;
        browser.sign_in(email).await;
        browser
    }
}
