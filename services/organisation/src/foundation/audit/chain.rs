//! The hash chain of the audit log, and its verification.
//!
//! Each record contains the hash of the record before it. Nobody can change, remove, move or insert a record
//! without breaking the chain. The chain alone does not show that records are missing at the end, or that
//! somebody has rewritten all of it. To detect that, an operator stores its [`Head`] elsewhere and compares
//! it later.
//!
//! Pruning removes the oldest records, and appends one that names the last of them. A chain may begin only there.
//!
//! The chain is verified outside the service, by `usher audit verify`, with the records from
//! `ExportAuditRecords`. That is why this module is public and does not use the database.

use std::fmt;

use api::organisation::v1::{ActorKind, AuditRecord};
use kernel::{AuditAction, DetailKind};
use prost::Message as _;

/// A SHA-256 hash.
pub type Hash = [u8; 32];

/// A place in the chain: the sequence and the hash of a record.
///
/// Its text form is `SEQUENCE:HASH`, with the hash as 64 hexadecimal digits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Head {
    /// The sequence of the record, from 1. It is 0 before the first record.
    pub sequence: i64,
    /// The hash of the record. It is all zeros before the first record.
    pub hash: Hash,
}

/// The error of a broken chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChainError {
    /// The sequence of the first wrong record.
    pub sequence: i64,
    /// The fault of this record.
    pub fault: Fault,
}

/// A fault of a record in the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The record is missing.
    Missing,
    /// The record was changed after it got its hash.
    Changed,
    /// The record does not contain the hash of the record before it.
    Detached,
    /// The chain is consistent, but the record is not the one that the operator has stored.
    Rewritten,
    /// The record that the operator has stored is pruned, so it proves nothing about the chain.
    Pruned,
}

/// Calculates the hash of a record: the SHA-256 of its protobuf encoding without the field `hash`.
///
/// The encoding is deterministic: fields are in the order of their numbers, and there are no maps. Empty
/// fields are not encoded, so new fields in later versions do not change the hashes of earlier records. Only
/// a version that knows a new field can verify records that have it.
#[must_use]
pub fn hash(record: &AuditRecord) -> Hash {
    let hashed = AuditRecord { hash: Vec::new(), ..record.clone() };
    kernel::sha256(&hashed.encode_to_vec())
}

/// Verifies a chain record by record, from the first one.
///
/// It stores only its current place, so it needs little memory for a chain of any length.
#[derive(Clone, Debug, Default)]
pub struct Verifier {
    head: Head,
    noted: Option<Head>,
    /// The place before the first record.
    start: Head,
    /// The latest place that a pruning record names, up to `start`.
    pruned: Head,
}

impl Verifier {
    /// Creates a verifier that also checks the chain against a head that was stored earlier.
    #[must_use]
    pub fn expecting(noted: Head) -> Self {
        Self { noted: Some(noted), ..Self::default() }
    }

    /// Verifies the next record.
    ///
    /// # Errors
    ///
    /// Returns the sequence and the fault of a record that breaks the chain.
    pub fn next(&mut self, record: &AuditRecord) -> Result<(), ChainError> {
        if self.head.sequence == 0
            && record.sequence > 1
            && let Ok(hash) = Hash::try_from(record.previous_hash.as_slice())
            && hash != Hash::default()
        {
            // The record that justifies this beginning comes later, so `finish` decides.
            self.start = Head { sequence: record.sequence - 1, hash };
            self.head = self.start;
        }
        let sequence = self.head.sequence.saturating_add(1);
        let broken = |fault| Err(ChainError { sequence, fault });
        let hash = hash(record);
        if record.sequence != sequence {
            // If only the sequence was changed, the hash still matches the original sequence.
            let moved = AuditRecord { sequence, ..record.clone() };
            let is_changed = record.hash == self::hash(&moved);
            return broken(if is_changed { Fault::Changed } else { Fault::Missing });
        }
        if record.hash != hash {
            return broken(Fault::Changed);
        }
        if record.previous_hash != self.head.hash {
            return broken(Fault::Detached);
        }
        self.head = Head { sequence, hash };
        if self.noted.is_some_and(|noted| noted.sequence == sequence && noted.hash != hash) {
            return broken(Fault::Rewritten);
        }
        if let Some(pruned) = last_removed(record).filter(|it| it.sequence <= self.start.sequence) {
            self.pruned = pruned;
        }
        Ok(())
    }

