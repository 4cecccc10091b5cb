//! The whole life of a member's rights, in a browser.

use serde_json::json;
use stories::{Client, Platform};
use testkit::eventually;

use crate::browser::Browser;

async fn sign_in(browser: &Browser, platform: &Platform, email: &str, next: &str) {
    browser.open(&platform.anonymous().url(&format!("/sign-in?next={next}"))).await;
    browser.sign_in(email).await;
}

pub async fn id_of(client: &Client) -> String {
    client.get("/api/me").await.expect(200)["id"].as_str().expect("an id").to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn a_member_gets_roles_an_end_an_approval_and_leaves() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let child = owner.create_organisation("Springfield School", Some(&root)).await;
    let second = platform.member(&owner, &root, "grace@example.com", "admin").await;
    let ada = platform.member(&owner, &child, "ada@example.com", "user").await;
    owner.invite(&child, "eve@example.com", "user").await;
    let members = format!("/organisations/{child}/members");
    let id = id_of(&ada).await;
    let url = |path: &str| platform.anonymous().url(path);
    let browser = Browser::start("en").await;
    sign_in(&browser, &platform, stories::OWNER, &members).await;

    browser.sees("2 people").await;
    browser.check("members-full").await;
    browser.choose("state", "Invited").await;
    browser.press("Search").await;
    browser.sees("One person").await;
    browser.fill("query", "nobody").await;
    browser.press("Search").await;
    browser.sees("Nobody was found.").await;
    browser.press("Show everybody").await;
    browser.fill("query", "love").await;
    browser.press("Search").await;
    browser.press("Ada Lovelace").await;

    let buttons = "[...document.querySelectorAll('main :is(button, .button)')]\
        .filter(it => it.checkVisibility()).map(it => it.textContent)";
    assert_eq!(browser.value(buttons).await, json!(["Actions", "Change roles"]));
    browser.press("Grant the role Approver").await;
    browser.press("Grant it now").await;
    browser.press("Remove the role Approver").await;
    browser.press("Set a last day").await;
    browser.press("Save").await;
    browser.sees("Enter today or a later day.").await;
    browser.check("member-error").await;
    let address = format!("/api/organisations/{child}/members/{id}");
    owner.patch(&address, &json!({ "expires_at": "2199-12-31T23:59:59Z" })).await.expect(200);
    browser.open(&url(&format!("{members}/{id}"))).await;
    browser.sees("31 December 2199").await;
    browser.press("Change the last day").await;
    browser.press("No last day").await;

    // Somebody else changes the member while the page is open.
    owner.patch(&address, &json!({ "roles": ["approver", "user"] })).await.expect(200);
    browser.press("Grant the role Administrator").await;
    browser.press("Grant it now").await;
    browser.sees("in the meantime: the role Approver was given.").await;
    browser.press("Remove the role Approver").await;

    // Where the organisation above wants approvals, the button asks for the role.
    let policy = json!({ "invitation_policy": { "approval_required": true } });
    owner.patch(&format!("/api/organisations/{child}"), &policy).await.expect(200);
    browser.open(&url(&format!("{members}/{id}"))).await;
    browser.press("Change roles").await;
    browser.fill("reason", "Ada looks after the school's requests.").await;
    browser.check("member-with-approval").await;
    browser.press("Ask for this role: Approver").await;
    browser.sees("Waiting for approval").await;
    let path = format!("/api/access-requests?organisation_id={child}&requester_id={id}");
    let request = second.get(&path).await.expect(200)["access_requests"][0].clone();
    assert_eq!(request["proposed_by_id"], id_of(&owner).await);
    let request = format!("/api/access-requests/{}", request["id"].as_str().expect("an id"));
    let approve = json!({ "status": "approved" });
    assert_eq!(owner.patch(&request, &approve).await.reason(), "OWN_REQUEST");
    second.patch(&request, &approve).await.expect(200);
    browser.open(&url(&format!("{members}/{id}"))).await;
    browser.press("Remove the role Approver").await;

    // Rights from above are named with their organisation.
    add(&owner, &child, &second).await;
    browser.open(&url(&format!("{members}/{}", id_of(&second).await))).await;
    browser.press("Rights, and where they come from").await;
    browser.sees("As Administrator of ABC Holdings").await;
    browser.check("member-with-rights-from-above").await;

    // Ada sees her own roles, and leaves.
    let own = Browser::start("en").await;
    sign_in(&own, &platform, "ada@example.com", &members).await;
    own.sees("Your roles").await;
    own.check("own-roles").await;
    own.press("Leave this organisation").await;
    own.press("Leave now").await;
    eventually("Ada has left", async || {
        (!platform.allows(&ada, &child, "organisations.read").await).then_some(())
    })
    .await;
}

/// Makes a person of the root a member of an organisation below it, where no approval is needed any more.
async fn add(owner: &Client, organisation: &str, person: &Client) {
    let policy = json!({ "invitation_policy": { "approval_required": false } });
    owner.patch(&format!("/api/organisations/{organisation}"), &policy).await.expect(200);
    let member = json!({ "user_id": id_of(person).await, "roles": ["user"] });
    owner.post(&format!("/api/organisations/{organisation}/members"), &member).await.expect(201);
}
