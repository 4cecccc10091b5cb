//! An owner arranges an organisation: the organisations below it, the rights of its users, its rules and its
//! mails.

use stories::Platform;

use crate::browser::Browser;

async fn sign_in(browser: &Browser, platform: &Platform, email: &str) {
    browser.open(&platform.anonymous().url("/sign-in")).await;
    browser.sign_in(email).await;
    browser.sees("Requests").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn users_of_a_root_invite_and_see_people_below() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let page = |path: &str| platform.anonymous().url(&format!("/organisations/{path}"));
    let browser = Browser::start("en").await;
    sign_in(&browser, &platform, stories::OWNER).await;
    browser.open(&page(&root)).await;
    browser.open(&page(&format!("{root}/organisations"))).await;
    browser.check("settings-below-empty").await;
    browser.fill("display_name", "ABC Holdings - Child 1").await;
    browser.press("Create").await;
    browser.sees("ABC Holdings - Child 1").await;
    let below = owner.get(&format!("/api/organisations?parent_id={root}")).await.expect(200);
    let child = below["organisations"][0]["id"].as_str().expect("an id").to_owned();

    // The users of the root see their colleagues and invite others.
    browser.open(&page(&format!("{root}/settings"))).await;
    browser.press("Roles").await;
    browser.check("settings-roles").await;
    browser.press("Member").await;
    browser.check("settings-role").await;
    browser.tick("members.read").await;
    browser.tick("invitations.create").await;
    browser.press("Save").await;
    browser.sees("Your changes are saved.").await;

    // Scenario A: a user of the root invites into the root and into the sub-organisation, and sees both.
    platform.member(&owner, &root, "ada@example.com", "user").await;
    platform.member(&owner, &child, "carl@example.com", "user").await;
    browser.press("Sign out").await;
    sign_in(&browser, &platform, "ada@example.com").await;
    for (organisation, email) in [(&root, "a1@example.com"), (&child, "a2@example.com")] {
        browser.open(&page(&format!("{organisation}/members"))).await;
        browser
            .sees(if organisation == &root { "ada@example.com" } else { "carl@example.com" })
            .await;
        browser.press("Invite people").await;
        browser.fill("email", email).await;
        browser.press("Invite").await;
        platform.link_mailed_to(email).await;
    }

    // Scenario B: a user of the sub-organisation sees its people, and nothing of the root.
    browser.press("Sign out").await;
    sign_in(&browser, &platform, "carl@example.com").await;
    browser.open(&page(&format!("{child}/members"))).await;
    browser.sees("carl@example.com").await;
    let seen = browser.text().await;
    assert!(!seen.contains("ada@example.com"), "{seen}");
    browser.open(&page(&root)).await;
    browser.sees("This does not exist, or you may not see it.").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn an_owner_changes_rules_and_mails_and_moves_and_closes_an_organisation() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let name = "Verwaltungsgemeinschaft der Donaudampfschifffahrtsgesellschaften und Partner";
    let root = owner.create_organisation(name, None).await;
    let other = owner.create_organisation("XYZ", None).await;
    let child = owner.create_organisation("Child 1", Some(&root)).await;
    let page = |path: &str| platform.anonymous().url(&format!("/organisations/{path}"));
    let browser = Browser::start("en").await;
    sign_in(&browser, &platform, stories::OWNER).await;

    browser.open(&page(&format!("{root}/settings"))).await;
    browser.press("Invitation policy").await;
    browser.fill("allowed_domains", "example.com abc").await;
    browser.press("Save").await;
    browser.sees("“abc” is not a domain.").await;
    browser.check("settings-rules-wrong").await;
    browser.fill("allowed_domains", "example.com").await;
    browser.choose("life_hours", "7 days").await;
    browser.press("Save").await;
    browser.sees("Your changes are saved.").await;
    browser.open(&page(&format!("{child}/settings/invitations"))).await;
    browser.sees("example.com").await;
    browser.sees("7 days").await;
    browser.check("settings-rules-inherited").await;

    browser.open(&page(&format!("{root}/settings"))).await;
    browser.press("Emails").await;
    browser.press("Invitation to somebody without an account").await;
    browser.fill("subject", "Come to {{ organisation }}").await;
    browser.press("Preview").await;
    browser.sees("There is no field “organisation”.").await;
    browser.check("settings-mail-wrong").await;
    browser.fill("subject", "Come to {Organisation}").await;
    browser.press("Preview").await;
    browser.sees("Come to ABC Holdings").await;
    browser.check("settings-mail").await;
    browser.press("Save").await;
    browser.sees("customised").await;
    owner.invite(&child, "ada@example.com", "user").await;
    platform.link_mailed_to("ada@example.com").await;
    browser.open(&platform.anonymous().url("/mailbox")).await;
    browser.sees("Come to Child 1").await;

    browser.open(&page(&format!("{child}/settings"))).await;
    browser.press("Move this organisation").await;
    browser.check("settings-move").await;
    browser.press("XYZ").await;
    browser.sees("Move it below XYZ").await;
    browser.check("settings-move-preview").await;
    browser.press("Move it now").await;
    browser.sees("Your changes are saved.").await;
    let moved = owner.get(&format!("/api/organisations/{child}")).await.expect(200);
    assert_eq!(moved["parent_id"], *other);

    browser.press("Close this organisation").await;
    browser.press("Close it now").await;
    browser.sees("This organisation is closed.").await;
    browser.check("settings-closed").await;
    browser.press("Reopen it").await;
    browser.sees("Close this organisation").await;
}
