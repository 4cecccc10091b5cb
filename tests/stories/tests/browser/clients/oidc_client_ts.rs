//! An application in the browser signs people in with oidc-client-ts. Its API checks their access tokens with
//! jose.

use serde_json::{Value, json};

use super::Company;
use crate::{
    application::{Application, Library, claims},
    browser::Browser,
};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, oidc-client-ts, jose: cargo xtask test --all"]
async fn an_api_reads_the_roles_from_the_access_token_of_its_page() {
    let company = Company::start().await;
    let api = start_api(&company).await;
    let page = start_page(&company, &api, Some(&api.id)).await;
    let ada = company.add_member("ada@example.com").await;
    company.give_new_role(&page.id, &ada, "admin").await;
    company.give_new_role(&api.id, &ada, "reader").await;

    let browser = sign_in(&page).await;
    let known = claims(&browser).await;
    assert_eq!(known["userinfo"]["email"], "ada@example.com");
    assert_eq!(known["api"]["status"], 200, "{known:#}");
    let token = &known["api"]["body"];
    assert_eq!(token["sub"], *ada);
    assert_eq!(token["client_id"], *page.id);
    assert_eq!(token["roles"], json!(["reader", "user"]));

    // The ID token names the same person, and has a signature of the same issuer.
    let id_token = known["tokens"]["id_token"].as_str().expect("an ID token");
    let answer = testkit::http::client().get(&api.url).bearer_auth(id_token).send().await;
    let answer: Value = answer.expect("an answer").json().await.expect("JSON");
    assert_eq!(answer, json!({ "refused": "typ" }));

    // The next token has the new role.
    company.give_new_role(&api.id, &ada, "guest").await;
    browser.press("Refresh").await;
    let refusal = json!({ "status": 403, "body": { "refused": "roles" } });
    assert_eq!(claims(&browser).await["api"], refusal);

    browser.press("Sign out").await;
    browser.sees("Nobody is signed in.").await;
    browser.press("Sign in").await;
    browser.sees("Password").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, oidc-client-ts, jose: cargo xtask test --all"]
async fn an_api_refuses_an_access_token_for_another_audience() {
    let company = Company::start().await;
    let api = start_api(&company).await;
    let page = start_page(&company, &api, None).await;
    let ada = company.add_member("ada@example.com").await;
    company.give_new_role(&page.id, &ada, "reader").await;

    let browser = sign_in(&page).await;
    let refusal = json!({ "status": 401, "body": { "refused": "aud" } });
    assert_eq!(claims(&browser).await["api"], refusal);
}

async fn start_api(company: &Company) -> Application {
    let settings = json!({ "display_name": "Reports API" });
    Application::start(Library::Jose, &company.owner, &company.id, settings).await
}

/// Starts a page that calls an API. Its tokens are for the application `audience`, or else for itself.
async fn start_page(company: &Company, api: &Application, audience: Option<&str>) -> Application {
    let settings = json!({
        "display_name": "Reports",
        "public": true,
        "jwt_access_tokens": true,
        "api_application_id": audience,
    });
    let library = Library::OidcClientTs { api_url: &api.url };
    Application::start(library, &company.owner, &company.id, settings).await
}

/// Opens the page in a new browser that runs scripts, and signs Ada in.
async fn sign_in(page: &Application) -> Browser {
    let browser = Browser::start("en").await;
    browser.allow_scripts(true).await;
    browser.open(&page.url).await;
    browser.press("Sign in").await;
    browser.sees("Password").await;
    browser.sign_in("ada@example.com").await;
    browser.press("Continue").await;
    browser
}
