//! Invitees join without a password, reach their application, and come back the next day.

use kernel::{Clock, Duration};
use serde_json::{Value, json};
use stories::{PASSWORD, Platform};
use testkit::{Issuer, Signature, eventually};

use crate::{
    application::{Application, Library, claims},
    browser::Browser,
    factors::link_in,
};

pub const EMMY: &str = "emmy@example.com";

/// Starts an application and invites Emmy to it. Returns it with her link.
pub async fn invite(platform: &Platform) -> (Application, String) {
    let owner = platform.owner().await;
    let university = owner.create_organisation("University", None).await;
    let settings = json!({ "display_name": "Studio", "assign_on_invite": true });
    let studio = Application::start(Library::OpenidClient, &owner, &university, settings).await;
    let invitation = json!({
        "organisation_id": university,
        "email": EMMY,
        "first_name": "Emmy",
        "last_name": "Noether",
        "application_id": studio.id,
    });
    owner.post("/api/organisation-invitations", &invitation).await.expect(201);
    (studio, platform.link_mailed_to(EMMY).await)
}

/// Waits until the application shows Emmy with her role and this `acr`. Returns the claims of her ID token.
pub async fn reaches_application(browser: &Browser, acr: &str) -> Value {
    let known = claims(browser).await;
    assert_eq!(known["userinfo"]["email"], EMMY);
    assert_eq!(known["userinfo"]["name"], "Emmy Noether");
    assert_eq!(known["userinfo"]["organisations"][0]["roles"], json!(["user"]));
    let token = &known["id_token"];
    assert_eq!(token["acr"], acr);
    assert!(!token["amr"].to_string().contains("pwd"), "{token}");
    token.clone()
}

/// Lets a day pass, which ends the idle session, and goes from the application to Usher's sign-in page.
pub async fn come_back_next_day(browser: &Browser, platform: &Platform, application: &Application) {
    platform.clock.as_ref().expect("a clock").advance(Duration::days(1));
    browser.open(&application.url).await;
    browser.press("Sign in").await;
}

