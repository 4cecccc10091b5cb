//! The pages of a service with portals, where they need a browser or a moved clock.
//!
//! `acceptance::portals` has the whole workflow.

use std::collections::BTreeMap;

use kernel::Duration;
use serde_json::json;
use service::RawSettings;
use stories::{OWNER, PASSWORD, Platform};

use crate::{
    application::{Application, Library, claims},
    browser::Browser,
};

const VET: &str = "vet@example.com";
const ADMINISTRATOR: &str = "administrator@example.com";

/// The example `portals`, with a third-party client as the application Partners.
struct Service {
    platform: Platform,
    ids: BTreeMap<String, String>,
    partners: Application,
}

impl Service {
    async fn set(platform: Platform) -> Self {
        let ids = platform.apply_example("portals").await;
        let owner = platform.owner().await;
        let id = &ids["applications.partners"];
        let partners = Application::start_applied(Library::OpenidClient, &owner, id).await;
        let role = json!({ "key": "chair", "display_name": "Chair" });
        owner.post(&format!("/api/applications/{id}/roles"), &role).await.expect(201);
        platform.member(&owner, &ids["organisations.acme"], ADMINISTRATOR, "admin").await;
        Self { platform, ids, partners }
    }

    fn url(&self, path: &str) -> String {
        self.platform.anonymous().url(path)
    }

    async fn sign_in(&self, browser: &Browser, email: &str) {
        browser.open(&self.url("/sign-in")).await;
        browser.sign_in(email).await;
        browser.sees("Your organisations").await;
    }

    /// Goes from the service to one of its organisations, by the tab.
    async fn go_to(&self, browser: &Browser, names: &[&str]) {
        browser
            .open(&self.url(&format!("/organisations/{}", self.ids["organisations.acme"])))
            .await;
        for name in names {
            let tab = "document.querySelector('.nav a[href$=\"/organisations\"]').href";
            browser.open(browser.value(tab).await.as_str().expect("the tab")).await;
            browser.press(name).await;
        }
    }

    async fn go_to_people(&self, browser: &Browser) {
        self.go_to(browser, &["Partner Portal"]).await;
        browser.press("Applications").await;
        browser
            .open(&self.url(&format!(
                "/organisations/{}/applications/{}",
                self.ids["organisations.partners"], self.partners.id
            )))
            .await;
    }

    async fn invite_the_vet(&self, browser: &Browser) {
        self.go_to_people(browser).await;
        browser.press("Invite somebody").await;
        browser.fill("email", "Vera Vet <vet@example.com>").await;
        browser.tick("reviewer").await;
        browser.check("invite-for-application").await;
        browser.press("Invite").await;
        browser.sees("New people get an email").await;
    }
}

