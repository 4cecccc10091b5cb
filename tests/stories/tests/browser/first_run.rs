//! From an empty data folder to a colleague in an application, with the defaults of every form.

use std::path::Path;

use serde_json::{Value, json};
use stories::{OWNER, PASSWORD, Platform};

use crate::{
    application::{Application, Library, claims},
    browser::Browser,
    members::id_of,
};

const ADA: &str = "ada@example.com";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium, Python, idpyoidc: cargo xtask test"]
async fn the_checklist_leads_a_colleague_into_the_application() {
    let platform = Platform::up(&[]).await;
    let home = platform.anonymous().url("/");
    let grace = Browser::start("en").await;
    grace.open(&home).await;
    grace.sign_in(OWNER).await;
    assert_eq!(steps_done(&grace).await, json!([false, false, false, false, false]));
    grace.press("Create your first organisation").await;
    grace.fill("display_name", "ABC Holdings").await;
    grace.fill("your_name", "Grace Hopper").await;
    grace.allow_scripts(true).await;
    grace.press("Create").await;
    grace.sees("Where people start").await;

    let url = Application::free_url();
    grace.fill("display_name", "Wiki").await;
    grace.fill("redirect_urls", &format!("{url}callback")).await;
    assert_eq!(grace.value("initiate_login_url.placeholder").await, json!(url));
    grace.allow_scripts(false).await;
    grace.check("first-run-application").await;
    grace.press("Add an application").await;
    grace.sees("You have access").await;
    grace.check("first-run-secret").await;
    let issuer = copy(&grace, "issuer").await;
    let id = copy(&grace, "client_id").await;
    let secret = copy(&grace, "client_secret").await;
    let wiki = Application::run(Library::Idpyoidc, &issuer, url, id, &secret).await;

    grace.press("Home").await;
    assert_eq!(steps_done(&grace).await, json!([true, true, false, false, false]));
    grace.check("first-run-checklist").await;
    grace.press("Try your application").await;
    grace.check("first-run-try").await;
    grace.press("Open Wiki").await;
    grace.press("Sign in").await;
    assert_eq!(claims(&grace).await["userinfo"]["name"], "Grace Hopper");

    grace.open(&home).await;
    assert_eq!(steps_done(&grace).await, json!([true, true, true, false, false]));
    grace.press("Invite people").await;
    grace.fill("email", ADA).await;
    grace.check("first-run-invite").await;
    grace.press("Invite").await;

    let ada = Browser::start("en").await;
    ada.open(&platform.link_mailed_to(ADA).await).await;
    ada.fill("given_name", "Ada").await;
    ada.fill("password", PASSWORD).await;
    ada.fill("password_again", PASSWORD).await;
    ada.press("Accept and join").await;
    ada.arrives_at(&format!("{}?iss=", wiki.url)).await;
    ada.press("Sign in").await;
    let known = claims(&ada).await;
    assert_eq!(known["userinfo"]["email"], ADA);
    assert_eq!(known["userinfo"]["roles"], json!(["user"]));

    grace.press("Home").await;
    assert_eq!(steps_done(&grace).await, json!([true, true, true, true, false]));
    grace.press("Add your logo and colour").await;
    let logo = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/browser/logo.png");
    grace.attach("logo", &logo).await;
    grace.press("Save").await;
    grace.press("Home").await;
    assert_eq!(steps_done(&grace).await, json!([]));

    // An owner without access is one press away from it.
    let owner = platform.owner().await;
    let root = known["userinfo"]["organisations"][0]["id"].as_str().expect("an id");
    let me = id_of(&owner).await;
    let access = format!("/api/organisations/{root}/applications/{}/access/{me}", wiki.id);
    owner.delete(&access).await.expect(204);
    grace.press("Wiki").await;
    grace.press("Sign in").await;
    grace.check("first-run-refusal").await;
    grace.press("Grant myself access").await;
    assert_eq!(claims(&grace).await["userinfo"]["name"], "Grace Hopper");
}

/// Returns for each step of the open checklist whether it is done.
async fn steps_done(browser: &Browser) -> Value {
    let steps = "[...document.querySelectorAll('ol.rows > li')]";
    browser.value(&format!("{steps}.map(it => it.innerText.endsWith('Done'))")).await
}

async fn copy(browser: &Browser, field: &str) -> String {
    let value = browser.value(&format!("document.getElementById('{field}').value")).await;
    value.as_str().expect(field).to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_example_application_takes_one_press() {
    let platform = Platform::up(&[]).await;
    let grace = Browser::start("en").await;
    grace.open(&platform.anonymous().url("/")).await;
    grace.sees("browsers allow none at an IP address").await;
    grace.sign_in(OWNER).await;
    grace.press("Create your first organisation").await;
    grace.fill("display_name", "Hillside School").await;
    grace.fill("your_name", "Grace Hopper").await;
    grace.press("Create").await;
    grace.sees("Use the example application").await;
    grace.check("first-run-example-form").await;
    grace.press("Home").await;
    grace.check("first-run-example").await;
    grace.press("Use the example application").await;
    assert_eq!(steps_done(&grace).await, json!([true, true, false, false, false]));
    grace.press("Try your application").await;
    grace.press("Continue").await;
    grace.sees("Teacher at Hillside School").await;
    assert!(!grace.text().await.contains("To see lessons, you need"));
    grace.open(&platform.anonymous().url("/")).await;
    grace.press("Hide these steps").await;
    assert_eq!(steps_done(&grace).await, json!([]));

    let owner = platform.owner().await;
    let other = owner.create_organisation("Other", None).await;
    let callback = owner.url("/example/callback");
    let with_secret = json!({ "display_name": "Mine", "open": true, "redirect_urls": [callback] });
    let path = format!("/api/organisations/{other}/applications");
    let created = owner.post(&path, &with_secret).await.expect(201);
    let id = created["application"]["id"].as_str().expect("an id");
    grace.open(&owner.url(&format!("/example?client_id={id}"))).await;
    grace.press("Continue").await;
    grace.sees("registered with a client secret").await;
}