/// Joins from an invitation's link. Returns one of the recovery codes.
async fn join_with_passkey(browser: &Browser, link: &str) -> String {
    browser.allow_scripts(true).await;
    browser.open(link).await;
    browser.check("invitation-passkey").await;
    browser.allow_scripts(true).await;
    browser.fill("given_name", "Amalie").await;
    browser.press("Join with a passkey").await;
    browser.press("Create a passkey").await;
    browser.sees("Your recovery codes").await;
    let code = browser.value("document.querySelector('#recovery-codes code').textContent").await;
    browser.press("I have saved them").await;
    browser.sees("Confirm your name").await;
    assert_eq!(browser.value("given_name.value").await, "Amalie");
    browser.fill("given_name", "Emmy").await;
    browser.check("invitation-passkey-last-step").await;
    browser.press("Accept and join").await;
    code.as_str().expect("a recovery code").to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, openid-client: cargo xtask test --all"]
async fn an_invitee_joins_with_a_passkey_and_comes_back_the_next_day() {
    let platform = Platform::on_localhost().await;
    let (studio, link) = invite(&platform).await;
    let emmy = Browser::start("en").await;
    let authenticator = emmy.add_authenticator().await;
    emmy.open(&link).await;
    emmy.sees("Accept and join").await;
    assert!(!emmy.text().await.contains("Join with a passkey"), "a passkey needs scripts");

    join_with_passkey(&emmy, &link).await;
    let first = reaches_application(&emmy, "3").await;

    // The authenticator must not accept the offer of the address field by itself.
    emmy.touch(&authenticator, false).await;
    emmy.allow_scripts(true).await;
    come_back_next_day(&emmy, &platform, &studio).await;
    emmy.sees("Sign in with a passkey").await;
    emmy.check("sign-in-next-day").await;
    emmy.allow_scripts(true).await;
    emmy.touch(&authenticator, true).await;
    // She types no address, so the passkey must be discoverable.
    emmy.press("Sign in with a passkey").await;
    let second = reaches_application(&emmy, "3").await;
    assert_eq!(second["sub"], first["sub"]);
    assert_ne!(second["sid"], first["sid"]);

    emmy.open(&platform.anonymous().url("/account")).await;
    emmy.sees("Your only way to sign in").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, openid-client: cargo xtask test --all"]
async fn the_reset_link_and_a_recovery_code_replace_a_lost_passkey() {
    let platform = Platform::on_localhost().await;
    let (studio, link) = invite(&platform).await;
    let lost_phone = Browser::start("en").await;
    lost_phone.add_authenticator().await;
    let recovery_code = join_with_passkey(&lost_phone, &link).await;
    let first = reaches_application(&lost_phone, "3").await;
    drop(lost_phone);

    let request = json!({ "email": EMMY });
    platform.anonymous().post("/api/forgotten-password", &request).await.expect(204);
    let laptop = Browser::start("en").await;
    laptop.open(&link_in(&platform, EMMY, "/new-password/").await).await;
    laptop.fill("code", &recovery_code).await;
    laptop.press("Continue").await;
    laptop.sees("9 recovery codes").await;
    laptop.press("Continue").await;
    laptop.fill("password", PASSWORD).await;
    laptop.fill("password_again", PASSWORD).await;
    laptop.press("Save and sign in").await;

    laptop.open(&studio.url).await;
    laptop.press("Sign in").await;
    assert_eq!(claims(&laptop).await["id_token"]["sub"], first["sub"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, openid-client: cargo xtask test --all"]
async fn the_address_field_offers_a_passkey_after_an_hour() {
    let platform = Platform::on_localhost().await;
    let (studio, link) = invite(&platform).await;
    let emmy = Browser::start("en").await;
    let authenticator = emmy.add_authenticator().await;
    join_with_passkey(&emmy, &link).await;
    reaches_application(&emmy, "3").await;

    emmy.touch(&authenticator, false).await;
    emmy.allow_scripts(true).await;
    come_back_next_day(&emmy, &platform, &studio).await;
    eventually("the first challenge", async || {
        let calls = "performance.getEntriesByType('resource').some((call) => call.name.endsWith('/passkey'))";
        (emmy.value(calls).await == true).then_some(())
    })
    .await;
    // The device sleeps for an hour. The authenticator then accepts the next offer by itself.
    platform.clock.as_ref().expect("a clock").advance(Duration::hours(1));
    emmy.touch(&authenticator, true).await;
    emmy.value("(Date.now = () => new Date().getTime() + 3_600_000, document.dispatchEvent(new Event('visibilitychange')))").await;
    reaches_application(&emmy, "3").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, openid-client: cargo xtask test --all"]
async fn an_invitee_joins_through_the_form_of_another_site() {
    let platform = Platform::on_localhost().await;
    let owner = platform.owner().await;
    let clock = Clock::Manual(platform.clock.clone().expect("a clock"));
    let apple = Issuer::apple(clock.clone()).await;
    apple.answer_with(json!({ "email": EMMY, "email_verified": "true" }), Signature::Genuine);
    let mut path = String::new();
    for (mut settings, issuer) in [
        (json!({ "preset": "google" }), Issuer::google(clock.clone()).await),
        (json!({ "preset": "microsoft" }), Issuer::microsoft(clock).await),
        (json!({ "display_name": "Apple" }), apple),
    ] {
        settings["issuer"] = json!(issuer.url);
        settings["client_id"] = json!(Issuer::CLIENT_ID);
        settings["client_secret"] = json!(Issuer::CLIENT_SECRET);
        let created = owner.post("/api/social-providers", &settings).await.expect(201);
        path = format!("/platform/social-providers/{}", created["id"].as_str().expect("an id"));
    }
    let operator = Browser::start("en").await;
    operator.open(&owner.url(&path)).await;
    operator.sign_in(stories::OWNER).await;
    operator.press("Test the provider").await;
    operator.sees("discovery does not list these scopes: profile").await;
    operator.fill("scope", "email name").await;
    operator.choose_option("The provider answers with a form").await;
    operator.press("Save").await;
    operator.check("social-provider-request").await;

    let (_studio, link) = invite(&platform).await;
    let emmy = Browser::start("en").await;
    emmy.open(&link).await;
    emmy.sees("Sign in with Microsoft").await;
    emmy.check("invitation-providers").await;
    let google = "getComputedStyle(document.querySelector('.google'), '::before').backgroundImage";
    assert_ne!(emmy.value(google).await, "none");
    assert_eq!(emmy.value("document.querySelectorAll('.microsoft > svg').length").await, 1);
    let elsewhere =
        "performance.getEntriesByType('resource').filter((file) => !file.name.startsWith(origin))";
    assert_eq!(emmy.value(elsewhere).await, json!([]));
    emmy.press("Continue with Apple").await;
    emmy.press("Continue").await;
    reaches_application(&emmy, "1").await;
}
