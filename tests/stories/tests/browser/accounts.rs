//! A person's whole life with an account, in a browser and on real servers.

use stories::{PASSWORD, Platform};

use crate::browser::Browser;

/// Returns the link in mail number `count` to an address.
async fn link(platform: &Platform, email: &str, count: usize) -> String {
    let text = platform.nth_mail_to(email, count).await;
    let mut words = text.split_whitespace();
    words.find(|word| word.starts_with("http")).expect("a link").to_owned()
}

const NEW_PASSWORD: &str = "an old grey mare 7";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis, Chromium: cargo xtask test"]
async fn a_person_enrols_forgets_the_password_moves_and_leaves() {
    let platform = Platform::on_real_servers().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    owner.invite(&root, "ada@example.com", "user").await;
    let (browser, home) = (Browser::start("en").await, platform.anonymous().url("/"));

    browser.open(&link(&platform, "ada@example.com", 1).await).await;
    browser.check("invitation").await;
    browser.fill("given_name", "Ada").await;
    browser.fill("family_name", "Lovelace").await;
    browser.fill("password", "short").await;
    browser.press("Accept and join").await;
    browser.sees("Enter the same password twice.").await;
    browser.check("invitation-errors").await;
    browser.fill("password", PASSWORD).await;
    browser.fill("password_again", PASSWORD).await;
    browser.press("Accept and join").await;
    browser.sees("Welcome to ABC Holdings").await;
    browser.check("welcome").await;

    browser.open(&home).await;
    browser.sees("Your organisations").await;
    browser.check("home").await;
    browser.press("Ada Lovelace").await;
    browser.press("Your account").await;
    browser.check("account").await;
    browser.press("Change my email").await;
    browser.fill("new_email", "ada@new.example").await;
    browser.fill("email_password", PASSWORD).await;
    browser.press("Send the link").await;
    browser.sees("Check the inbox of ada@new.example").await;
    browser.check("account-notice").await;
    let confirming = link(&platform, "ada@new.example", 1).await;
    browser.open(&confirming).await;
    browser.check("confirm-address").await;
    browser.press("Confirm this address").await;
    browser.sees("Your address is confirmed").await;
    browser.check("address-confirmed").await;
    browser.open(&confirming).await;
    browser.sees("This link no longer works").await;
    browser.check("link-used").await;

    browser.open(&home).await;
    browser.press("Ada Lovelace").await;
    browser.press("Sign out").await;
    browser.press("Sign in").await;
    browser.check("sign-in").await;
    browser.press("I have forgotten my password").await;
    browser.check("forgotten-password").await;
    browser.fill("email", "ada@new.example").await;
    browser.press("Send the link").await;
    browser.sees("Check your email").await;
    browser.check("link-sent").await;
    browser.open(&link(&platform, "ada@new.example", 2).await).await;
    browser.check("new-password").await;
    browser.fill("password", NEW_PASSWORD).await;
    browser.fill("password_again", NEW_PASSWORD).await;
    browser.press("Save and sign in").await;
    browser.sees("Your organisations").await;

    // The mail to the earlier address undoes the change. But the new one wants to keep the account.
    browser.open(&link(&platform, "ada@example.com", 2).await).await;
    browser.check("undo-address").await;
    browser.press("Undo the change").await;
    browser.sees("Nobody can sign in for 24 hours").await;
    browser.check("address-waiting").await;
    browser.open(&link(&platform, "ada@new.example", 4).await).await;
    browser.check("keep-account").await;
    browser.press("Keep my account").await;
    browser.sees("An administrator decides").await;
    let found = owner.get("/api/users?query=ada@new.example").await.expect(200);
    let id = found["users"][0]["id"].as_str().expect("an id").to_owned();
    let decision = serde_json::json!({ "email": "ada@example.com" });
    owner.patch(&format!("/api/users/{id}"), &decision).await.expect(200);
    browser.open(&link(&platform, "ada@example.com", 4).await).await;
    browser.fill("password", PASSWORD).await;
    browser.fill("password_again", PASSWORD).await;
    browser.press("Save and sign in").await;
    browser.sees("Your organisations").await;

    browser.press("Ada Lovelace").await;
    browser.press("Your account").await;
    browser.press("Delete my account").await;
    browser.fill("erase_password", PASSWORD).await;
    browser.press("Delete my account for good").await;
    browser.sees("Your account is deleted").await;
    browser.check("erased").await;
    assert_eq!(platform.anonymous().try_sign_in("ada@example.com", PASSWORD).await.status, 401);
    let members = owner.get(&format!("/api/organisations/{root}/members")).await.expect(200);
    assert_eq!(members["members"].as_array().expect("a list").len(), 1, "{members}");
}
