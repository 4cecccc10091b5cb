//! The example `saas`, with the manual's back office and its Next.js application as they stand.

use std::{path::Path, process::Stdio};

use stories::{Client, free_address};
use tempfile::TempDir;
use testkit::eventually;
use tokio::process::Command;

use crate::{
    browser::{Browser, variable},
    example::{EXAMPLE_PASSWORD, start},
};

const GRACE: &str = "grace@acme.example";
const REPOSITORY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, grpc-js, Next.js: cargo xtask test --all"]
async fn a_back_office_appoints_grace_and_she_switches_to_that_customer() {
    let folder = tempfile::tempdir().unwrap();
    let (usher, ready) = start(folder.path(), "up --example saas", &[]).await;
    let url = ready["url"].as_str().unwrap();
    let banner = usher.stdout();
    let secret =
        banner.split_whitespace().find_map(|word| word.strip_prefix("BACK_OFFICE_SECRET="));
    let address = ready["grpc"]["organisation"].as_str().unwrap().replace("http://", "");

    let back_office = install("back-office", "USHER_TEST_GRPC_JS").await;
    let onboarding = Command::new("node")
        .args(["onboard.mts", "Initech", "peter@initech.example", GRACE])
        .current_dir(&back_office)
        .envs([("USHER_URL", url), ("USHER_ORGANISATION_ADDRESS", &address)])
        .env("BACK_OFFICE_SECRET", secret.expect("the secret"))
        .env("USHER_PROTOS", format!("{REPOSITORY}/proto"))
        .status();
    assert!(onboarding.await.unwrap().success());
    let anonymous = Client::anonymous(url);
    let link = eventually("her invitation to Initech", async || {
        let emails = anonymous.get(&format!("/api/mailbox?to={GRACE}")).await.expect(200);
        let mut texts = emails.as_array()?.iter().filter_map(|email| email["text"].as_str());
        let text = texts.find(|text| text.contains("Initech"))?;
        text.split_whitespace().find(|word| word.starts_with("http")).map(str::to_owned)
    })
    .await;

    let site = install("nextjs", "USHER_TEST_NEXTJS").await;
    let address = free_address();
    let home = format!("http://{}", address.replace("127.0.0.1", "localhost"));
    let next = |arguments: &[&str]| {
        let mut next = Command::new("node");
        next.arg(Path::new(&variable("USHER_TEST_NEXTJS")).join("next/dist/bin/next"));
        next.args(arguments).current_dir(&site).stdin(Stdio::null()).kill_on_drop(true);
        next.envs([("USHER_URL", url), ("AUTH_URL", &home), ("NEXT_TELEMETRY_DISABLED", "1")]);
        next.env("AUTH_SECRET", "a secret with exactly 32 letters");
        next
    };
    assert!(next(&["build", "--webpack"]).status().await.unwrap().success());
    let (host, port) = address.split_once(':').unwrap();
    let _next = next(&["start", "--hostname", host, "--port", port]).spawn().unwrap();
    let probe = format!("http://{address}");
    eventually("Next.js answers", async || testkit::http::get(&probe).await.ok()).await;

    let browser = Browser::start("en").await;
    browser.open(&link).await;
    browser.sees("Administrator").await;
    browser.fill("password", EXAMPLE_PASSWORD).await;
    browser.press("Sign in and accept").await;

    browser.open(&home).await;
    browser.press("Sign in").await;
    browser.press("Initech").await;
    browser.press("Continue").await;
    browser.sees("Invoices of Initech").await;
    browser.press("Switch to Acme").await;
    browser.press("Continue").await;
    browser.sees("Invoices of Acme").await;
    browser.sees("invoices.pay").await;
    browser.press("Switch to Initech").await;
    browser.press("Continue").await;
    browser.sees("Invoices of Initech").await;
    assert!(!browser.text().await.contains("invoices.pay"));
}

/// Copies an example beside the `node_modules` that a variable names, as if `npm install` had run in it.
async fn install(example: &str, modules: &str) -> TempDir {
    let folder = tempfile::tempdir_in(Path::new(&variable(modules)).parent().unwrap()).unwrap();
    let source = format!("{REPOSITORY}/deploy/examples/{example}/.");
    let copied = Command::new("cp").arg("-R").arg(source).arg(folder.path()).status().await;
    assert!(copied.unwrap().success());
    folder
}
