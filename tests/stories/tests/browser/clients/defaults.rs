//! With the defaults of Usher's form and of a sign-in library, an application knows who was invited.

use serde_json::json;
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
    let studio = add_with_form(&company, Library::Allauth, sign_in, callback).await;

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
    let studio =
        add_with_form(&company, Library::AuthJs, "auth/signin", "auth/callback/usher").await;

    let maria = invite_and_enrol(&company, &studio).await;
    maria.press("Sign in with Usher").await;

    maria.sees("Signed in as Maria van der Berg <maria@example.com>").await;
}

/// Adds an application that has the role `teacher` and names `institution`, and starts it.
async fn add_with_form(
    company: &Company,
    library: Library<'_>,
    sign_in_path: &str,
    callback_path: &str,
) -> Application {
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
    let shown = async |id: &str| {
        let value = browser.value(&format!("document.getElementById('{id}').value")).await;
        value.as_str().expect(id).to_owned()
    };
    let id = shown("client_id").await;
    let secret = shown("client_secret").await;
    let roles = format!("/api/applications/{id}/roles");
    owner.post(&roles, &json!({ "key": "teacher" })).await.expect(201);
    Application::run(library, &owner.url(""), url, id, &secret).await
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
