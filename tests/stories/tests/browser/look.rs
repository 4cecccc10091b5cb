//! An organisation's own look and words.

use std::path::Path;

use serde_json::json;
use stories::{OWNER, Platform};

use crate::browser::Browser;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_look_reaches_all_pages_and_mails_below() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let trust = owner.create_organisation("Northern Trust", None).await;
    let school = owner.create_organisation("North School", Some(&trust)).await;
    let url = |path: &str| platform.anonymous().url(path);
    let browser = Browser::start("en").await;
    browser.open(&url(&format!("/sign-in?next=/organisations/{trust}/settings/look"))).await;
    browser.sign_in(OWNER).await;
    let logo = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/browser/logo.png");
    browser.attach("logo", &logo).await;
    browser.value("document.getElementById('colour').value = '#ffcc00'").await;
    browser.choose("time_zone", "Asia/Tokyo").await;
    browser.press("Save").await;
    browser.sees("Save with #896d00").await;
    browser.check("settings-look-refused").await;

    browser.value("document.getElementById('colour').value = '#0b5d4b'").await;
    browser.press("Preview").await;
    let sign_in = "document.getElementById('sign-in-preview').contentDocument";
    assert_eq!(browser.value(&format!("{sign_in}.querySelector('.logo').naturalWidth")).await, 96);
    let button = format!("getComputedStyle({sign_in}.querySelector('button')).backgroundColor");
    let button = browser.value(&button).await;
    // The second colour is the shade for dark pages.
    assert!(button == "rgb(11, 93, 75)" || button == "rgb(159, 191, 183)", "{button}");
    let email = browser.value("document.getElementById('email-preview').srcdoc").await.to_string();
    assert!(email.contains("base64,iVBOR") && email.contains("color:#0b5d4b"), "{email}");
    browser.press("Save").await;
    browser.sees("Your changes are saved.").await;
    browser.check("settings-look").await;

    let is_branded = async |browser: &Browser| {
        let colour = "getComputedStyle(document.documentElement).getPropertyValue('--accent')";
        let look = browser
            .value(&format!("[document.querySelector('.logo')?.naturalWidth, {colour}]"))
            .await;
        // The second colour is the shade for dark pages.
        assert!([json!([96, "#0b5d4b"]), json!([96, "#9fbfb7"])].contains(&look), "{look}");
    };
    owner.invite(&school, "ada@example.com", "user").await;
    browser.open(&url(&format!("/organisations/{school}/invitations"))).await;
    is_branded(&browser).await;
    let exact_time =
        async || browser.value("document.querySelector('time').title").await.to_string();
    browser.sees("expires in 2 days").await;
    assert!(exact_time().await.contains("JST"));
    owner.patch("/api/me", &json!({ "time_zone": "Asia/Kolkata" })).await.expect(200);
    browser.press("Members").await;
    assert!(exact_time().await.contains("IST"));

    let stranger = Browser::start("en").await;
    stranger.open(&platform.link_mailed_to("ada@example.com").await).await;
    is_branded(&stranger).await;
    stranger.check("invitation-with-logo").await;
    let new =
        json!({ "display_name": "Payroll", "redirect_urls": ["https://payroll.example/callback"] });
    let created =
        owner.post(&format!("/api/organisations/{school}/applications"), &new).await.expect(201);
    let client = created["application"]["id"].as_str().expect("an id");
    stranger.open(&url(&format!("/oauth2/authorize?redirect_uri=https://payroll.example/callback&response_type=code&scope=openid&client_id={client}"))).await;
    is_branded(&stranger).await;

    // The mailbox shows a part of the mail as a `data:` URL.
    stranger.open(&url("/mailbox")).await;
    stranger.press("Platform owner invites you to North School").await;
    let mail = stranger.value("document.querySelector('iframe').srcdoc").await.to_string();
    assert!(
        mail.contains("<img src=\\\"data:image/png;base64,iVBOR")
            && mail.contains("background-color:#0b5d4b"),
        "{mail}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_words_of_a_mail_are_changed_with_fields() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("North School", None).await;
    let page = format!("/organisations/{school}/settings/mails/invitation-new-user");
    let browser = Browser::start("en").await;
    browser.open(&platform.anonymous().url(&format!("/sign-in?next={page}"))).await;
    browser.sign_in(OWNER).await;
    let body = async || {
        browser
            .value("document.getElementById('body').value")
            .await
            .as_str()
            .expect("a text")
            .to_owned()
    };
    let text = body().await;
    assert!(text.contains("Hello {Name of the reader},") && !text.contains("{%"), "{text}");
    browser.fill("body", &text.replace("Hello", "Good morning")).await;
    browser.press("Organisation").await;
    assert!(body().await.ends_with("\n\n{Organisation}"));
    browser.press("Edit the source").await;
    assert!(
        body()
            .await
            .contains("Good morning{% if recipient_name %} {{ recipient_name }}{% endif %},")
    );
    browser.press("Back to the fields").await;
    browser.press("Save").await;
    owner.invite(&school, "ada@example.com", "user").await;
    let mail = platform.nth_mail_to("ada@example.com", 1).await;
    assert!(mail.contains("Good morning,") && !mail.contains("writes:"), "{mail}");

    // With scripts, a field goes to the cursor.
    browser.allow_scripts(true).await;
    browser.open(&platform.anonymous().url(&page)).await;
    browser.value("document.getElementById('body').setSelectionRange(2, 2)").await;
    browser.value("document.querySelector('[value=\"{Roles}\"]').click()").await;
    assert!(body().await.starts_with("# {Roles}You are invited"));
}