    /// The number of records before the first one. [`Self::finish`] checks that they were pruned.
    #[must_use]
    pub fn skipped(&self) -> i64 {
        self.start.sequence
    }

    /// The place of the last verified record.
    #[must_use]
    pub fn head(&self) -> Head {
        self.head
    }

    /// Ends the verification after the last record, and returns the head of the chain.
    ///
    /// # Errors
    ///
    /// No pruning record names the beginning, or the chain does not contain the head that was stored earlier.
    pub fn finish(self) -> Result<Head, ChainError> {
        let Self { head, noted, start, pruned } = self;
        let broken = |sequence, fault| Err(ChainError { sequence, fault });
        if pruned != start {
            let has_gap = pruned.sequence < start.sequence;
            return broken(
                pruned.sequence + 1,
                if has_gap { Fault::Missing } else { Fault::Detached },
            );
        }
        match noted.filter(|it| it.sequence > 0 && *it != start).map(|it| it.sequence) {
            Some(noted) if noted > head.sequence => broken(head.sequence + 1, Fault::Missing),
            Some(noted) if noted == start.sequence => broken(noted, Fault::Rewritten),
            Some(noted) if noted < start.sequence => broken(noted, Fault::Pruned),
            _ => Ok(head),
        }
    }
}

/// Returns the place that a pruning record names. `None` for any other record.
fn last_removed(record: &AuditRecord) -> Option<Head> {
    if record.action != AuditAction::AuditPrune.as_str() || record.actor_kind() != ActorKind::Usher
    {
        return None;
    }
    DetailKind::LastRemoved.read(record.details.first()?)?.parse().ok()
}

impl fmt::Display for Head {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.sequence, hexadecimal(&self.hash))
    }
}

impl fmt::Display for ChainError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let what = match self.fault {
            Fault::Missing => "is missing",
            Fault::Changed => "was changed after it got its hash",
            Fault::Detached => "does not continue the record before it",
            Fault::Pruned => "was noted down, but is pruned: pass a newer head",
            Fault::Rewritten => {
                "is not the one that was noted down: it or a record before it was rewritten"
            }
        };
        write!(f, "record {} {what}", self.sequence)
    }
}

impl std::error::Error for ChainError {}

impl std::str::FromStr for Head {
    type Err = kernel::Malformed;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        const EXPECTED: kernel::Malformed =
            kernel::Malformed("SEQUENCE:HASH, the hash as 64 hexadecimal digits");
        let (sequence, hash) = text.split_once(':').ok_or(EXPECTED)?;
        let sequence = sequence.parse().ok().filter(|it| *it >= 0).ok_or(EXPECTED)?;
        let hash = from_hexadecimal(hash).and_then(|hash| hash.try_into().ok());
        Ok(Self { sequence, hash: hash.ok_or(EXPECTED)? })
    }
}

