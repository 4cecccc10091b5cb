use std::{
    fs::File,
    io::{BufRead as _, BufReader, Read as _},
    path::Path,
};

use anyhow::{Context as _, ensure};
use api::organisation::v1::{ActorKind, AuditRecord};
use chrono::SecondsFormat;
use kernel::Time;
use organisation::audit::chain::{from_hexadecimal, hexadecimal};
use serde::{Deserialize, Serialize};

/// An audit record as JSON, with every field, and hashes as hexadecimal digits.
///
/// So the record can be restored from the JSON, and its hash computed again. An unknown field is refused,
/// because the hash would cover that field as well.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Line {
    pub(super) sequence: i64,
    pub(super) id: String,
    pub(super) at: String,
    pub(super) actor_id: String,
    pub(super) actor_kind: String,
    pub(super) on_behalf_of_id: String,
    pub(super) action: String,
    pub(super) refusal: String,
    pub(super) organisation_id: String,
    pub(super) target_kind: String,
    pub(super) target_id: String,
    pub(super) invitation_id: String,
    pub(super) access_request_id: String,
    pub(super) details: Vec<String>,
    pub(super) previous_hash: String,
    pub(super) hash: String,
}

/// The longest line of an export. It bounds the memory that a wrong file takes.
const LINE_BYTES: usize = 1 << 20;

/// Returns the records of an exported file, one at a time. An error names its line.
pub(crate) fn read_export(
    path: &Path,
) -> anyhow::Result<impl Iterator<Item = anyhow::Result<AuditRecord>>> {
    let mut file = BufReader::new(File::open(path).with_context(|| path.display().to_string())?);
    let mut read = move || -> anyhow::Result<Option<AuditRecord>> {
        let mut line = String::new();
        if (&mut file).take(LINE_BYTES as u64).read_line(&mut line)? == 0 {
            return Ok(None);
        }
        ensure!(line.len() < LINE_BYTES, "it is too long for an audit record");
        serde_json::from_str::<Line>(&line)?.try_into().map(Some)
    };
    Ok((1_u64..).map_while(move |number| {
        read().with_context(|| format!("{}, line {number}", path.display())).transpose()
    }))
}

const KINDS: [(ActorKind, &str); 4] = [
    (ActorKind::Unspecified, ""),
    (ActorKind::Person, "person"),
    (ActorKind::ServiceAccount, "service_account"),
    (ActorKind::Usher, "usher"),
];

impl From<AuditRecord> for Line {
    fn from(record: AuditRecord) -> Self {
        let kind = KINDS.iter().find(|(kind, _)| *kind == record.actor_kind());
        let at = record.at.and_then(|at| api::time(&at));
        Self {
            sequence: record.sequence,
            id: record.id,
            at: at.map(|at| at.to_rfc3339_opts(SecondsFormat::AutoSi, true)).unwrap_or_default(),
            actor_id: record.actor_id,
            actor_kind: kind.map_or("", |(_, word)| word).to_owned(),
            on_behalf_of_id: record.on_behalf_of_id,
            action: record.action,
            refusal: record.refusal,
            organisation_id: record.organisation_id,
            target_kind: record.target_kind,
            target_id: record.target_id,
            invitation_id: record.invitation_id,
            access_request_id: record.access_request_id,
            details: record.details,
            previous_hash: hexadecimal(&record.previous_hash),
            hash: hexadecimal(&record.hash),
        }
    }
}

impl TryFrom<Line> for AuditRecord {
    type Error = anyhow::Error;

    fn try_from(line: Line) -> anyhow::Result<Self> {
        let kind = KINDS.iter().find(|(_, word)| *word == line.actor_kind);
        let (kind, _) = kind.context("actor_kind is unknown")?;
        let at: Time = line.at.parse().context("at is not a time")?;
        let hash = |name: &'static str, text: &str| {
            from_hexadecimal(text).with_context(|| format!("{name} is not hexadecimal"))
        };
        Ok(Self {
            sequence: line.sequence,
            id: line.id,
            at: Some(api::timestamp(at)),
            actor_id: line.actor_id,
            actor_kind: (*kind).into(),
            on_behalf_of_id: line.on_behalf_of_id,
            action: line.action,
            refusal: line.refusal,
            organisation_id: line.organisation_id,
            target_kind: line.target_kind,
            target_id: line.target_id,
            invitation_id: line.invitation_id,
            access_request_id: line.access_request_id,
            details: line.details,
            previous_hash: hash("previous_hash", &line.previous_hash)?,
            hash: hash("hash", &line.hash)?,
        })
    }
}
