//! An administrator runs an organisation with a browser alone.

use stories::Platform;

use crate::browser::Browser;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium: cargo xtask test"]
async fn an_administrator_invites_promotes_and_removes_people() {
    let platform = Platform::on_sqlite().await;
    let (browser, home) = (Browser::start("en").await, platform.anonymous().url("/"));
    browser.open(&home).await;
    browser.check("start").await;
    browser.sign_in(stories::OWNER).await;
    browser.sees("Get started").await;
    browser.check("first-start").await;
    browser.press("Create your first organisation").await;
    browser.press("Create").await;
    browser.sees("Enter your name.").await;
    browser.check("first-organisation-errors").await;
    browser.fill("display_name", "ABC Holdings").await;
    browser.fill("your_name", "Grace Hopper").await;
    browser.press("Create").await;
    // The bar has the name now. So do invitations.
    browser.sees("Grace Hopper").await;
    browser.press("Home").await;
    browser.press("Invite people").await;
    browser.fill("email", "Eve <eve@example.com>").await;
    browser.press("Invite").await;
    browser.sees("eve@example.com is invited").await;

    // Eve is invited once more, and then no longer.
    browser.open(&home).await;
    browser.press("ABC Holdings").await;
    browser.press("Invitations").await;
    browser.press("Eve").await;
    browser.press("Resend").await;
    platform.nth_mail_to("eve@example.com", 2).await;
    browser.press("Revoke").await;
    browser.press("Revoke now").await;
    browser.sees("Revoked").await;

    let owner = platform.owner().await;
    let organisations = owner.get("/api/organisations").await.expect(200);
    let root = organisations["organisations"][0]["id"].as_str().expect("an id").to_owned();
    let ada = platform.member(&owner, &root, "ada@example.com", "user").await;
    browser.press("Members").await;
    browser.fill("query", "ada@").await;
    browser.press("Search").await;

    browser.press("Ada Lovelace").await;
    browser.press("Grant the role Approver").await;
    browser.press("Grant it now").await;
    browser.sees("Ada Lovelace now has the role Approver.").await;
    browser.press("Remove the role Approver").await;
    browser.sees("Ada Lovelace no longer has the role Approver.").await;
    browser.press("Suspend").await;
    browser.press("Suspend now").await;
    browser.sees("suspended").await;
    assert!(!platform.allows(&ada, &root, "organisations.read").await);
    browser.press("Resume").await;
    browser.press("Remove from the organisation").await;
    browser.press("Remove now").await;
    browser.sees("Ada Lovelace: removed.").await;
    browser.sees("owner@example.com").await;
    browser.check("member-removed").await;
    let me = ada.get("/api/me").await.expect(200);
    let id = me["id"].as_str().expect("an id");
    browser.open(&format!("{home}organisations/{root}/members/{id}")).await;
    browser.sees("This person is no longer a member").await;
    browser.check("member-gone").await;
    browser.press("Go to the members").await;
    browser.sees("One person").await;
    let members = owner.get(&format!("/api/organisations/{root}/members")).await.expect(200);
    assert_eq!(members["members"].as_array().expect("a list").len(), 1, "{members}");
}