/// Converts bytes to hexadecimal digits.
#[must_use]
pub fn hexadecimal(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Converts hexadecimal digits to bytes. `None` for any other text.
#[must_use]
pub fn from_hexadecimal(text: &str) -> Option<Vec<u8>> {
    let digits: Option<Vec<u32>> = text.chars().map(|digit| digit.to_digit(16)).collect();
    let pairs = digits.filter(|digits| digits.len().is_multiple_of(2))?;
    pairs.chunks(2).map(|pair| u8::try_from(pair[0] << 4 | pair[1]).ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chain(length: i64) -> Vec<AuditRecord> {
        let mut previous_hash = vec![0; 32];
        let mut records = Vec::new();
        for sequence in 1..=length {
            let mut record = AuditRecord {
                sequence,
                id: format!("01890a5d-ac96-774b-bcce-b302099a{sequence:04}"),
                at: Some(prost_types::Timestamp { seconds: 1_767_268_800, nanos: 1_000 }),
                actor_id: "01890a5d-ac96-774b-bcce-b302099a8057".to_owned(),
                actor_kind: ActorKind::Person.into(),
                action: "members.create".to_owned(),
                details: vec!["roles=admin user".to_owned()],
                previous_hash,
                ..Default::default()
            };
            record.hash = hash(&record).to_vec();
            previous_hash = record.hash.clone();
            records.push(record);
        }
        records
    }

    fn verify(records: &[AuditRecord], noted: Option<Head>) -> Result<Head, (i64, Fault)> {
        let mut verifier = noted.map_or_else(Verifier::default, Verifier::expecting);
        let read = records.iter().try_for_each(|record| verifier.next(record));
        let end = read.and_then(|()| verifier.finish());
        end.map_err(|broken| (broken.sequence, broken.fault))
    }

    fn head_of(record: &AuditRecord) -> Head {
        Head { sequence: record.sequence, hash: record.hash.clone().try_into().unwrap() }
    }

    #[test]
    fn a_valid_chain_is_verified_up_to_its_head() {
        let records = chain(9);
        assert_eq!(verify(&records, None), Ok(head_of(&records[8])));
        assert_eq!(verify(&[], None), Ok(Head::default()));
        assert_eq!(verify(&records, Some(head_of(&records[4]))), Ok(head_of(&records[8])));
    }

    /// The hash of a record must never change, because operators compare heads across versions.
    #[test]
    fn the_hash_of_a_record_stays_the_same_in_all_versions() {
        let head = verify(&chain(2), None).unwrap();
        let noted = "2:e3db71c09b37cde58b2399aa55a259a711af5623968927a89a31465aa0421785";
        assert_eq!(head.to_string(), noted);
        assert_eq!(noted.parse(), Ok(head));
    }

    #[test]
    fn a_removed_record_is_noticed() {
        for index in 0..8 {
            let mut records = chain(9);
            records.remove(index);
            let sequence = i64::try_from(index).unwrap() + 1;
            assert_eq!(verify(&records, None), Err((sequence, Fault::Missing)));
        }
    }

    #[test]
    fn a_moved_or_duplicated_record_is_noticed() {
        let mut records = chain(9);
        records.swap(3, 6);
        assert_eq!(verify(&records, None), Err((4, Fault::Missing)));
        let mut records = chain(9);
        records.insert(4, records[3].clone());
        assert_eq!(verify(&records, None), Err((5, Fault::Missing)));
        // If their sequences are exchanged too, the records do not match their hashes.
        let mut records = chain(9);
        records.swap(3, 6);
        (records[3].sequence, records[6].sequence) = (4, 7);
        assert_eq!(verify(&records, None), Err((4, Fault::Changed)));
    }

    #[test]
    fn a_changed_record_with_a_new_hash_breaks_the_next_record() {
        let mut records = chain(9);
        records[3].action = "members.remove".to_owned();
        records[3].hash = hash(&records[3]).to_vec();
        assert_eq!(verify(&records, None), Err((5, Fault::Detached)));
    }

    #[test]
    fn a_stored_head_reveals_a_truncated_or_rewritten_chain() {
        let records = chain(9);
        let noted = head_of(&records[6]);
        assert_eq!(verify(&records[..5], Some(noted)), Err((6, Fault::Missing)));
        let mut other = noted;
        other.hash[0] ^= 1;
        assert_eq!(verify(&records, Some(other)), Err((7, Fault::Rewritten)));
    }

    #[test]
    fn a_chain_begins_only_where_a_pruning_record_says() {
        let with = |action: &str, removed: Head| {
            let mut records = chain(9);
            records[8].action = action.to_owned();
            records[8].set_actor_kind(ActorKind::Usher);
            records[8].details = vec![format!("last_removed={removed}")];
            records[8].hash = hash(&records[8]).to_vec();
            records
        };
        let third = head_of(&chain(3)[2]);
        let forged = Head { hash: [1; 32], ..third };
        let records = with("audit.prune", third);
        for noted in [None, Some(third), Some(head_of(&records[5]))] {
            assert_eq!(verify(&records[3..], noted), Ok(head_of(&records[8])));
        }
        assert_eq!(verify(&records[4..], None), Err((4, Fault::Missing)));
        assert_eq!(verify(&records[2..], None), Err((1, Fault::Missing)));
        assert_eq!(verify(&with("audit.list", third)[3..], None), Err((1, Fault::Missing)));
        assert_eq!(verify(&with("audit.prune", forged)[3..], None), Err((4, Fault::Detached)));
        assert_eq!(verify(&records[3..], Some(forged)), Err((3, Fault::Rewritten)));
        assert_eq!(verify(&records[3..], Some(head_of(&records[1]))), Err((2, Fault::Pruned)));
    }

    #[test]
    fn a_malformed_head_is_refused() {
        let hash = "0".repeat(64);
        for bad in ["", "7", "7:", "-1:", &format!("x:{hash}"), &format!("7:{hash}0")] {
            assert!(bad.parse::<Head>().is_err(), "{bad}");
        }
        assert!(format!("-1:{hash}").parse::<Head>().is_err());
        assert!(format!("7:{}", "zz".repeat(32)).parse::<Head>().is_err());
    }
}
