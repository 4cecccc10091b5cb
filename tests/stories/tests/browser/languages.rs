//! Invitees read Usher in their language: a built-in one, or one from the operator's folder.

mod pseudo;
mod right_to_left;

use serde_json::json;
use stories::{Client, PASSWORD, Platform};

use crate::{
    application::{Application, Library, claims},
    browser::Browser,
};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/browser/languages/folder");

/// What an invitee reads on the way to the application.
struct Words {
    tag: &'static str,
    open: &'static str,
    role: &'static str,
    role_in_email: &'static str,
    two_days: &'static str,
    accept: &'static str,
    problem: &'static str,
}

const WELSH: Words = Words {
    tag: "cy",
    open: "Agor y gwahoddiad",
    role: "Aelod",
    role_in_email: "Aelod",
    two_days: "am ddau ddiwrnod",
    accept: "Derbyn ac ymuno",
    problem: "Mae problem",
};

const FRENCH: Words = Words {
    tag: "fr",
    open: "Ouvrir l’invitation",
    role: "Membre",
    role_in_email: "Utilisateur",
    two_days: "2 jours",
    accept: "Accepter et rejoindre",
    problem: "problème",
};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium, Python, idpyoidc: cargo xtask test"]
async fn invitees_go_from_the_email_to_the_application_in_welsh_and_french() {
    let platform = Platform::up(&[("USHER_LANGUAGES_DIR", FOLDER)]).await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("Hillside", None).await;
    let settings = json!({ "display_name": "Studio", "assign_on_invite": true });
    let studio = Application::start(Library::Idpyoidc, &owner, &school, settings).await;

    for words in [WELSH, FRENCH] {
        let email = format!("ada.{}@example.com", words.tag);
        invite(&owner, &school, &email, words.tag, Some(&studio.id)).await;
        platform.nth_mail_to(&email, 1).await;
        let mails = platform.sink.as_ref().expect("a mail server").mails_to(&email);

        // Only the invitation knows her language.
        let ada = Browser::start("en").await;
        ada.open_email(&mails[0].html()).await;
        ada.check_email(&format!("{}-email", words.tag)).await;
        reads(&ada, words.tag, &[words.role_in_email]).await;
        ada.press(words.open).await;
        ada.check(&format!("{}-invitation", words.tag)).await;
        reads(&ada, words.tag, &[words.role, words.two_days]).await;
        ada.fill("password", PASSWORD).await;
        ada.fill("password_again", "another password").await;
        ada.press(words.accept).await;
        reads(&ada, words.tag, &[words.problem]).await;
        ada.fill("password", PASSWORD).await;
        ada.fill("password_again", PASSWORD).await;
        ada.press(words.accept).await;
        let known = claims(&ada).await;
        assert_eq!(known["userinfo"]["email"], *email);
        assert_eq!(known["userinfo"]["locale"], words.tag);
    }

    // The other plural forms of Welsh.
    for (days, words) in [(1, "un"), (3, "dri"), (6, "chwe"), (7, "7")] {
        let policy = json!({ "invitation_policy": { "life_hours": days * 24 } });
        owner.patch(&format!("/api/organisations/{school}"), &policy).await.expect(200);
        let email = format!("ada.{days}@example.com");
        invite(&owner, &school, &email, "cy-GB", None).await;
        let (_, page) = platform.anonymous().open(&platform.link_mailed_to(&email).await).await;
        assert!(page.contains(&format!("am {words} diwrnod")), "{page}");
    }
}

async fn invite(
    owner: &Client,
    organisation: &str,
    email: &str,
    locale: &str,
    application: Option<&str>,
) {
    let invitation = json!({
        "organisation_id": organisation,
        "email": email,
        "first_name": "Ada",
        "last_name": "Lovelace",
        "locale": locale,
        "application_id": application,
    });
    owner.post("/api/organisation-invitations", &invitation).await.expect(201);
}

/// Checks that the open page declares a language, and has these words and no common English one.
async fn reads(browser: &Browser, tag: &str, words: &[&str]) {
    let text = browser.text().await;
    assert_eq!(browser.value("document.documentElement.lang").await, tag, "{text}");
    assert!(words.iter().all(|it| text.contains(it)), "{words:?}: {text}");
    let english = ["the", "you", "your", "this", "in", "name", "password", "member", "user"];
    assert!(!text.to_lowercase().split_whitespace().any(|it| english.contains(&it)), "{text}");
}
