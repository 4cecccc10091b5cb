//! A platform says "school" for "organisation". Parts of its folder were written for another version.

use std::fs;

use serde_json::json;
use service::RawSettings;
use stories::{OWNER, PASSWORD, Platform, Process};
use testkit::eventually;

const MEMBERS: &str = "\
organisation = School
join-title = Enrol at { $school }
join-retired = No version has this message
join-decline = No <script>alert(1)</script>
join-password = Pick { a password
join-accept = Join the school
";

const FILES: [(&str, &str); 5] = [
    ("en/members.ftl", MEMBERS),
    ("en/emails/invitation-new-user.md", "Subject: Welcome\n\n[Join your school]({{ link }})\n"),
    ("de/emails/invitation-new-user.md", "Subject: Hallo\n\n{{ school }}\n\n[Los]({{ link }})\n"),
    ("cy/language.ftl", "language-name = Cymraeg\nrole-name-user = Aelod\n"),
    ("cy/members.ftl", "join-title = Ymuno â { $organisation }\nsign-out = Allgofnodi\n"),
];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn good_texts_apply_and_outdated_ones_are_reported_and_skipped() {
    let folder = tempfile::tempdir().expect("a folder");
    for (name, text) in FILES {
        let file = folder.path().join(name);
        fs::create_dir_all(file.parent().expect(name)).expect(name);
        fs::write(file, text).expect(name);
    }
    let path = folder.path().to_str().expect("a path");
    let checked = Process::run(&["languages", "check", path], &[], "").await;
    let report = String::from_utf8_lossy(&checked.stdout);
    assert_eq!(checked.status.code(), Some(1), "{report}");

    let platform = Platform::up(&[("USHER_LANGUAGES_DIR", path)]).await;
    let log = platform.logs_of("usher");
    let messages = (2..=5).map(|line| format!("en/members.ftl:{line}:"));
    for place in messages.chain(["de/emails/invitation-new-user.md:3:".to_owned()]) {
        assert!(report.contains(&place), "{place}\n{report}");
        assert!(log.contains(&place), "{place}\n{log}");
    }

    let owner = platform.owner().await;
    let school = owner.create_organisation("Hillside", None).await;
    for (locale, in_email, on_page) in [
        ("en", "Join your school", ["Join Hillside", "I do not want to join", "Join the school"]),
        ("de", "Einladung", ["Hillside beitreten", "Der Link gilt", "Annehmen und beitreten"]),
        // What Welsh lacks comes from the reworded English.
        ("cy", "Join your school", ["Ymuno â Hillside", "Join the school", "Choose a password"]),
    ] {
        let email = format!("ada.{locale}@example.com");
        let invitation = json!({ "organisation_id": school, "email": email, "locale": locale });
        owner.post("/api/organisation-invitations", &invitation).await.expect(201);
        let mail = platform.nth_mail_to(&email, 1).await;
        assert!(mail.contains(in_email), "{mail}");
        let (_, page) = platform.anonymous().open(&platform.link_mailed_to(&email).await).await;
        assert!(page.contains(&format!("<html lang=\"{locale}\"")), "{page}");
        assert!(on_page.iter().all(|it| page.contains(it)), "{on_page:?}\n{page}");
    }

    // Welsh has no console, so its pages are wholly English, with their frame and role names.
    owner.patch("/api/me", &json!({ "locale": "cy" })).await.expect(200);
    let cookie = owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let account = owner.open_with_cookie("/account", &cookie).await;
    assert!(account.contains("Allgofnodi"), "{account}");
    let invitations = format!("/organisations/{school}/invitations");
    let console = owner.open_with_cookie(&invitations, &cookie).await;
    assert!(console.contains("<html lang=\"en\"") && console.contains("ada.cy@"), "{console}");
    assert!(!console.contains("Allgofnodi") && !console.contains("Aelod"), "{console}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_email_is_in_the_named_language_or_the_accounts_or_the_default() {
    let mut settings = RawSettings::default();
    settings.set("default_language", "de");
    let platform = Platform::embedded(settings, None).await;
    let owner = platform.owner().await;
    let invite = async |name: &str, email: &str, locale: &str| {
        let school = owner.create_organisation(name, None).await;
        let offer = json!({ "organisation_id": school, "email": email, "locale": locale });
        owner.post("/api/organisation-invitations", &offer).await.expect(201);
        eventually(name, async || {
            platform.texts_mailed_to(email).await.into_iter().find(|text| text.contains(name))
        })
        .await
    };
    let ada = "ada@example.com";
    assert!(invite("Alder", "bob@example.com", "").await.contains("Mitglied"));
    let link = platform.link_mailed_to("bob@example.com").await;
    assert!(platform.anonymous().open(&link).await.1.contains("<html lang=\"de\""));
    assert!(invite("Birch", ada, "fi").await.contains("Mitglied"));
    let link = platform.link_mailed_to(ada).await;
    let visitor = platform.anonymous();
    assert!(visitor.open(&link).await.1.contains("<html lang=\"de\""));
    visitor.enrol(&link, "Ada", PASSWORD).await;
    let account = visitor.sign_in(ada, PASSWORD).await;
    assert_eq!(account.get("/api/me").await.expect(200)["locale"], "fi");

    account.patch("/api/me", &json!({ "locale": "fr" })).await.expect(200);
    assert!(invite("Cedar", ada, "en").await.contains("Member"));
    let mail = invite("Dogwood", ada, "").await;
    assert!(mail.contains("Membre") && mail.contains("vous"), "{mail}");
}
