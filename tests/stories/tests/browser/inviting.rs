//! An administrator invites many people at once, and looks after their invitations.

use stories::Platform;

use crate::browser::Browser;

/// Opens a page, signs in as the owner of the platform, and comes back to the page.
async fn open_as_owner(browser: &Browser, url: &str) {
    browser.open(url).await;
    browser.sign_in(stories::OWNER).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn ten_people_are_invited_with_one_form_and_get_ten_mails() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let (browser, home) = (Browser::start("en").await, platform.anonymous().url("/"));
    open_as_owner(&browser, &format!("{home}organisations/{root}/invitations")).await;
    browser.sees("Nobody has been invited yet.").await;
    browser.check("invitations-none").await;
    browser.press("Invite people").await;
    browser.check("invite-many").await;

    let address = |n: usize| format!("person{n}@example.com");
    let mut people: Vec<_> = (2..=10).map(address).collect();
    people.extend(["Lovelace, Ada <person1@example.com>".to_owned(), "somebody".to_owned()]);
    browser.fill("email", &people.join("\n")).await;
    browser.press("Invite").await;
    browser.sees("10 people are invited").await;
    browser.sees("somebody: Enter an email address").await;
    browser.check("invite-one-left").await;

    // The corrected form invites nobody twice.
    browser.fill("email", "person1@example.com, person11@example.com").await;
    browser.press("Invite").await;
    browser.sees("person11@example.com is invited").await;
    browser.sees("They already have an invitation").await;
    browser.check("invited-before").await;
    for n in 1..=11 {
        platform.nth_mail_to(&address(n), 1).await;
        assert_eq!(platform.texts_mailed_to(&address(n)).await.len(), 1, "{n}");
    }
    browser.press("Resend: Ada Lovelace").await;
    browser.sees("A new email to person1@example.com is on its way.").await;
    platform.nth_mail_to(&address(1), 2).await;
    browser.check("invitations-many").await;
    browser.press("Revoke the invitation to person2@example.com").await;
    browser.check("invitations-take-back").await;
    browser.press("Revoke now").await;
    browser.sees("The invitation of person2@example.com is revoked.").await;

    browser.fill("query", "love").await;
    browser.press("Search").await;
    browser.press("Ada Lovelace").await;
    browser.sees("Emails").await;
    browser.check("invitation").await;
    browser.press("Change").await;
    browser.check("invitation-change").await;
    browser.fill("last_name", "King").await;
    browser.fill("message", "Welcome!").await;
    browser.press("Save").await;
    browser.sees("Ada King").await;
    browser.sees("Welcome!").await;

    // The address was wrong.
    browser.press("Revoke").await;
    browser.press("Revoke now").await;
    browser.sees("The invitation of person1@example.com is revoked.").await;
    browser.check("invitation-taken-back").await;
    browser.press("Invite again").await;
    browser.check("invite-again").await;
    browser.fill("email", "ada@example.com").await;
    browser.press("Invite").await;
    browser.sees("ada@example.com is invited").await;
    browser.sees("Ada King").await;
    platform.nth_mail_to("ada@example.com", 1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn invitations_are_readable_in_german_and_with_long_names() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let name =
        "Donaudampfschifffahrtselektrizit\u{e4}tenhauptbetriebswerkbauunterbeamtengesellschaft";
    let root = owner.create_organisation(name, None).await;
    let (browser, home) = (Browser::start("de").await, platform.anonymous().url("/"));
    open_as_owner(&browser, &format!("{home}invite/{root}")).await;
    browser.sees("Personen einladen").await;
    browser.press("Nachricht, Name und mehr").await;
    let local = "maximiliane.von-und-zu-oberhausen-niederstetten.der.zweiten";
    let person =
        format!("Maximiliane Karoline von und zu Oberhausen-Niederstetten <{local}@example.com>");
    browser.fill("email", &person).await;
    browser.fill("message", "Herzlich willkommen!").await;
    browser.check("invite").await;
    browser.press("Einladen").await;
    browser.sees("ist eingeladen").await;
    browser.check("invited-one").await;
    browser.press("Einladungen").await;
    browser.check("invitations").await;
    browser.press("Maximiliane Karoline von und zu Oberhausen-Niederstetten").await;
    browser.check("invitation").await;
    browser.press("\u{c4}ndern").await;
    browser.check("invitation-change").await;
}
