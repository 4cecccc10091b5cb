//! An operator watches Usher on the status page, and repairs it there.

use stories::{OWNER, PASSWORD, Platform};
use testkit::{Reply, eventually};

use crate::browser::Browser;

const PATH: &str = "/platform/status";

async fn operator(platform: &Platform, language: &'static str) -> Browser {
    let browser = Browser::start(language).await;
    browser.open(&platform.anonymous().url(PATH)).await;
    browser.sign_in(OWNER).await;
    browser
}

/// Reloads the page until it has all these texts, whatever the spaces between them.
async fn until_shown(platform: &Platform, browser: &Browser, texts: &[&str]) {
    eventually(&texts.join(", "), async || {
        browser.open(&platform.anonymous().url(PATH)).await;
        let page = browser.text().await.split_whitespace().collect::<Vec<_>>().join(" ");
        texts.iter().all(|text| page.contains(text)).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium: cargo xtask test --all"]
async fn the_status_page_shows_a_stopped_mailer_and_replays_dead_letters() {
    let mut platform = Platform::on_real_servers_with(&[("USHER_RETRY_STEPS", "1s")]).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("Hillside", None).await;
    let browser = operator(&platform, "en").await;
    // The one email is about the owner's new browser.
    until_shown(&platform, &browser, &["Invitations are going out", "Mailer Healthy 1", "Sent 1"])
        .await;

    platform.process("mailer").kill();
    for name in ["ada", "bob", "eve", "tom"] {
        owner.invite(&root, &format!("{name}@example.com"), "user").await;
    }
    let stopped = ["are not going out", "Mailer Not responding 0", "Unsent invitations 4"];
    until_shown(&platform, &browser, &stopped).await;
    browser.check("status-stopped").await;

    // The new mailer gets no token, so its messages are dead-lettered.
    platform.process("identity").kill();
    platform.process("mailer").start_again();
    until_shown(&platform, &browser, &["cannot be checked", "usher status"]).await;
    eventually("the dead letters", async || {
        (platform.logs_of("notification").matches("a dead letter waits").count() >= 4).then_some(())
    })
    .await;
    platform.process("identity").start_again();
    platform.wait_until_ready().await;
    until_shown(&platform, &browser, &["ada@example.com", "Replay these"]).await;
    browser.check("status-dead-letters").await;

    let first = "document.querySelector('#letter-1 .hint').textContent";
    let discarded = browser.value(first).await;
    let id = browser.value("document.querySelector('[name=discard]').value").await;
    browser.press("Discard…").await;
    browser.press("Discard").await;
    browser.sees("The message is discarded.").await;
    browser.press("Replay").await;
    browser.sees("The message is back in its queue.").await;
    // Another operator has discarded one of the listed messages meanwhile.
    browser.value(&format!("document.querySelector('.foot button').value += ' ' + {id}")).await;
    browser.press("Replay these 2").await;
    browser.sees("2 messages are back in their queues. Skipped: 1").await;
    until_shown(&platform, &browser, &["Invitations are going out", "No message waits"]).await;
    for email in ["ada", "bob", "eve", "tom"].map(|name| format!("{name}@example.com")) {
        if discarded != email {
            platform.link_mailed_to(&email).await;
        }
        assert_eq!(platform.texts_mailed_to(&email).await.len(), usize::from(discarded != email));
    }

    platform.process("notification").kill();
    let rest = ["Notification Not responding", "has this data is not responding", "Signed in"];
    until_shown(&platform, &browser, &rest).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_status_page_of_usher_up_needs_no_setting() {
    let platform = Platform::up(&[]).await;
    platform.sink.as_ref().expect("a mail server").reply(&[Reply::Refuse]);
    let owner = platform.owner().await;
    let root = owner.create_organisation("Hillside", None).await;
    owner.invite(&root, "ada@example.com", "user").await;
    owner.try_sign_in(OWNER, &PASSWORD.to_uppercase()).await;
    let browser = operator(&platform, "de").await;
    let shown = ["Einladungen werden versendet", "Unzustellbar 1", "Fehlgeschlagen 1"];
    until_shown(&platform, &browser, &shown).await;
    browser.check("status").await;
}
