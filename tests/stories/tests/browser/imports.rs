//! An administrator invites many people from a file.

use stories::Platform;
use testkit::eventually;

use crate::browser::Browser;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn ten_people_in_a_file_get_ten_mails() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    owner.invite(&root, "grace@example.com", "user").await;
    let browser = Browser::start("en").await;
    browser.open(&platform.anonymous().url(&format!("/organisations/{root}/imports"))).await;
    browser.sign_in(stories::OWNER).await;
    browser.sees("Invite people from a file").await;
    browser.press("Check the file").await;
    browser.sees("Choose a file.").await;
    browser.check("imports-errors").await;

    // As Excel saves it in Germany: semicolons, and Windows-1252.
    let people: String = (0..10)
        .map(|number| format!("person-{number}@example.com;Zo\u{eb} {number};\r\n"))
        .collect();
    let wrong = "nobody;Nobody;\r\nperson-3@example.com;Zo\u{eb};\r\neve@example.com;Eve;queen\r\n";
    let text = format!("E-Mail;Name;Rolle\r\n{people}{wrong}grace@example.com;Grace;\r\n");
    let bytes: Vec<u8> = text.chars().map(|c| u8::try_from(c).expect("Latin-1")).collect();
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("people.csv");
    std::fs::write(&file, bytes).expect("a file");
    browser.fill("file", file.to_str().expect("a path")).await;
    browser.press("Check the file").await;
    browser.sees("Which names are spelt correctly?").await;
    browser.check("import-spelling").await;
    browser.press("Check the file").await;
    browser.sees("Invite 10 people").await;
    browser.sees("This is not an email address.").await;
    browser.sees("There is no role “queen”.").await;
    browser.check("import-ready").await;
    browser.press("Invite 10 people").await;
    browser.sees("finished").await;
    browser.sees("Correct the wrong rows in the file, and upload it again.").await;
    browser.press("Invited 10").await;
    browser.sees("Zo\u{eb} 9").await;
    browser.check("import-finished").await;

    for number in 0..10 {
        let address = format!("person-{number}@example.com");
        eventually("an email", async || {
            let mails = platform.texts_mailed_to(&address).await;
            (mails.len() == 1).then_some(())
        })
        .await;
    }
    assert!(platform.texts_mailed_to("eve@example.com").await.is_empty());
    browser.press("Invite people from a file").await;
    browser.sees("Earlier files").await;
    browser.check("imports").await;
}

/// The workbook has a title, a footer and three people. Its columns are Name, Vorname, E-Mail privat, E-Mail
/// Vertretung, Rolle, Sprache and Gruppe.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn a_secretary_answers_the_questions_about_a_german_workbook() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("Lindenschule", None).await;
    owner.create_organisation("Chor", Some(&root)).await;
    let browser = Browser::start("de").await;
    browser.open(&platform.anonymous().url(&format!("/organisations/{root}/imports"))).await;
    browser.sign_in(stories::OWNER).await;
    browser.sees("Personen aus einer Datei einladen").await;
    browser.fill("file", concat!(env!("CARGO_MANIFEST_DIR"), "/tests/browser/staff.xlsx")).await;
    browser.press("Datei prüfen").await;
    browser.sees("An welche Adressen sollen die Einladungen gehen?").await;
    browser.choose_option("E-Mail privat").await;
    browser.choose("column-7", "Organisation, in die eingeladen wird").await;
    browser.check("import-questions").await;
    browser.press("Datei prüfen").await;
    browser.sees("Mitglied: 2 Personen").await;
    browser.sees("Jörg Müller, Chor").await;
    browser.sees("Seite 1 von 1").await;
    browser.sees("Diese Sprachen sind nicht bekannt: Elbisch.").await;
    browser.check("import-confirmation").await;
    browser.choose_option("Ja, diese Rollen vergeben").await;
    browser.press("Einladungen senden").await;
    let mail =
        eventually("an email", async || platform.texts_mailed_to("joerg@example.com").await.pop())
            .await;
    assert!(mail.contains("Einladung") && mail.contains("Chor"), "{mail}");
}
