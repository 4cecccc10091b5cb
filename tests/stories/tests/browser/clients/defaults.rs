//! With the defaults of Usher's form and the snippet on its next page, an application knows who was invited.

use serde_json::{Value, json};
use stories::{OWNER, PASSWORD};

use super::Company;
use crate::{
    application::{Application, Library, claims},
    browser::Browser,
};

const MARIA: &str = "maria@example.com";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, Python, django-allauth: cargo xtask test --all"]
async fn allauth_shows_the_invitee() {
    let company = Company::start().await;
    let sign_in = "accounts/oidc/usher/login/";
    let callback = "accounts/oidc/usher/login/callback/";
    let page = SecretsPage::after_form(&company, sign_in, callback).await;
    let snippet = page.snippet("allauth").await;
    let studio = page.run(&company, Library::Allauth { snippet: &snippet }).await;

    let maria = invite_and_enrol(&company, &studio).await;
    maria.press("Continue").await;

    let known = claims(&maria).await;
    let user = json!({ "first_name": "Maria", "last_name": "van der Berg", "email": MARIA });
    assert_eq!(known["user"], user);
    // Without this claim, the library guesses by splitting `name`.
    assert_eq!(known["userinfo"]["family_name"], "van der Berg");
    assert_eq!(known["userinfo"]["roles"], json!(["teacher", "user"]));
    let entry = &known["userinfo"]["organisations"][0];
    assert_eq!(entry["roles"], json!(["teacher"]));
    assert_eq!(entry["member_attributes"], json!({ "institution": "Universität Bremen" }));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, Auth.js: cargo xtask test --all"]
async fn authjs_shows_the_invitee() {
    let company = Company::start().await;
    let page = SecretsPage::after_form(&company, "auth/signin", "auth/callback/usher").await;
    let snippet = page.snippet("authjs").await;
    let studio = page.run(&company, Library::AuthJs { snippet: &snippet }).await;

    let maria = invite_and_enrol(&company, &studio).await;
    maria.press("Sign in with Usher").await;

    maria.sees("Signed in as Maria van der Berg <maria@example.com>").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, openid-client: cargo xtask test --all"]
async fn another_library_gets_the_previewed_claims() {
    let company = Company::start().await;
    let page = SecretsPage::after_form(&company, "sign-in", "callback").await;
    let snippet = page.snippet("other").await;
    let studio = page.run(&company, Library::Other { snippet: &snippet }).await;
    let browser = &page.browser;
    browser.press("I have copied it").await;
    browser.sees("Nobody has signed in yet.").await;
    assert_eq!(page.snippet("other").await, snippet);
    let preview = read(browser, "claims", "textContent").await;
    let preview: Value = serde_json::from_str(&preview).expect("JSON");
    assert_eq!(preview["roles"], json!(["user"]));
    browser.press("django-allauth").await;
    browser.check("application-connect").await;

    browser.press("Open Studio").await;
    assert_eq!(claims(browser).await["userinfo"], preview);

    let path = format!("/organisations/{}/applications/{}/connect", company.id, studio.id);
    browser.open(&company.owner.url(&path)).await;
    browser.sees("The first sign-in has arrived").await;
}

/// The page that the owner sees after adding an application.
struct SecretsPage {
    browser: Browser,
    /// The application's own URL.
    url: String,
}

impl SecretsPage {
    /// Adds an application that names `institution`.
    async fn after_form(company: &Company, sign_in_path: &str, callback_path: &str) -> Self {
        let owner = &company.owner;
        let url = Application::free_url();
        let browser = Browser::start("en").await;
        browser.open(&owner.url(&format!("/organisations/{}/applications/new", company.id))).await;
        browser.sign_in(OWNER).await;
        browser.fill("display_name", "Studio").await;
        browser.fill("redirect_urls", &format!("{url}{callback_path}")).await;
        browser.fill("initiate_login_url", &format!("{url}{sign_in_path}")).await;
        browser.press("Webhooks, logout and tokens").await;
        browser.fill("attribute_keys", "institution").await;
        browser.press("Add an application").await;
        Self { browser, url }
    }

    async fn snippet(&self, library: &str) -> String {
        read(&self.browser, &format!("snippet-{library}"), "textContent").await
    }

    /// Gives the application the role `teacher`, and starts it. Only its snippet tells it the issuer.
    async fn run(&self, company: &Company, library: Library<'_>) -> Application {
        let id = read(&self.browser, "client_id", "value").await;
        let secret = read(&self.browser, "client_secret", "value").await;
        let roles = format!("/api/applications/{id}/roles");
        company.owner.post(&roles, &json!({ "key": "teacher" })).await.expect(201);
        Application::run(library, "", self.url.clone(), id, &secret).await
    }
}

async fn read(browser: &Browser, id: &str, property: &str) -> String {
    let value = browser.value(&format!("document.getElementById('{id}').{property}")).await;
    value.as_str().expect(id).to_owned()
}

/// Returns Maria's browser at the application's sign-in page. She has typed only a password.
async fn invite_and_enrol(company: &Company, application: &Application) -> Browser {
    let invitation = json!({
        "email": MARIA, "firstName": "Maria", "lastName": "van der Berg", "role": "teacher",
        "institution": "Universität Bremen", "application": application.id,
    });
    let path = format!("/api/organisation-invitations?organisation_id={}", company.id);
    company.owner.post(&path, &invitation).await.expect(201);
    let browser = Browser::start("en").await;
    browser.open(&company.platform.link_mailed_to(MARIA).await).await;
    browser.fill("password", PASSWORD).await;
    browser.fill("password_again", PASSWORD).await;
    browser.press("Accept and join").await;
    browser
}
