//! Timetable, the example application of `usher up`.

use std::{fs, path::Path};

use serde_json::{Value, json};
use stories::{Platform, Process};
use testkit::eventually;

use crate::browser::Browser;

pub const EXAMPLE_PASSWORD: &str = "a brass difference engine";

/// Starts `usher` on free ports. Returns it once it is ready, with the content of its ready file.
pub async fn start(folder: &Path, arguments: &str, variables: &[(&str, &str)]) -> (Process, Value) {
    let free = "--http 127.0.0.1:0 --grpc-port 0 --management 127.0.0.1:0 --ready-file ready.json";
    let arguments: Vec<_> = arguments.split(' ').chain(free.split(' ')).collect();
    let mut process = Process::start(folder, "up", &arguments, variables);
    let ready = eventually("Usher is ready", || {
        process.expect_running();
        std::future::ready(fs::read(folder.join("ready.json")).ok())
    })
    .await;
    (process, serde_json::from_slice(&ready).expect("JSON"))
}

/// Fills in and sends the open sign-in form as one of the example's people.
pub async fn sign_in(browser: &Browser, email: &str) {
    browser.fill("email", email).await;
    browser.fill("password", EXAMPLE_PASSWORD).await;
    browser.press("Sign in").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium: cargo xtask test"]
async fn timetable_leads_on_after_a_reload_a_sign_out_and_a_refusal() {
    let folder = tempfile::tempdir().unwrap();
    let (_usher, ready) = start(folder.path(), "up --example", &[]).await;
    let timetable = format!("{}/example", ready["url"].as_str().unwrap());
    let browser = Browser::start("en").await;
    // Another name of the same host has other cookies.
    browser.open(&timetable.replace("127.0.0.1", "localhost")).await;
    sign_in(&browser, "mary@northfield.example").await;
    browser.sees("a program on this device (127.0.0.1)").await;
    browser.press("Continue").await;
    browser.sees("Teacher at Hillside School").await;
    browser.reload().await;
    browser.press("Continue").await;
    browser.sees("Teacher at Hillside School").await;

    browser.press("Sign out").await;
    browser.sees("You are not signed in").await;
    browser.press("Sign in with Usher").await;
    sign_in(&browser, "katherine@northfield.example").await;
    browser.sees("You have no access to Timetable yet").await;
    browser.press("Back to Timetable").await;
    browser.sees("Sign in again to ask for access").await;
    browser.check("timetable-refused").await;
    browser.reload().await;
    browser.press("Sign in with Usher").await;
    browser.press("Sign in with another account").await;
    sign_in(&browser, "alan@northfield.example").await;
    browser.press("Continue").await;
    browser.sees("Alan Turing\nPlanner").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn without_the_example_data_timetable_can_be_registered_by_hand() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let child = owner.create_organisation("ABC Holdings - Child 1", Some(&root)).await;
    platform.member(&owner, &child, "ada@example.com", "user").await;
    let here = owner.url("/example");
    let example = json!({
        "display_name": "Example",
        "public": true,
        "open": true,
        "redirect_urls": [format!("{here}/callback")],
        "logout_urls": [here],
    });
    let path = format!("/api/organisations/{root}/applications");
    let created = owner.post(&path, &example).await.expect(201);
    let client_id = created["application"]["id"].as_str().expect("an id");

    let ada = Browser::start("en").await;
    ada.open(&here).await;
    ada.check("example-start").await;
    ada.fill("client_id", client_id).await;
    ada.press("Sign in with Usher").await;
    ada.sign_in("ada@example.com").await;
    ada.press("Continue").await;
    ada.sees("You are signed in as ada@example.com").await;
    ada.sees("\"name\": \"Ada Lovelace\"").await;
    ada.sees("To see lessons, you need a role").await;
    ada.check("example").await;

    // Afterwards, the example still knows its client ID, and Usher asks for the password again.
    ada.press("Sign out").await;
    ada.press("Sign in with Usher").await;
    ada.sees("Password").await;
}
