//! What an import prints.

use std::{
    collections::BTreeMap,
    io::{self, IsTerminal as _, Write as _},
};

use kernel::visible;
use transfer::{Entry, Outcome};

use crate::plural::counted;

/// The number of rows between two lines of progress.
const PROGRESS_STEP: u64 = 10_000;

/// The number of rows that are printed with the same refusal at a terminal. A script gets every refused row.
const PRINTED_REFUSALS: u64 = 10;
/// The number of rows that are printed with the same warning.
const PRINTED_WARNINGS: u64 = 3;
/// The number of different texts that a tally keeps.
const TALLIED_TEXTS: usize = 1_000;

/// The beginnings of the warnings about a lost password, from the readers and from the identity service.
const LOST_PASSWORD: [&str; 2] = ["the password is lost: ", "password_hash is left out: "];
const LOST_FACTOR: &str = "a second factor cannot come along (";

/// The counts of the rows so far.
#[derive(Default)]
pub(super) struct Report {
    created: u64,
    updated: u64,
    unchanged: u64,
    pub refused: u64,
    with_losses: u64,
    /// The new accounts with an unverified address.
    unverified: u64,
    prints_all: bool,
    messages: Tally,
    unprinted: Tally,
    without_password: Tally,
    without_factor: Tally,
}

impl Report {
    pub(super) fn new(prints_all: bool) -> Self {
        Self { prints_all, ..Self::default() }
    }

    /// Counts a row, and prints why it was refused, and what it loses. `name` may be empty.
    pub(super) fn add(
        &mut self,
        place: &str,
        name: &str,
        outcome: &Outcome,
        losses: &[String],
    ) -> io::Result<()> {
        let mut print = |message: String, limit: u64| {
            if !self.prints_all && self.messages.add(&message) > limit {
                self.unprinted.add(&message);
                return Ok(());
            }
            let name = String::from_iter(name.chars().take(254));
            let name = if name.is_empty() { name } else { format!(" ({name})") };
            writeln!(io::stdout(), "{}", printable(&format!("{place}{name}: {message}")))
        };
        match outcome {
            Outcome::Created => self.created += 1,
            Outcome::Updated => self.updated += 1,
            Outcome::Unchanged => self.unchanged += 1,
            Outcome::Refused(reason) => {
                self.refused += 1;
                let limit = if io::stdout().is_terminal() { PRINTED_REFUSALS } else { u64::MAX };
                print(format!("refused: {reason}"), limit)?;
            }
        }
        if !losses.is_empty() {
            self.with_losses += 1;
            losses
                .iter()
                .try_for_each(|loss| print(format!("warning: {loss}"), PRINTED_WARNINGS))?;
        }
        if self.rows().is_multiple_of(PROGRESS_STEP) {
            eprintln!("{} rows…", self.rows());
        }
        Ok(())
    }

    /// Counts the things that the person of an accepted row lacks.
    pub(super) fn count_arrival(&mut self, entry: &Entry) {
        let reason = |prefix: &str| entry.losses.iter().find_map(|it| it.strip_prefix(prefix));
        if let Some(factors) = reason(LOST_FACTOR) {
            self.without_factor.add(factors.trim_end_matches(')'));
        }
        if entry.outcome == Outcome::Created {
            self.unverified += u64::from(!entry.person.email_verified);
            let absent = entry.person.password_hash.0.is_empty().then_some("the row has no hash");
            if let Some(reason) = LOST_PASSWORD.into_iter().find_map(reason).or(absent) {
                self.without_password.add(reason);
            }
        }
    }

    pub(super) fn print_summary(&self, is_dry_run: bool) -> io::Result<()> {
        let Self { created, updated, unchanged, refused, with_losses, unverified, .. } = self;
        self.unprinted.print("warning: further equal messages, which --all-messages prints");
        self.without_password.print("note: new accounts without a password");
        self.without_factor.print("warning: people who lose a second factor");
        if *unverified > 0 {
            eprintln!(
                "note: new accounts with an unverified address: {unverified}. If the source vouches for \
                 them, import with email_verified."
            );
        }
        let rows = self.rows();
        if rows == 0 {
            eprintln!("note: the file has no rows, so there is nothing to import");
        }
        let end = if is_dry_run { " This was a dry run: nothing was changed." } else { "" };
        let rows = counted(rows, "row", "rows");
        writeln!(
            io::stdout(),
            "{rows}: {created} created, {updated} updated, {unchanged} unchanged, {refused} refused; \
             {with_losses} with warnings.{end}"
        )
    }

    pub(super) fn rows(&self) -> u64 {
        self.created + self.updated + self.unchanged + self.refused
    }
}

/// Counts equal texts.
#[derive(Default)]
struct Tally {
    total: u64,
    counts: BTreeMap<String, u64>,
}

impl Tally {
    /// Returns the count of the text. If the tally is full, a new text adds only to the total.
    fn add(&mut self, text: &str) -> u64 {
        self.total += 1;
        if let Some(count) = self.counts.get_mut(text) {
            *count += 1;
            return *count;
        }
        if self.counts.len() < TALLIED_TEXTS {
            self.counts.insert(text.to_owned(), 1);
        }
        1
    }

    fn print(&self, title: &str) {
        if self.total > 0 {
            eprintln!("{title}: {}", self.total);
        }
        for (text, count) in &self.counts {
            eprintln!("  {count} × {}", printable(text));
        }
    }
}

/// Replaces the characters with which a file could control the terminal.
fn printable(text: &str) -> String {
    visible(text).replace(char::is_control, "\u{fffd}")
}
