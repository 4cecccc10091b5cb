use stories::{OWNER, Process};
use testkit::HttpSink;

use super::*;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_trial_sign_in_shows_the_claims_and_changes_no_account() {
    let staff = Staff::set().await;
    let grace = staff.with_password().await;
    staff.scene.owner.patch(&staff.path, &json!({"trusts_mfa": true})).await.expect(200);
    // Its creation time separates her own sign-ins from the trials.
    let marker = json!({"display_name": "Marker"});
    let marker = staff.scene.owner.post("/api/organisations", &marker).await.expect(201);
    let before = eventually("her sign-in is recorded", async || {
        Some(staff.user(&grace).await).filter(|it| it["last_sign_in_at"].is_string())
    })
    .await;
    let path = staff.path.replace("/api/", "/platform/");
    let mut browser = staff.browser();
    browser.sign_in_with_password(OWNER).await;
    let mut press = async |action, changes| {
        staff.entra.answer_with(grace_with(changes), Signature::Genuine);
        browser.submit(&path, &[("action", action)]).await
    };
    let untested = press("check", json!({})).await;
    assert_says(&untested, 200, ">Warning<");
    assert_says(&untested, 200, "Finish with a trial sign-in");

    assert_says(&press("trial", json!({"aud": "another"})).await, 200, "Invalid audiences");
    assert_says(&press("check", json!({})).await, 200, "the trial sign-in failed");
    assert_says(&press("trial", json!({"xms_edov": null})).await, 200, "is unverified");
    let foreign = press("trial", json!({"email": OWNER})).await;
    assert_says(&foreign, 200, "is outside the");
    assert!(!foreign.body.contains("is not verified"));

    let passed = press("trial", json!({"department": "<b>HR"})).await;
    for text in ["department", "is verified", "remove the password", "would stay", "had no amr"] {
        assert_says(&passed, 200, text);
    }
    assert!(!passed.body.contains("<b>HR") && !passed.body.contains("<code>nonce"));
    assert!(!press("check", json!({})).await.body.contains(">Fails<"));
    // Her sign-ins from before the trials are recorded in the background, one by one.
    let mut after = staff.user(&grace).await;
    assert!(after["last_sign_in_at"].as_str() <= marker["created_at"].as_str(), "{after}");
    after["last_sign_in_at"] = before["last_sign_in_at"].clone();
    assert_eq!(after, before);
    assert_says(&browser.open("/account").await, 200, OWNER);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn https_proxy_applies_to_sso_and_sms_once_the_setting_is_on() {
    let staff = Staff::on(Platform::up(&[]).await).await;
    let provider = stories::free_address();
    let directory = json!({"display_name": "Far", "issuer": format!("https://{provider}"), "client_id": "a", "client_secret": "b", "domains": ["far.example"]});
    staff.scene.owner.post("/api/directories", &directory).await.expect(201);
    let sms_gateway = stories::free_address();
    let sms_url = format!("https://{sms_gateway}/sms");
    let folder = staff.scene.platform.folder().join("data").display().to_string();
    for (setting, no_proxy, is_used) in
        [("false", ".lan", false), ("true", "127.0.0.1", false), ("true", ".lan", true)]
    {
        let (proxy, url) = HttpSink::start(&["502 No"]).await;
        let variables = [
            ("USHER_USE_HTTPS_PROXY", setting),
            ("HTTPS_PROXY", &url),
            ("NO_PROXY", no_proxy),
            ("USHER_SMS_URL", &sms_url),
        ];
        let ended = Process::run(
            &["doctor", "--data-dir", &folder, "--sms-to", "+447700900123"],
            &variables,
            "",
        )
        .await;
        let printed = String::from_utf8_lossy(&ended.stdout);
        assert_eq!(printed.contains("✓ outbound proxy"), setting == "true", "{printed}");
        for tunnel in [&provider, &sms_gateway].map(|it| format!("CONNECT {it} ")) {
            assert_eq!(
                proxy.got().iter().any(|it| it.head.starts_with(&tunnel)),
                is_used,
                "{printed}"
            );
        }
    }
}
