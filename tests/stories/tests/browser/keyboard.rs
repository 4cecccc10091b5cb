//! The head of a trust uses the search, the filters and the switcher by keyboard, and invites into several schools.

use fantoccini::key::Key;
use stories::{Client, OWNER, PASSWORD};
use testkit::eventually;

use crate::{
    browser::Browser,
    example::{sign_in, start},
};

const FOCUS: &str = "document.activeElement.textContent.trim()";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_head_of_a_trust_finds_filters_and_invites() {
    let folder = tempfile::tempdir().unwrap();
    let variables = [("USHER_OWNER_EMAIL", OWNER), ("USHER_OWNER_PASSWORD", PASSWORD)];
    let (_usher, ready) = start(folder.path(), "up --example", &variables).await;
    let visitor = Client::anonymous(ready["url"].as_str().unwrap());
    let school = ready["ids"]["organisations.hillside"].as_str().unwrap();
    let members = visitor.url(&format!("/organisations/{school}/members"));
    let grace = Browser::start("en").await;
    grace.open(&members).await;
    sign_in(&grace, "grace@northfield.example").await;
    grace.check("members-rows").await;
    let tallest =
        "Math.max(...[...document.querySelectorAll('tbody tr')].map(row => row.offsetHeight))";
    assert!(grace.value(tallest).await.as_u64().expect("a height") <= 60, "two lines");

    searches(&grace, &members).await;
    filters(&grace, &members).await;
    switches(&grace).await;
    invites(&grace, &members).await;
}

async fn searches(grace: &Browser, members: &str) {
    let shows = async |words: &str| {
        let found = format!("document.querySelector('dialog[open]').innerText.includes('{words}')");
        eventually(words, async || (grace.value(&found).await == true).then_some(())).await;
    };
    grace.allow_scripts(true).await;
    grace.open(members).await;
    grace.type_keys("/").await;
    grace.type_keys("m").await;
    shows("Mary Somerville").await;
    grace.check("search-live").await;
    grace.allow_scripts(true).await;
    grace.type_keys(&Key::Down).await;
    assert_eq!(grace.value(FOCUS).await, "Members");
    grace.escape().await;
    assert_eq!(grace.value("document.querySelector('dialog').open").await, false);

    grace.type_keys(&(Key::Control + "k")).await;
    grace.type_keys("sett").await;
    shows("Settings").await;
    grace.type_keys(&Key::Enter).await;
    grace.sees("Branding").await;
}

async fn filters(grace: &Browser, members: &str) {
    grace.open(members).await;
    grace.fill("query", "mar").await;
    grace.sees("One person").await;
    // A slash in a field is text.
    grace.type_keys("/").await;
    assert_eq!(grace.value("document.activeElement.value").await, "mar/");
    // Unlike a key, WebDriver's choice of an option sends no `input` event.
    grace.value("state.focus()").await;
    grace.type_keys("Susp").await;
    grace.sees("Show everybody").await;
    grace.reload().await;
    assert_eq!(grace.value("state.value").await, "suspended");
}

async fn switches(grace: &Browser) {
    grace.value("document.querySelector('.switcher').focus()").await;
    grace.type_keys(&Key::Down).await;
    assert_eq!(grace.value(FOCUS).await, "Northfield Trust");
    grace.type_keys(&Key::Down).await;
    assert_eq!(grace.value(FOCUS).await, "Hillside School");
    grace.escape().await;
    assert_eq!(grace.value("document.activeElement.className").await, "switcher");
    grace.type_keys(&Key::Down).await;
    grace.type_keys(&Key::Enter).await;
    grace.sees("Include sub-organisations").await;
    assert_eq!(
        grace.value("document.title.split(' – ').slice(0, 2).join()").await,
        "Members,Northfield Trust"
    );
}

async fn invites(grace: &Browser, members: &str) {
    grace.allow_scripts(false).await;
    grace.open(members).await;
    grace.press("Mary Somerville").await;
    grace.press("Add to another organisation").await;
    grace.choose_option("Oakwood School").await;
    grace.choose_option("Timetable").await;
    grace.check("invite-elsewhere").await;
    grace.press("Invite").await;
    grace.sees("mary@northfield.example: Invited").await;

    grace.open(members).await;
    grace.press("Invite people").await;
    grace.fill("email", "ada@example.com, mary@northfield.example").await;
    grace.choose_option("Timetable").await;
    grace.press("Also invite into other organisations").await;
    grace.choose_option("Oakwood School").await;
    grace.check("invite-several").await;
    grace.press("Invite").await;
    for words in ["ada@example.com: Invited", "Already a member with this role", "Invited before"] {
        grace.sees(words).await;
    }
    grace.check("invited-several").await;
}
