//! Each combination of the policies for phone number and MFA, for admin, portal and subscriber users.

use serde_json::json;
use stories::{Client, OWNER, PASSWORD, Platform};

use crate::browser::Browser;

/// The rows of the table: the phone number and the second factor.
const ROWS: [(&str, &str); 4] =
    [("optional", "none"), ("optional", "code"), ("required", "none"), ("required", "code")];

/// The words of the buttons and headings in one language.
struct Words {
    language: &'static str,
    go_on: &'static str,
    accept: &'static str,
    sign_out: &'static str,
}

/// One person, and the rule of their organisation.
struct Case<'a> {
    platform: &'a Platform,
    organisation: &'a str,
    email: String,
    phone: String,
    requires_phone: bool,
    wants_code: bool,
    /// The name for the checks of barriers and widths. They take long, so only the last row has them.
    checks: Option<&'a str>,
}

async fn has_field(browser: &Browser, name: &str) -> bool {
    browser.value(&format!("document.querySelector('main [name={name}]') !== null")).await == true
}

impl Case<'_> {
    async fn check(&self, browser: &Browser, page: &str) {
        if let Some(kind) = self.checks {
            browser.check(&format!("matrix-{kind}-{page}")).await;
        }
    }

    async fn invite(&self, admin: &Browser, words: &Words) {
        admin.open(&self.platform.anonymous().url(&format!("/invite/{}", self.organisation))).await;
        admin.fill("email", &format!("Ada Lovelace <{}>", self.email)).await;
        assert_eq!(has_field(admin, "phone").await, self.requires_phone);
        if self.requires_phone {
            admin.press("Invite").await;
            admin.sees("Enter a phone number with its country code").await;
            admin.fill("phone", "+44 20 7946 0999").await;
        }
        if words.language == "de" {
            admin.press("Message, name and more").await;
            admin.choose("language", "Deutsch").await;
        }
        admin.press("Invite").await;
    }

    async fn enrol(&self, browser: &Browser, words: &Words) {
        browser.open(&self.platform.link_mailed_to(&self.email).await).await;
        assert_eq!(has_field(browser, "phone").await, self.requires_phone);
        if self.requires_phone {
            assert_eq!(
                browser.value("document.querySelector('[name=phone]').value").await,
                "+442079460999"
            );
            browser.fill("phone", &self.phone).await;
        }
        if self.requires_phone && self.wants_code {
            assert!(!has_field(browser, "password").await);
            self.check(browser, "phone").await;
            browser.press(words.go_on).await;
            browser
                .sees(if words.language == "de" { "Schritt 2 von 3" } else { "Step 2 of 3" })
                .await;
            self.check(browser, "confirm-phone").await;
            browser.fill("code", &self.platform.nth_code_to(&self.phone, 1).await).await;
            browser.press(words.go_on).await;
        }
        browser.fill("password", PASSWORD).await;
        browser.fill("password_again", PASSWORD).await;
        browser.press(words.accept).await;
        self.expect_account(browser).await;
        browser.press(words.sign_out).await;
    }

    async fn sign_in(&self, browser: &Browser, words: &Words) {
        browser.open(&self.platform.anonymous().url("/sign-in")).await;
        browser.sign_in(&self.email).await;
        assert_eq!(has_field(browser, "code").await, self.wants_code);
        if self.wants_code {
            self.check(browser, "code").await;
            let (recipient, count) =
                if self.requires_phone { (&self.phone, 2) } else { (&self.email, 1) };
            browser.fill("code", &self.platform.nth_code_to(recipient, count).await).await;
            browser.press(words.go_on).await;
        }
        self.expect_account(browser).await;
        browser.press(words.sign_out).await;
    }

    /// Expects that the person is signed in, is a member, and has the number that they have typed.
    async fn expect_account(&self, browser: &Browser) {
        browser.open(&self.platform.anonymous().url("/account")).await;
        browser.sees(&self.email).await;
        assert_eq!(browser.text().await.contains(&self.phone), self.requires_phone);
        let link =
            format!("document.querySelector('main a[href$=\"{}\"]') !== null", self.organisation);
        assert_eq!(browser.value(&link).await, true);
    }
}

/// Returns the organisation of a kind of people. The admin users belong to its root.
async fn node(owner: &Client, kind: &str) -> String {
    let service = owner.create_organisation("Service", None).await;
    if kind == "admin" { service } else { owner.create_organisation(kind, Some(&service)).await }
}

async fn run_table(kind: &str, words: Words) {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let organisation = node(&owner, kind).await;
    let program = platform.program_admin().await;
    let admin = Browser::start("en").await;
    admin.open(&platform.anonymous().url("/sign-in")).await;
    admin.sign_in(OWNER).await;
    let browser = Browser::start(words.language).await;
    for (row, (phone, factor)) in ROWS.into_iter().enumerate() {
        let rule = json!({ "sign_in_policy": { "phone_number": phone, "sign_in_factor": factor } });
        program.patch(&format!("/api/organisations/{organisation}"), &rule).await.expect(200);
        if kind == "admin" && row == 1 {
            // The owner is an admin user, too.
            admin.open(&owner.url("/account")).await;
            admin.press("Send me a code").await;
            admin.fill("code", &platform.nth_code_to(OWNER, 1).await).await;
            admin.press("Continue").await;
        }
        let case = Case {
            platform: &platform,
            organisation: &organisation,
            email: format!("{kind}-{row}@example.com"),
            phone: format!("+44207946000{row}"),
            requires_phone: phone == "required",
            wants_code: factor == "code",
            checks: (row == 3 && kind != "admin").then_some(kind),
        };
        case.invite(&admin, &words).await;
        case.enrol(&browser, &words).await;
        case.sign_in(&browser, &words).await;
    }
}

const ENGLISH: Words =
    Words { language: "en", go_on: "Continue", accept: "Accept and join", sign_out: "Sign out" };
const GERMAN: Words = Words {
    language: "de",
    go_on: "Weiter",
    accept: "Annehmen und beitreten",
    sign_out: "Abmelden",
};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_mfa_policy_holds_for_admin_users() {
    run_table("admin", ENGLISH).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_mfa_policy_holds_for_portal_users() {
    run_table("portal", GERMAN).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_mfa_policy_holds_for_subscriber_users() {
    run_table("subscriber", ENGLISH).await;
}
