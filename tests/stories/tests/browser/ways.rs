//! Each of these ways once ended in nothing.

use kernel::Duration;
use serde_json::json;
use service::RawSettings;
use stories::{Client, OWNER, PASSWORD, Platform, running_clock};

use crate::{browser::Browser, members::id_of};

async fn signed_in(platform: &Platform, email: &str, next: &str) -> Browser {
    let browser = Browser::start("en").await;
    browser.open(&platform.anonymous().url(&format!("/sign-in?next={next}"))).await;
    browser.sign_in(email).await;
    browser
}

/// Adds the application Payroll, and returns the path of its request for a sign-in.
async fn payroll(owner: &Client, organisation: &str) -> String {
    let new =
        json!({ "display_name": "Payroll", "redirect_urls": ["https://payroll.example/callback"] });
    let created = owner
        .post(&format!("/api/organisations/{organisation}/applications"), &new)
        .await
        .expect(201);
    let client = created["application"]["id"].as_str().expect("an id");
    format!(
        "/oauth2/authorize?redirect_uri=https://payroll.example/callback&response_type=code&scope=openid&state=x&client_id={client}"
    )
}

async fn main_link(browser: &Browser) -> serde_json::Value {
    browser.value("document.querySelector('main a.button').getAttribute('href')").await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn an_expired_link_gets_a_new_one_and_a_used_link_leads_to_the_sign_in() {
    let clock = running_clock();
    let platform = Platform::embedded(RawSettings::default(), Some(clock.clone())).await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("North School", None).await;
    let invitation = json!({ "organisation_id": school, "email": "ada@example.com", "role": "approver", "locale": "de", "personal_message": "Until Monday!" });
    owner.post("/api/organisation-invitations", &invitation).await.expect(201);
    let link = platform.link_mailed_to("ada@example.com").await;
    clock.advance(Duration::days(3));
    platform.nth_mail_to("ada@example.com", 2).await;

    let browser = Browser::start("en").await;
    browser.open(&link).await;
    browser.check("link-expired").await;
    browser.press("English").await;
    let text = browser.text().await;
    assert!(text.contains("North School") && text.contains("Platform owner"), "{text}");
    assert!(!["ada@", "Approver", "Monday"].iter().any(|it| text.contains(it)), "{text}");
    browser.press("Send me a new link").await;
    browser.sees("A new link is on its way").await;
    let link = platform.nth_link_mailed_to("ada@example.com", 3).await;
    browser.open(&link).await;
    browser.sees("Until Monday!").await;
    platform.anonymous().enrol(&link, "Ada Lovelace", PASSWORD).await;
    browser.open(&link).await;
    browser.press("Sign in").await;
    browser.sign_in("ada@example.com").await;

    // The language of the account goes before that of a link, and the switch changes it.
    browser.sees("Ihre Organisationen").await;
    browser.press("English").await;
    browser.open(&platform.anonymous().url("/?language=de")).await;
    browser.sees("Your organisations").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn people_who_wait_or_are_suspended_learn_why_and_who_can_help() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let north = owner.create_organisation("North School", None).await;
    let south = owner.create_organisation("South School", None).await;
    platform.member(&owner, &south, "grace@example.com", "approver").await;
    let ada = platform.member(&owner, &north, "ada@example.com", "user").await;
    let id = id_of(&ada).await;
    owner
        .patch(
            &format!("/api/organisations/{south}"),
            &json!({ "invitation_policy": { "approval_required": true } }),
        )
        .await
        .expect(200);
    let invitation = owner.invite(&south, "ada@example.com", "user").await;
    platform.nth_mail_to("ada@example.com", 2).await;
    ada.set_state(&invitation, "accepted").await.expect(200);
    assert!(platform.nth_mail_to("ada@example.com", 3).await.starts_with("Waiting for approval"));
    assert!(
        platform.nth_mail_to("grace@example.com", 2).await.contains("Invited by: Platform owner")
    );
    owner
        .patch(
            &format!("/api/organisations/{north}/members/{id}"),
            &json!({ "status": "suspended" }),
        )
        .await
        .expect(200);

    let browser = signed_in(&platform, "ada@example.com", "/").await;
    browser.sees("ask Platform owner, who invited you.").await;
    browser.sees("An administrator of this organisation can resume your membership.").await;
    assert!(!browser.text().await.contains("You do not belong to an organisation"));
    browser.check("home-of-waiting").await;

    owner.patch(&format!("/api/users/{id}"), &json!({ "status": "suspended" })).await.expect(200);
    browser.open(&platform.anonymous().url("/sign-in")).await;
    browser.sign_in("ada@example.com").await;
    browser
        .sees("Your account is suspended. For help, contact the people who run this platform.")
        .await;
    let wrong =
        platform.anonymous().try_sign_in("ada@example.com", "not her password at all").await;
    assert!(!wrong.body.to_string().contains("suspended"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn an_application_is_asked_for_and_reached_from_another_browser() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("North School", None).await;
    let other = owner.create_organisation("South School", None).await;
    let role = json!({ "key": "pupil", "display_name": "Pupil", "permissions": [] });
    owner.post(&format!("/api/organisations/{school}/roles"), &role).await.expect(201);
    let ada = platform.member(&owner, &school, "ada@example.com", "pupil").await;
    let invitation = owner.invite(&other, "ada@example.com", "user").await;
    platform.nth_mail_to("ada@example.com", 2).await;
    ada.set_state(&invitation, "accepted").await.expect(200);
    let request = platform.anonymous().url(&payroll(&owner, &school).await);

    let first = Browser::start("en").await;
    first.open(&request).await;
    first.press("Deutsch").await;
    first.press("English").await;
    first.fill("email", "ada@example.com").await;
    first.press("I have forgotten my password").await;
    first.press("Send the link").await;
    let second = Browser::start("en").await;
    second.open(&platform.nth_link_mailed_to("ada@example.com", 3).await).await;
    for field in ["password", "password_again"] {
        second.fill(field, "an old grey mare at noon").await;
    }
    second.press("Save and sign in").await;
    second.sees("Your new password is saved").await;
    assert_eq!(main_link(&second).await, "https://payroll.example");

    second.open(&request).await;
    second.press("Ask for access").await;
    second.sees("Ask for access to Payroll").await;
    assert!(!second.text().await.contains("South School"));
    second.check("ask-for-application").await;
    second.press("Send the request").await;
    second.sees("Back to Payroll").await;
    assert_eq!(main_link(&second).await, "https://payroll.example");
    let asked =
        owner.get(&format!("/api/access-requests?organisation_id={school}")).await.expect(200);
    let path = format!(
        "/api/access-requests/{}",
        asked["access_requests"][0]["id"].as_str().expect("an id")
    );
    owner.patch(&path, &json!({ "status": "approved" })).await.expect(200);
    second.open(&platform.anonymous().url(&path.replace("/api", ""))).await;
    second.sees("It was approved.").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn members_closed_organisations_and_people_who_have_left_are_found() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let trust = owner.create_organisation("Northern Trust", None).await;
    let school = owner.create_organisation("Northern School", Some(&trust)).await;
    owner
        .patch(&format!("/api/organisations/{school}"), &json!({ "archived": true }))
        .await
        .expect(200);
    let ada = platform.member(&owner, &trust, "ada@example.com", "user").await;

    let browser = signed_in(&platform, OWNER, &format!("/invite/{trust}")).await;
    browser.fill("email", "ada@example.com").await;
    browser.choose_option("Approver").await;
    browser.press("Invite").await;
    browser.sees("Members need no invitation").await;
    assert!(platform.allows(&ada, &trust, "requests.decide").await);

    browser.open(&platform.anonymous().url(&format!("/invite/{trust}"))).await;
    browser.fill("email", "ada@example.com").await;
    browser.choose_option("Owner").await;
    browser.press("Invite").await;
    browser.sees("is invited").await;
    assert!(!platform.allows(&ada, &trust, "owners.manage").await);

    browser.search("northern").await;
    browser.sees("closed").await;
    browser.check("search").await;
    browser.press("Northern School").await;
    browser.sees("closed").await;

    owner
        .delete(&format!("/api/organisations/{trust}/members/{}", id_of(&ada).await))
        .await
        .expect(204);
    browser.open(&platform.anonymous().url(&format!("/organisations/{trust}/history"))).await;
    browser.fill("who", "babbage").await;
    browser.press("Search").await;
    browser.sees("Nobody was found.").await;
    browser.fill("who", "lovelace").await;
    browser.press("Search").await;
    browser.press("Last 7 days").await;
    browser.sees("Platform owner removed Ada Lovelace.").await;
    assert!(!browser.text().await.contains("Northern School"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn a_new_address_waits_visibly_and_the_platform_owner_can_set_one() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("North School", None).await;
    let id = id_of(&platform.member(&owner, &school, "ada@example.com", "user").await).await;
    let ada = signed_in(&platform, "ada@example.com", "/account").await;
    ada.press("Change my email").await;
    ada.fill("new_email", "ada@new.example").await;
    ada.fill("email_password", PASSWORD).await;
    ada.press("Send the link").await;
    platform.nth_mail_to("ada@new.example", 1).await;
    ada.press("Resend").await;
    ada.check("account-with-waiting-address").await;

    let other = Browser::start("en").await;
    other.open(&platform.nth_link_mailed_to("ada@new.example", 2).await).await;
    other.sees("sign in with your current one").await;
    ada.press("Cancel the change").await;
    ada.sees("The change is cancelled.").await;

    other.open(&platform.anonymous().url(&format!("/sign-in?next=/platform/users/{id}"))).await;
    other.sign_in(OWNER).await;
    other.press("Replace the email address").await;
    other.fill("new_email", "ada@found.example").await;
    other.fill("own_password", PASSWORD).await;
    other.press("Set the new address").await;
    other.sees("Unless somebody objects, that happens tomorrow.").await;
    ada.open(&platform.nth_link_mailed_to("ada@example.com", 3).await).await;
    ada.press("Keep my address").await;
    ada.sees("Your account keeps its address").await;
}
