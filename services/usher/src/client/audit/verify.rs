use std::{path::Path, time::Duration};

use anyhow::Context as _;
use api::organisation::v1::{ExportAuditRecordsRequest, audit_service_client::AuditServiceClient};
use indicatif::ProgressBar;
use organisation::audit::chain::{ChainError, Head, Verifier, hexadecimal};
use serde_json::json;

use super::{
    super::{
        output::{Out, Output, json},
        refusal::to_error,
        session::Session,
    },
    line::read_export,
};
use crate::plural::counted;

/// Verifies the whole audit log in the service.
pub(super) async fn server(
    session: &mut Session,
    expected_head: Option<Head>,
    output: Output,
    out: Out<'_>,
) -> anyhow::Result<()> {
    let mut client = AuditServiceClient::new(session.organisation().await?);
    let request = ExportAuditRecordsRequest { filter: None };
    let messages = client.export_audit_records(request).await.map_err(|it| to_error(&it))?;
    let mut messages = messages.into_inner();
    let mut verification = Verification::new(expected_head);
    while let Some(message) = messages.message().await.map_err(|it| to_error(&it))? {
        for record in &message.records {
            if let Err(broken) = verification.verifier.next(record) {
                return report(Err(broken), output, out);
            }
        }
        verification.show();
    }
    report(verification.end(), output, out)
}

/// Verifies an exported audit log.
pub(super) fn file(
    path: &Path,
    expected_head: Option<Head>,
    output: Output,
    out: Out<'_>,
) -> anyhow::Result<()> {
    let records = read_export(path)?;
    let mut verification = Verification::new(expected_head);
    for (index, record) in records.enumerate() {
        if let Err(broken) = verification.verifier.next(&record?) {
            return report(Err(broken), output, out);
        }
        if index % 500 == 0 {
            verification.show();
        }
    }
    report(verification.end(), output, out)
}

/// A running verification, which shows its progress on the terminal.
struct Verification {
    verifier: Verifier,
    progress: ProgressBar,
}

impl Verification {
    fn new(expected_head: Option<Head>) -> Self {
        let progress = ProgressBar::new_spinner();
        progress.enable_steady_tick(Duration::from_millis(200));
        let verifier = expected_head.map_or_else(Verifier::default, Verifier::expecting);
        Self { verifier, progress }
    }

    fn show(&self) {
        let count = self.verifier.head().sequence - self.verifier.skipped();
        self.progress.set_message(format!("{count} records verified"));
    }

    /// Returns the head, and the number of pruned records.
    fn end(self) -> Result<(Head, i64), ChainError> {
        self.progress.finish_and_clear();
        let pruned = self.verifier.skipped();
        Ok((self.verifier.finish()?, pruned))
    }
}

/// Prints the result of a verification.
///
/// # Errors
///
/// A record is wrong or missing.
fn report(
    verified: Result<(Head, i64), ChainError>,
    output: Output,
    out: Out<'_>,
) -> anyhow::Result<()> {
    match (&verified, output) {
        (Ok((head, pruned)), Output::Table) => {
            let records = counted(head.sequence - pruned, "record", "records");
            writeln!(out, "The audit log is intact: {records}.")?;
            if *pruned > 0 {
                writeln!(out, "Records 1 to {pruned} were pruned.")?;
            }
            writeln!(out, "Store its head for the next verification: {head}")?;
        }
        (Ok((head, pruned)), Output::Json) => {
            let head = json!({ "sequence": head.sequence, "hash": hexadecimal(&head.hash) });
            json(out, &json!({ "verified": true, "head": head, "pruned": pruned }))?;
        }
        (Err(_), Output::Table) => {}
        (Err(broken), Output::Json) => {
            let (sequence, what) = (broken.sequence, broken.to_string());
            json(out, &json!({ "verified": false, "sequence": sequence, "message": what }))?;
        }
    }
    verified.map(|_| ()).context("the audit log is not intact")
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::AuditRecord;
    use organisation::audit::chain::hash;

    use super::{super::line::Line, *};

    fn chain(length: i64) -> Vec<AuditRecord> {
        let mut records: Vec<AuditRecord> = Vec::new();
        for sequence in 1..=length {
            let previous = records.last().map_or_else(|| vec![0; 32], |it| it.hash.clone());
            let mut record = AuditRecord {
                sequence,
                at: Some(prost_types::Timestamp { seconds: sequence, nanos: 1_000 }),
                action: "members.create".to_owned(),
                previous_hash: previous,
                ..Default::default()
            };
            record.hash = hash(&record).to_vec();
            records.push(record);
        }
        records
    }

    fn verify(
        records: Vec<AuditRecord>,
        expected_head: Option<&str>,
        output: Output,
    ) -> (String, Result<(), String>) {
        let written = tempfile::NamedTempFile::new().unwrap();
        let lines = records.into_iter().map(|it| serde_json::to_string(&Line::from(it)).unwrap());
        std::fs::write(written.path(), lines.collect::<Vec<_>>().join("\n")).unwrap();
        let mut out = Vec::new();
        let expected_head = expected_head.map(|head| head.parse().unwrap());
        let outcome = file(written.path(), expected_head, output, &mut out);
        (String::from_utf8(out).unwrap(), outcome.map_err(|error| format!("{error:#}")))
    }

    #[test]
    fn verifying_an_exported_chain_prints_its_head() {
        let (printed, outcome) = verify(chain(3), None, Output::Table);
        assert_eq!(outcome, Ok(()));
        let head = printed.rsplit_once(": ").unwrap().1.trim();
        assert!(printed.contains("3 records") && head.starts_with("3:"), "{printed}");
        // With the head of an earlier verification, a missing end is noticed.
        assert_eq!(verify(chain(3), Some(head), Output::Table).1, Ok(()));
        let cut = verify(chain(2), Some(head), Output::Table).1;
        assert_eq!(cut, Err("the audit log is not intact: record 3 is missing".to_owned()));
    }

    #[test]
    fn pruned_records_are_counted_apart() {
        let mut records = chain(5);
        records[4].action = "audit.prune".to_owned();
        records[4].set_actor_kind(api::organisation::v1::ActorKind::Usher);
        records[4].details = vec![format!("last_removed=2:{}", hexadecimal(&records[1].hash))];
        records[4].hash = hash(&records[4]).to_vec();
        let (printed, _) = verify(records.split_off(2), None, Output::Table);
        assert!(printed.contains("3 records.\nRecords 1 to 2 were pruned."), "{printed}");
    }

    #[test]
    fn the_first_wrong_record_is_named_in_json_and_in_the_error() {
        let mut records = chain(4);
        records[2].action = "members.remove".to_owned();
        let (printed, outcome) = verify(records, None, Output::Json);
        let printed: serde_json::Value = serde_json::from_str(&printed).unwrap();
        assert_eq!(
            (printed["verified"].as_bool(), printed["sequence"].as_i64()),
            (Some(false), Some(3))
        );
        assert!(outcome.unwrap_err().contains("record 3 was changed"));
    }

    #[test]
    fn a_line_that_is_not_a_record_is_named() {
        let written = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(written.path(), "{\"sequence\":1}\n").unwrap();
        let outcome = file(written.path(), None, Output::Table, &mut Vec::new());
        assert!(format!("{:#}", outcome.unwrap_err()).contains("line 1"));
        std::fs::write(written.path(), " ".repeat(2 << 20)).unwrap();
        let outcome = file(written.path(), None, Output::Table, &mut Vec::new());
        assert!(format!("{:#}", outcome.unwrap_err()).contains("line 1: it is too long"));
    }
}
