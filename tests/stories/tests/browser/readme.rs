//! Follows the README's first command and its numbered steps, as they stand.

use regex::Regex;
use stories::PASSWORD;
use testkit::eventually;

use crate::{browser::Browser, example::start};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium: cargo xtask test"]
async fn the_readme_ends_with_the_new_teacher_in_timetable() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../README.md");
    let readme = std::fs::read_to_string(path).unwrap();
    let (_, rest) = readme.split_once("```sh\n").expect("a command");
    let (command, rest) = rest.split_once("\n```\n\n").unwrap();
    let (steps, _) = rest.split_once("\n\n").unwrap();
    let arguments = command.strip_prefix("cargo run -- ").expect("a command without variables");
    let folder = tempfile::tempdir().unwrap();
    let (_usher, ready) = start(folder.path(), arguments, &[]).await;
    let url = ready["url"].as_str().unwrap();

    // One browser does it all, so the inviter is still signed in when the invitation is opened.
    let browser = Browser::start("en").await;
    let separator = Regex::new(r", and |, |\. ").unwrap();
    for step in steps.replace("http://localhost:8080", url).lines() {
        for clause in separator.split(step.trim_end_matches('.')).skip(1) {
            follow(&browser, clause).await;
        }
    }

    browser.arrives_at(&format!("{url}/example")).await;
    assert_eq!(browser.value("document.querySelector('h1').textContent").await, "Sophie Germain");
    for text in ["Teacher at Hillside School", "Monday", "\"email\": \"sophie@example.com\""] {
        browser.sees(text).await;
    }
    browser.check("timetable").await;

    browser.allow_scripts(true).await;
    browser.open(&format!("{url}/sign-in")).await;
    browser.sees("Sign in with a passkey").await;
}

/// Does what one clause of a step says, and nothing else.
async fn follow(browser: &Browser, clause: &str) {
    let (verb, object) = clause.split_once(' ').expect(clause);
    let mut quoted: Vec<_> = object.split(['`', '*']).skip(1).step_by(2).collect();
    match verb.to_lowercase().as_str() {
        "open" => browser.open(object).await,
        "press" => browser.press(quoted[0]).await,
        "enter" => {
            if object.ends_with("a new password twice") {
                quoted.extend([PASSWORD; 2]);
            }
            let fields = "[...document.querySelectorAll('main :is(input, textarea)')]\
                          .filter(it => it.checkVisibility()).map(it => it.name)";
            let fields = browser.value(fields).await;
            for (index, text) in quoted.iter().enumerate() {
                browser.fill(fields[index].as_str().expect(clause), text).await;
            }
        }
        "follow" => follow_emailed_link(browser, quoted[0]).await,
        _ if clause.starts_with("The example application shows") => {
            browser.sees(quoted[0]).await;
        }
        _ => panic!("the test cannot follow {clause:?}"),
    }
}

/// Waits for an email in the open mailbox, and opens its first link.
pub async fn follow_emailed_link(browser: &Browser, address: &str) {
    let find = format!(
        "[...document.querySelectorAll('main li')]\
         .find(it => it.textContent.includes('{address}'))?.querySelector('a').href"
    );
    let email = eventually("the email arrives", async || {
        browser.reload().await;
        browser.value(&find).await.as_str().map(str::to_owned)
    })
    .await;
    browser.open(&email).await;
    let link = "new DOMParser().parseFromString(document.querySelector('iframe').srcdoc, 'text/html')\
                .links[0].href";
    browser.open(browser.value(link).await.as_str().expect("a link")).await;
}
