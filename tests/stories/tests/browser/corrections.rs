//! An administrator corrects an address and a name, and removes a leaver everywhere.

use serde_json::json;
use stories::Platform;
use testkit::eventually;

use crate::{browser::Browser, members::id_of};

async fn signed_in(platform: &Platform, email: &str, next: &str) -> Browser {
    let browser = Browser::start("en").await;
    browser.open(&platform.anonymous().url(&format!("/sign-in?next={next}"))).await;
    browser.sign_in(email).await;
    browser
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn corrections_of_an_address_and_a_name_in_a_browser() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let ada = platform.member(&owner, &root, "ada@hillside.example", "user").await;
    let wrong = owner.invite(&root, "bbo@hillside.example", "approver").await;
    let path = format!("/organisations/{root}/invitations/{wrong}");
    let browser = signed_in(&platform, stories::OWNER, &path).await;

    browser.press("Correct the email").await;
    browser.fill("email", "bob@hilside.example").await;
    browser.press("Revoke and invite").await;
    browser.sees("Did you mean hillside.example?").await;
    browser.check("correct-email").await;
    assert_eq!(owner.state_of(&wrong).await, "pending");
    browser.tick("hilside.example").await;
    browser.press("Revoke and invite").await;
    browser.sees("bob@hilside.example is invited.").await;
    browser.sees("Approver").await;
    assert_eq!(owner.state_of(&wrong).await, "revoked");

    let member = format!("/organisations/{root}/members/{}", id_of(&ada).await);
    browser.open(&platform.anonymous().url(&format!("{member}/name"))).await;
    browser.press("Propose the name").await;
    browser.sees("Enter another name").await;
    browser.check("propose-name").await;
    browser.fill("display_name", "Ada King").await;
    browser.press("Propose the name").await;
    browser.sees("The name is proposed").await;
    let link = eventually("the proposal arrives", async || {
        let texts = platform.texts_mailed_to("ada@hillside.example").await.join(" ");
        texts.split_whitespace().find(|word| word.contains("/confirm-name/")).map(str::to_owned)
    })
    .await;
    browser.open(&link).await;
    browser.sees("ABC Holdings proposes to correct your name to Ada King.").await;
    browser.check("confirm-name").await;
    browser.press("Use this name").await;
    browser.sees("Your name is changed").await;
    eventually("the organisation has the name", async || {
        let found = owner.get(&format!("/api{member}")).await.expect(200);
        (found["display_name"] == "Ada King").then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn a_leaver_is_removed_everywhere_and_restored_in_a_browser() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let school = owner.create_organisation("Hillside", Some(&root)).await;
    let office = owner.create_organisation("Office", Some(&root)).await;
    platform.member(&owner, &root, "admin@example.com", "admin").await;
    let ada = platform.member(&owner, &root, "ada@example.com", "user").await;
    let id = id_of(&ada).await;
    for (place, role) in [(&school, "admin"), (&office, "owner")] {
        let body = json!({ "user_id": id, "roles": [role] });
        owner.post(&format!("/api/organisations/{place}/members"), &body).await.expect(201);
    }
    let members = format!("/organisations/{root}/members");
    let browser = signed_in(&platform, "admin@example.com", &members).await;

    browser.tick(&id).await;
    browser.press_in_bar("Remove").await;
    browser.sees("removed here, but still a member of: Hillside, Office.").await;
    browser.check("leaver-offer").await;
    browser.press("Remove from these too").await;
    browser.sees("Ada Lovelace (Hillside): removed.").await;
    browser.sees("Ada Lovelace (Office): stays a member.").await;
    assert!(!platform.allows(&ada, &school, "organisations.read").await);

    browser.press("Undo").await;
    browser.sees("Ada Lovelace: is a member again, as Member.").await;
    browser.sees("Ada Lovelace (Hillside): is a member again, as Administrator.").await;

    // The page of a member ends them at once.
    let visitor = platform.anonymous();
    let cookie = visitor.sign_in_at_the_page(stories::OWNER, stories::PASSWORD).await;
    let url = visitor.url(&format!("{members}/{id}"));
    let form = [("action", "remove"), ("recursive", "1")];
    let page = visitor.submit_with_cookie(&url, &form, &cookie).await.page;
    assert!(page.contains("(Office):</strong> removed."), "{page}");
}
