//! Access requests with a browser alone: members ask for more, and others decide.

use serde_json::json;
use stories::{PASSWORD, Platform};

use crate::browser::Browser;

/// Signs in, and opens a page.
async fn sign_in(browser: &Browser, platform: &Platform, email: &str, path: &str) {
    let url = |path: &str| platform.anonymous().url(path);
    browser.open(&url("/")).await;
    if browser.text().await.contains("Requests") {
        browser.press("Sign out").await;
    }
    browser.open(&url(&format!("/sign-in?next={path}"))).await;
    browser.sign_in(email).await;
    browser.sees("Requests").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn an_approver_decides_about_a_role_and_a_service() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("Springfield School", None).await;
    let ada = platform.member(&owner, &school, "ada@example.com", "user").await;
    platform.member(&owner, &school, "approver@example.com", "approver").await;
    let browser = Browser::start("en").await;
    let at = format!("/organisations/{school}");

    sign_in(&browser, &platform, stories::OWNER, &format!("{at}/applications")).await;
    browser.check("applications-empty").await;
    browser.press("Add an application").await;
    browser.fill("display_name", "Timetable").await;
    browser.fill("redirect_urls", "http:/timetable.example.com").await;
    browser.press("Add an application").await;
    browser.sees("is not a web address").await;
    browser.check("application-errors").await;
    browser.fill("redirect_urls", "https://timetable.example.com/").await;
    // This removes the tick, so that nobody has access.
    browser.choose_option("Give me access").await;
    browser.press("Add an application").await;
    browser.sees("Usher cannot show it again.").await;
    browser.check("application-secret").await;

    sign_in(&browser, &platform, "ada@example.com", "/requests").await;
    browser.check("requests-empty").await;
    browser.press("Ask for another role or application").await;
    browser.check("ask").await;
    browser.press("Send the request").await;
    browser.sees("Choose what you need.").await;
    browser.choose_option("Decides on requests").await;
    browser.fill("reason", "I look after new colleagues.").await;
    browser.press("Send the request").await;
    browser.sees("Nobody has decided yet.").await;
    browser.check("request-own").await;
    browser.open(&platform.anonymous().url(&format!("{at}/requests/new"))).await;
    browser.choose_option("Timetable").await;
    browser.press("Send the request").await;
    browser.sees("Nobody has decided yet.").await;

    sign_in(&browser, &platform, "approver@example.com", "/requests").await;
    browser.check("requests").await;
    browser.press("Ada Lovelace asks for the role Approver").await;
    browser.sees("I look after new colleagues.").await;
    browser.press("Approve").await;
    // The next request follows by itself.
    browser.sees("Ada Lovelace asks for access to Timetable").await;
    browser.press("Reject").await;
    browser.sees("Enter a reason.").await;
    browser.press("Approve").await;
    browser.sees("It was approved.").await;
    browser.check("request-approved").await;

    assert!(platform.allows(&ada, &school, "requests.decide").await);
    let applications = owner.get(&format!("/api{at}/applications")).await.expect(200);
    let timetable = applications["applications"][0]["id"].as_str().expect("an id").to_owned();
    let path = format!("/api{at}/applications/{timetable}/access");
    let access = owner.get(&path).await.expect(200);
    assert_eq!(access["access"][0]["email"], "ada@example.com");

    // The owner takes the access away again.
    sign_in(&browser, &platform, stories::OWNER, &format!("{at}/applications")).await;
    browser.press("Timetable").await;
    browser.check("application").await;
    browser.press("Ada Lovelace").await;
    browser.check("application-member").await;
    browser.press("Remove access").await;
    browser.press("Remove now").await;
    browser.sees("Nobody has access yet.").await;
    browser.fill("query", "ada").await;
    browser.press("Search").await;
    browser.check("application-search").await;
    assert_eq!(owner.get(&path).await.expect(200)["access"], json!([]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn support_decides_where_nobody_else_can() {
    let platform = Platform::on_sqlite().await;
    let support = platform.owner().await;
    let school = support.create_organisation("Springfield School", None).await;
    let head = platform.member(&support, &school, "head@example.com", "owner").await;
    let leaving = format!("/api/organisations/{school}/members/me");
    support.delete(&leaving).await;
    let rules = json!({ "invitation_policy": { "approval_required": true } });
    head.patch(&format!("/api/organisations/{school}"), &rules).await.expect(200);
    head.invite(&school, "bob@example.com", "user").await;
    let link = platform.link_mailed_to("bob@example.com").await;
    platform.anonymous().enrol(&link, "Bob", PASSWORD).await;

    let browser = Browser::start("en").await;
    // The only person who could decide has invited Bob.
    sign_in(&browser, &platform, "head@example.com", "/requests").await;
    browser.sees("No requests are waiting for your decision.").await;
    let requests = format!("/organisations/{school}/requests");
    browser.open(&platform.anonymous().url(&requests)).await;
    browser.press("Bob wants to join with the role Member").await;
    browser.sees("somebody else must decide").await;
    sign_in(&browser, &platform, stories::OWNER, "/requests").await;
    browser.sees("Waiting for your decision").await;
    assert!(!browser.text().await.contains("nobody there can decide"));
    browser.check("requests-of-support").await;
    browser.press("Bob wants to join with the role Member").await;
    browser.press("Approve").await;
    browser.sees("It was approved.").await;
    let bob = platform.anonymous().sign_in("bob@example.com", PASSWORD).await;
    assert!(platform.allows(&bob, &school, "organisations.read").await);
}
