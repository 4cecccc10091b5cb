//! The people who run the platform: they are invited like everybody else, and help all organisations.

use serde_json::json;
use stories::{PASSWORD, Platform};

use crate::browser::Browser;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn support_staff_are_invited_and_see_the_requests_of_all_organisations() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let mut asked = Vec::new();
    for (name, email) in [("ABC Holdings", "ada@example.com"), ("XYZ", "bob@example.com")] {
        let root = owner.create_organisation(name, None).await;
        let member = platform.member(&owner, &root, email, "user").await;
        let request = json!({ "organisation_id": root, "role": "approver", "reason": "Please." });
        let request = member.post("/api/access-requests", &request).await.expect(201);
        asked.push(request["id"].clone());
    }
    let (browser, home) = (Browser::start("en").await, platform.anonymous().url("/"));
    browser.open(&format!("{home}sign-in")).await;
    browser.sign_in(stories::OWNER).await;
    browser.press("Manage the platform").await;
    browser.press("Staff").await;
    browser.press("Invite people").await;
    browser.sees("Email addresses").await;
    browser.fill("email", "Sue <sue@example.com>").await;
    browser.choose_option("Support").await;
    browser.press("Invite").await;
    browser.sees("sue@example.com is invited").await;

    let sue = Browser::start("en").await;
    sue.open(&platform.link_mailed_to("sue@example.com").await).await;
    sue.sees("Join Usher").await;
    sue.fill("password", PASSWORD).await;
    sue.fill("password_again", PASSWORD).await;
    sue.press("Accept and join").await;
    sue.open(&format!("{home}platform")).await;
    sue.sees("ABC Holdings").await;
    sue.sees("XYZ").await;
    sue.check("platform-requests").await;
    let support = platform.anonymous().sign_in("sue@example.com", PASSWORD).await;
    let listed = support.get("/api/access-requests").await.expect(200);
    let listed = listed["access_requests"].as_array().expect("a list").iter();
    assert_eq!(listed.map(|request| request["id"].clone()).collect::<Vec<_>>(), asked);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_pages_of_the_platform_are_free_of_barriers() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let long = "Association of the Very Long Names of Universities, Schools and Kindergartens";
    let root = owner.create_organisation(long, None).await;
    let ada = platform.member(&owner, &root, "ada@example.com", "user").await;
    let me = ada.get("/api/me").await.expect(200);
    let user = format!("/platform/users/{}", me["id"].as_str().expect("an id"));
    for language in ["en", "de"] {
        let browser = Browser::start(language).await;
        let german = language == "de";
        let url = |path: &str| platform.anonymous().url(path);
        browser.open(&url("/sign-in?next=/platform")).await;
        browser.sign_in(stories::OWNER).await;
        browser.sees(if german { "E-Mails nach Ergebnis" } else { "Emails by outcome" }).await;
        browser.press(if german { "Personen" } else { "People" }).await;
        browser.sees("ada@example.com").await;
        for (name, path) in [
            ("platform-users", "/platform/users"),
            ("platform-user", &*user),
            ("platform-members", "/organisations/00000000-0000-0000-0000-000000000000"),
            ("platform-service-accounts", "/platform/service-accounts"),
            ("platform-deliveries", "/platform/deliveries"),
            ("platform-suppressions", "/platform/suppressions"),
            ("platform-new-suppression", "/platform/suppressions/new"),
        ] {
            browser.open(&url(path)).await;
            browser.check(name).await;
        }
        browser.open(&url("/platform/deliveries")).await;
        browser
            .press(if german {
                "Einladung an eine Person ohne Konto"
            } else {
                "Invitation to somebody without an account"
            })
            .await;
        browser.check("platform-delivery").await;
        browser.open(&url("/platform/service-accounts")).await;
        browser
            .press(if german { "Dienstkonto anlegen" } else { "Create a service account" })
            .await;
        browser.check("platform-new-service-account").await;
        browser.fill("name", &format!("portal-{language}")).await;
        browser.press(if german { "Anlegen" } else { "Create" }).await;
        browser.check("platform-secret").await;
        browser.press(if german { "Ich habe es kopiert" } else { "I have copied it" }).await;
        browser.check("platform-service-account").await;
    }
}
