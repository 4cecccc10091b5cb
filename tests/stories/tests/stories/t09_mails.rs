//! User input must reach a mail as plain text, never as markup, headers or commands.
//!
//! The tests run one story many times. An inviter and an invitee type an attack into every possible field,
//! over REST and gRPC. In the first run they type harmless words. Every later mail must equal the mail of the
//! first run, except for these words. Headers, tags, attributes, links and the surrounding text are the same,
//! and the words appear as they were typed.
//!
//! A web address without markup stays plain text, in the text part and in the HTML part. Many mail readers
//! turn it into a link, and no mail can prevent that. The tests check what a mail can ensure:
//!
//! - Such an address appears only where it was typed.
//! - Each line of a message is marked as a quotation.
//! - No label of Usher links to that address.

mod reading;
mod refusals;
mod run;
mod scene;
mod words;

use kernel::Duration;
use stories::OWNER;
use testkit::size;

use reading::{assert_only_words_differ, assert_smtp_commands_match};
use run::StoryRun;
use scene::Scene;
use words::ATTACKS;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn t09_user_input_reaches_mails_as_plain_text_on_real_servers() {
    let scene = Scene::on_real_servers().await;
    // In the main suite, the next test has the other attacks.
    let runs = StoryRun::run_all(&scene, &ATTACKS[..size(7, ATTACKS.len())]).await;
    assert_only_words_differ(&scene, &runs);
    assert_smtp_commands_match(&scene, &runs);
}

/// Tests the mails that are sent after some time: reminders and expiry notices.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t09_user_input_reaches_reminders_and_expiry_mails_as_plain_text() {
    let scene = Scene::embedded().await;
    let mut runs = StoryRun::run_all(&scene, &ATTACKS[size(7, 0)..]).await;
    scene.pass(Duration::hours(24)).await;
    for run in &mut runs {
        let (to, name) = (run.bob_email(), run.words.line("bobsname"));
        let fields = &["organisationname", "invitername", "bobsname", "changedmessage"];
        run.expect_mail(&scene, "reminder", &to, &name, fields).await;
    }
    scene.pass(Duration::hours(24)).await;
    for run in &mut runs {
        let (to, name) = (run.bob_email(), run.words.line("bobsname"));
        let fields = &["organisationname", "invitername", "bobsname"];
        run.expect_mail(&scene, "expired", &to, &name, fields).await;
    }
    scene.pass(Duration::days(2)).await;
    for run in &mut runs {
        let fields = &["organisationname", "requestername", "reason", "invitername"];
        run.expect_mail_to_deciders(&scene, "reminded", fields).await;
    }
    scene.pass(Duration::days(86)).await;
    for run in &mut runs {
        let (to, name) = (run.ada_email(), run.words.line("requestername"));
        let fields = &["organisationname", "requestername"];
        run.expect_mail(&scene, "request expired", &to, &name, fields).await;
        let (to, name) = (run.mallory_email(), run.words.line("invitername"));
        run.expect_mail(&scene, "request of another expired", &to, &name, fields).await;
        run.expect_mail(&scene, "request of another expired", OWNER, "Platform owner", fields)
            .await;
    }
    assert_only_words_differ(&scene, &runs);
    assert_smtp_commands_match(&scene, &runs);
}

/// Input that has the form of an encoded word (RFC 2047) must stay as it is. Decoded, it could contain what
/// no field accepts, such as a line that reads backwards.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t09_input_that_looks_like_an_encoded_header_is_not_decoded() {
    let scene = Scene::embedded().await;
    let attack = "=?utf-8?Q?=E2=80=AEeve=0D=0ABcc:_eve@evil.example?=";
    let runs = StoryRun::run_all(&scene, &[attack]).await;
    assert_only_words_differ(&scene, &runs);
}
