//! What helps a developer: the API reference, and the buttons that a script adds.

use serde_json::json;
use stories::{OWNER, Platform};

use crate::browser::Browser;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_api_reference_leads_from_an_operation_to_its_schema() {
    let platform = Platform::on_sqlite().await;
    let browser = Browser::start("en").await;
    browser.open(&platform.anonymous().url("/api/docs")).await;
    browser.check("api-index").await;
    browser.press("Roles").await;
    browser.check("api-tag").await;
    browser.press("Role").await;
    browser.sees("given_below").await;
    browser.check("api-schema").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn with_scripts_a_password_is_shown_and_an_identifier_is_copied() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("School", None).await;
    let path = format!("/organisations/{school}/applications");
    let new = json!({ "display_name": "Wiki", "redirect_urls": ["https://wiki.example/callback"] });
    let created = owner.post(&format!("/api{path}"), &new).await.expect(201);
    let id = created["application"]["id"].as_str().expect("an id");
    let browser = Browser::start("en").await;
    browser.allow_scripts(true).await;
    browser.open(&owner.url(&format!("{path}/{id}/settings"))).await;

    let toggle = "(field => (field.nextSibling.click(), [field.type, field.nextSibling.textContent]))\
                  (document.getElementById('password'))";
    assert_eq!(browser.value(toggle).await, json!(["text", "Hide"]));
    assert_eq!(browser.value(toggle).await, json!(["password", "Show"]));
    browser.sign_in(OWNER).await;

    // The test cannot read the real clipboard.
    let copy = "(navigator.clipboard.writeText = async text => window.copied = text, \
                document.querySelector('#client_id + button').click(), window.copied)";
    assert_eq!(browser.value(copy).await, id);
    browser.sees("Copied").await;
    browser.check("application-copy").await;
}
