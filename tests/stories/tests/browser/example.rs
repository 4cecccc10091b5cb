//! The example application of `usher up`, with which `docs/tutorial.md` ends.

use serde_json::json;
use stories::Platform;

use crate::browser::Browser;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_tour_ends_with_signing_in_to_the_example_application() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let child = owner.create_organisation("ABC Holdings - Child 1", Some(&root)).await;
    platform.member(&owner, &child, "ada@example.com", "user").await;
    let here = owner.url("/example");
    let example = json!({
        "display_name": "Example",
        "public": true,
        "open": true,
        "redirect_urls": [format!("{here}/callback")],
        "logout_urls": [here],
    });
    let path = format!("/api/organisations/{root}/applications");
    let created = owner.post(&path, &example).await.expect(201);
    let client_id = created["application"]["id"].as_str().expect("an id");

    let ada = Browser::start("en").await;
    ada.open(&here).await;
    ada.check("example-start").await;
    ada.open(&format!("{here}?client_id={client_id}")).await;
    ada.press("Sign in with Usher").await;
    ada.sign_in("ada@example.com").await;
    ada.press("Continue").await;
    ada.sees("You are signed in as ada@example.com").await;
    ada.sees("\"name\": \"Ada Lovelace\"").await;
    ada.check("example").await;

    // Afterwards, the example still knows its client ID, and Usher asks for the password again.
    ada.press("Sign out").await;
    ada.press("Sign in with Usher").await;
    ada.sees("Password").await;
}