async fn choose_password(browser: &Browser, button: &str) {
    browser.fill("password", PASSWORD).await;
    browser.fill("password_again", PASSWORD).await;
    browser.press(button).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium, openid-client: cargo xtask test --all"]
async fn invitees_and_visitors_reach_a_third_party_client() {
    let service =
        Service::set(Platform::on_real_servers_with(&[("USHER_ORGANISATION_DEPTH", "4")]).await)
            .await;
    let administrator = Browser::start("en").await;
    service.sign_in(&administrator, ADMINISTRATOR).await;

    // "The user will be added to the users list … From this point admin can assign other public roles."
    service.invite_the_vet(&administrator).await;
    administrator.sees("invited").await;
    // "Hitting a toggle applies the role immediately. No need to save."
    administrator.press("Chair").await;
    administrator.check("application-people-invited").await;

    // "On confirmation will bring the user into the service."
    let person = Browser::start("en").await;
    let link = service.platform.link_mailed_to(VET).await;
    person.open(&link).await;
    person.sees("Partners, you get the roles Chair, Reviewer, User").await;
    choose_password(&person, "Accept and join").await;
    assert_eq!(claims(&person).await["userinfo"]["roles"], json!(["chair", "reviewer", "user"]));
    // An external person sees their portal, and nothing else.
    person.open(&service.url("/")).await;
    person.sees("Your applications").await;
    person.check("home-applications").await;
    let text = person.text().await;
    assert!(
        text.contains("Partner Portal") && !text.contains("Acme") && !text.contains("Schools"),
        "{text}"
    );
    person.press("Sign out").await;

    // "Job Seekers do not have any domain service roles, just authenticated users."
    let owner = service.platform.owner().await;
    let id = &service.ids["applications.public"];
    let public = Application::start_applied(Library::OpenidClient, &owner, id).await;
    // The settings page enables the sign-up again.
    let closed = json!({ "registration": "nobody" });
    owner.patch(&format!("/api/applications/{id}"), &closed).await.expect(200);
    administrator.press("Sign out").await;
    service.sign_in(&administrator, OWNER).await;
    administrator
        .open(&service.url(&format!(
            "/organisations/{}/applications/{}/settings",
            service.ids["organisations.schools"], public.id
        )))
        .await;
    administrator.choose("registration", "Everybody, on the sign-in page").await;
    administrator.press("Save").await;
    person.open(&public.url).await;
    person.press("Sign in").await;
    person.press("Create an account").await;
    person.check("sign-up").await;
    person.fill("email", "teacher@example.com").await;
    person.press("Send me the link").await;
    person.check("sign-up-sent").await;
    person.open(&service.platform.link_mailed_to("teacher@example.com").await).await;
    person.check("sign-up-complete").await;
    person.fill("given_name", "Tess").await;
    person.fill("family_name", "Teacher").await;
    choose_password(&person, "Create my account").await;
    person.press("Continue").await;
    let teacher = claims(&person).await["userinfo"].clone();
    assert_eq!(
        [&teacher["name"], &teacher["given_name"], &teacher["family_name"]],
        ["Tess Teacher", "Tess", "Teacher"]
    );
    assert_eq!(teacher["roles"], json!([]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, Chromium, openid-client: cargo xtask test --all"]
async fn the_day_of_an_administrator_of_a_service() {
    let mut settings = RawSettings::default();
    settings.set("organisation_depth", "4");
    let service = Service::set(
        Platform::embedded_on_postgres(settings, Some(stories::running_clock())).await,
    )
    .await;
    let owner = service.platform.owner().await;
    service
        .platform
        .member(&owner, &service.ids["organisations.hillside"], "head@example.com", "admin")
        .await;
    let browser = Browser::start("en").await;
    service.sign_in(&browser, ADMINISTRATOR).await;
    browser
        .open(
            &service.url(&format!("/organisations/{}/settings", service.ids["organisations.acme"])),
        )
        .await;
    browser.press("What everybody may do").await;
    browser.check("settings-colleagues").await;
    browser.press("Settings").await;
    browser.press("Help text").await;
    browser.fill("help_text", "Call 028 9000 0000").await;
    browser.press("Save").await;
    browser.check("settings-help").await;

    // A vet joins the panel with the role Reviewer, by one form. Her link expires, and is sent again from her row.
    service.invite_the_vet(&browser).await;
    let first = service.platform.link_mailed_to(VET).await;
    service.platform.clock.as_ref().expect("a clock").advance(Duration::days(3));
    browser.open(&first).await;
    browser.sees("Call 028 9000 0000").await;
    browser.check("invitation-expired-help").await;
    service.platform.nth_mail_to(VET, 2).await;
    service.sign_in(&browser, ADMINISTRATOR).await;
    service.go_to_people(&browser).await;
    browser.sees("expired").await;
    browser.press("Resend").await;
    browser.sees("A new email is on its way").await;
    let link = service.platform.nth_link_mailed_to(VET, 3).await;
    assert_eq!(service.platform.anonymous().submit_form(&link, "Vera Vet").await.status, 303);

    // A head teacher leaves, and the successor is invited.
    service.go_to(&browser, &["Schools", "Hillside School"]).await;
    browser.press("Members").await;
    browser.tick("Choose everybody on this page").await;
    browser.press("Remove").await;
    browser.sees("removed.").await;
    browser.press("Invite people").await;
    browser.fill("email", "successor@example.com").await;
    browser.choose_option("Administrator").await;
    browser.press("Invite").await;
    service.platform.link_mailed_to("successor@example.com").await;
    service.go_to(&browser, &["Schools", "Hillside School"]).await;
    browser.press("Members").await;
    // The overview's figure leads to the members alone.
    browser.press("Show everybody").await;
    let text = browser.text().await;
    assert!(text.contains("successor@example.com") && !text.contains("head@example.com"), "{text}");

    // "Who can use Partners?" is one list.
    service.go_to_people(&browser).await;
    let pressed =
        "[...document.querySelectorAll('[aria-pressed=true]')].map(it => it.ariaLabel).sort()";
    assert_eq!(browser.value(pressed).await, json!(["Reviewer: Vera Vet", "User: Vera Vet"]));
}
