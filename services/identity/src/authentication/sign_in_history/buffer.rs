//! The buffer of the sign-in history, in which equal attempts are merged.

use std::{
    collections::{BTreeMap, btree_map::Entry},
    sync::{Mutex, MutexGuard, PoisonError},
};

use kernel::{Uuid, first_id, sha256};

use crate::entity::sign_in;

/// Internal: entries of the sign-in history that wait in one process to be written. Failures may fill half of them.
const MAX_BUFFERED_ENTRIES: usize = 20_000;

/// The seconds in which equal attempts share an entry.
const PERIOD: i64 = 15 * 60;

/// The entries that are not written yet.
#[derive(Default)]
pub(crate) struct Buffer(Mutex<Waiting>);

#[derive(Default)]
struct Waiting {
    entries: BTreeMap<Uuid, sign_in::Model>,
    dropped: u64,
}

impl Buffer {
    /// Adds an entry, or merges it with an equal one. A full buffer drops it.
    pub(super) fn push(&self, entry: sign_in::Model) {
        let entry = sign_in::Model { id: id_of(&entry), ..entry };
        let room = MAX_BUFFERED_ENTRIES / if entry.has_succeeded() { 1 } else { 2 };
        let Waiting { entries, dropped } = &mut *self.lock();
        let is_full = entries.len() >= room;
        match entries.entry(entry.id) {
            Entry::Vacant(_) if is_full => *dropped += 1,
            Entry::Vacant(place) => drop(place.insert(entry)),
            Entry::Occupied(place) => {
                let merged = place.into_mut();
                let attempts = merged.attempts.saturating_add(entry.attempts);
                if merged.attempted_at <= entry.attempted_at {
                    *merged = entry;
                }
                merged.attempts = attempts;
            }
        }
    }

    /// Removes up to this many entries, the oldest first. Also returns how many were dropped since the last call.
    pub(super) fn take(&self, count: usize) -> (Vec<sign_in::Model>, u64) {
        let Waiting { entries, dropped } = &mut *self.lock();
        let oldest = std::iter::from_fn(|| entries.pop_first()).take(count);
        (oldest.map(|(_, entry)| entry).collect(), std::mem::take(dropped))
    }

    fn lock(&self) -> MutexGuard<'_, Waiting> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns the identifier that equal attempts share: the beginning of their period, then a hash.
///
/// Anybody can fail from any number of browsers and networks, so only those of a success count.
fn id_of(entry: &sign_in::Model) -> Uuid {
    let sign_in::Model { user_id, outcome, methods, application_id, attempted_at, .. } = entry;
    let origin = match entry.has_succeeded() {
        true => format!("{} {}", entry.network, entry.device_name),
        false => entry.device_number.is_some().to_string(),
    };
    let key = format!("{user_id} {outcome} {application_id:?} {methods}, {origin}");
    let seconds = attempted_at.timestamp() / PERIOD * PERIOD;
    let period = kernel::Time::from_timestamp(seconds, 0).unwrap_or_default();
    let mut bytes = first_id(period).into_bytes();
    bytes[6..].copy_from_slice(&sha256(key.as_bytes())[..10]);
    Uuid::from_bytes(bytes)
}

#[cfg(test)]
mod tests {
    use api::identity::v1::SignInOutcome::{self, LockedOut, Succeeded};

    use super::*;

    fn entry(user: usize, outcome: SignInOutcome, network: usize) -> sign_in::Model {
        sign_in::Model {
            user_id: Uuid::from_u128(user as u128),
            attempts: 1,
            outcome: outcome.into(),
            network: network.to_string(),
            ..Default::default()
        }
    }

    #[test]
    fn failures_from_many_networks_share_an_entry_and_successes_do_not() {
        let buffer = Buffer::default();
        for network in 0..500 {
            buffer.push(entry(1, LockedOut, network));
            buffer.push(entry(1, Succeeded, network % 2));
        }
        let entries = buffer.take(100).0.into_iter();
        let mut entries: Vec<_> = entries.map(|it| (it.network, it.attempts)).collect();
        entries.sort_unstable();
        let expected = [("0", 250), ("1", 250), ("499", 500)];
        assert_eq!(entries, expected.map(|(network, attempts)| (network.to_owned(), attempts)));
    }

    #[test]
    fn failures_cannot_fill_the_buffer() {
        let buffer = Buffer::default();
        for user in 0..MAX_BUFFERED_ENTRIES / 2 + 7 {
            buffer.push(entry(user, LockedOut, 0));
        }
        buffer.push(entry(1, Succeeded, 0));
        let (entries, dropped) = buffer.take(usize::MAX);
        assert_eq!((entries.len(), dropped), (MAX_BUFFERED_ENTRIES / 2 + 1, 7));
        assert!(entries.iter().any(sign_in::Model::has_succeeded));
    }
}
