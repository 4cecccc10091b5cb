//! Counts the writes that databases have refused since the process started.

use std::sync::atomic::{AtomicU64, Ordering};

use kernel::Clock;
use sea_orm::DbErr;

use crate::reported;

static FULL: AtomicU64 = AtomicU64::new(0);
static READ_ONLY: AtomicU64 = AtomicU64::new(0);
static LAST: AtomicU64 = AtomicU64::new(0);

/// Returns the time of the last refused write in seconds since 1970, or 0 if there was none.
pub fn last_refusal() -> u64 {
    LAST.load(Ordering::Relaxed)
}

/// Returns the number of refused writes by reason, of all databases together.
pub fn refused_writes() -> [(&'static str, u64); 2] {
    [("full", &FULL), ("read-only", &READ_ONLY)]
        .map(|(reason, count)| (reason, count.load(Ordering::Relaxed)))
}

/// Counts the error if it is a refused write.
pub(crate) fn note_refusal(error: &DbErr) {
    let code = reported(error).and_then(|error| error.code());
    match code.as_deref() {
        // Another server is the primary now.
        Some("25006") => drop(READ_ONLY.fetch_add(1, Ordering::Relaxed)),
        // The disk is full, on PostgreSQL and on SQLite.
        Some("53100" | "13") => drop(FULL.fetch_add(1, Ordering::Relaxed)),
        _ => return,
    }
    LAST.store(Clock::System.now().timestamp().unsigned_abs(), Ordering::Relaxed);
}
