//! The declarations of personal data agree with the schema, with the download and with erasure.

pub mod declaration;
mod proof;
mod routes;

use std::{collections::BTreeSet, fs, time::SystemTime};

use service::RawSettings;
use stories::{Platform, running_clock};
use testkit::{SmtpSink, columns::Dump, eventually};

stories::on_both_databases!(every_text_or_binary_column_is_classified_once);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn old_copies_and_a_replaced_mailbox_keep_no_erased_people() {
    let folder = tempfile::tempdir().expect("a folder");
    let copy = folder.path().join("identity-format-5.db");
    let file = fs::File::create(&copy).expect("a copy");
    file.set_modified(SystemTime::UNIX_EPOCH).expect("an old copy");
    // This email has no delivery, as after an erasure.
    let id = kernel::Clock::System.new_id();
    let email = folder.path().join(format!("mailbox/{id}.eml"));
    fs::create_dir(folder.path().join("mailbox")).expect("a mailbox");
    fs::write(&email, format!("Message-ID: <{id}.x@example.com>\r\n\r\nHi")).expect("an email");

    let mail_server = SmtpSink::start().await;
    let mut raw = RawSettings::default();
    raw.set("smtp_url", format!("smtp://{}", mail_server.address()));
    let _platform = Platform::on_localhost_with(folder, None, raw, running_clock()).await;
    for file in [copy, email] {
        let deleted = format!("{} is deleted", file.display());
        eventually(&deleted, async || (!file.exists()).then_some(())).await;
    }
}

async fn every_text_or_binary_column_is_classified_once(platform: Platform) {
    let dump = Dump::read(&platform.data_url()).await;
    let mut declared = BTreeSet::new();
    let mut faults = Vec::new();
    for name in declaration::entries().iter().flat_map(declaration::Entry::names) {
        if !dump.columns.contains_key(&name) {
            faults.push(format!("{name} does not exist"));
        } else if !declared.insert(name.clone()) {
            faults.push(format!("{name} is classified twice"));
        }
    }
    for (name, column) in &dump.columns {
        if column.is_text_or_binary && !declared.contains(name) {
            faults.push(format!("{name} is not classified"));
        }
    }
    assert!(faults.is_empty(), "correct migration/columns.txt: {faults:#?}");
}
