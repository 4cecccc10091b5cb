//! The page that waits for a code says when no SMS will come.

use serde_json::json;
use service::RawSettings;
use stories::Platform;
use testkit::{
    HttpSink,
    proxy::{Mode, Proxy},
};

use crate::browser::Browser;

const ADA: &str = "ada@example.com";
const REFUSED: &str = "We could not send the SMS to this number.";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_page_says_that_the_sms_gateway_has_refused_the_code() {
    let (gateway, url) = HttpSink::start(&[]).await;
    let (proxy, url) = Proxy::before(&url).await;
    let mut raw = RawSettings::default();
    raw.set("sms_url", url);
    raw.set("sms_countries", "GB");
    raw.set("retry_steps", ["1s"; 20].join(","));
    let platform = Platform::embedded(raw, None).await;
    let owner = platform.owner().await;
    let trust = owner.create_organisation("Trust", None).await;
    let school = owner.create_organisation("School", Some(&trust)).await;
    platform.member(&owner, &school, ADA, "user").await;
    let policy =
        json!({ "sign_in_policy": { "sign_in_factor": "code", "phone_number": "required" } });
    owner.patch(&format!("/api/organisations/{school}"), &policy).await.expect(200);

    let browser = Browser::start("en").await;
    browser.open(&owner.url("/account")).await;
    browser.sign_in(ADA).await;
    browser.fill("code", &platform.nth_code_to(ADA, 1).await).await;
    browser.press("Continue").await;
    browser.fill("phone", "+49 30 23125 000").await;
    browser.press("Continue").await;
    browser.sees("We cannot send SMS to the country of this number.").await;

    // The gateway answers only after the page has loaded.
    proxy.set(Mode::Close);
    browser.allow_scripts(true).await;
    browser.press("Correct the number").await;
    browser.fill("phone", "+44 20 7946 0000\u{e007}").await;
    browser.sees("We have sent").await;
    assert!(!browser.text().await.contains(REFUSED));
    // A health check may take one answer.
    gateway.answer(400, "");
    gateway.answer(400, "");
    proxy.set(Mode::Pass);
    browser.sees(REFUSED).await;
    assert!(!browser.text().await.contains("We have sent"));

    browser.allow_scripts(false).await;
    browser.open(&owner.url("/second-factor")).await;
    browser.sees(REFUSED).await;
    browser.check("sms-refused").await;
}
