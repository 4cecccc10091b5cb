//! The declarations of personal data agree with the schema, with the download and with erasure.

pub mod declaration;
mod proof;
mod routes;

use std::collections::BTreeSet;

use stories::Platform;
use testkit::columns::Dump;

stories::on_both_databases!(every_text_or_binary_column_is_classified_once);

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
