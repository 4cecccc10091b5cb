//! What an import prints.

use std::io::{self, Write as _};

use kernel::visible;
use transfer::Outcome;

/// The number of rows between two lines of progress.
const PROGRESS_STEP: u64 = 10_000;

/// The counts of the rows so far.
#[derive(Default)]
pub(super) struct Report {
    created: u64,
    updated: u64,
    unchanged: u64,
    pub refused: u64,
    with_losses: u64,
    /// The new accounts with an unverified address.
    pub unverified: u64,
}

impl Report {
    /// Counts a row, and prints why it was refused, and what it loses. `name` may be empty.
    pub(super) fn add(
        &mut self,
        place: &str,
        name: &str,
        outcome: &Outcome,
        losses: &[String],
    ) -> io::Result<()> {
        let print = |kind: &str, text: &str| {
            let name = String::from_iter(name.chars().take(254));
            let name = if name.is_empty() { name } else { format!(" ({name})") };
            let line = visible(&format!("{place}{name}: {kind}: {text}"));
            // The file must not control the terminal.
            writeln!(io::stdout(), "{}", line.replace(char::is_control, "\u{fffd}"))
        };
        match outcome {
            Outcome::Created => self.created += 1,
            Outcome::Updated => self.updated += 1,
            Outcome::Unchanged => self.unchanged += 1,
            Outcome::Refused(reason) => {
                self.refused += 1;
                print("refused", reason)?;
            }
        }
        if !losses.is_empty() {
            self.with_losses += 1;
            losses.iter().try_for_each(|loss| print("warning", loss))?;
        }
        if self.rows().is_multiple_of(PROGRESS_STEP) {
            eprintln!("{} rows…", self.rows());
        }
        Ok(())
    }

    pub(super) fn print_summary(&self, is_dry_run: bool) -> io::Result<()> {
        let Self { created, updated, unchanged, refused, with_losses, unverified } = self;
        if *unverified > 0 {
            eprintln!(
                "warning: new accounts with an unverified address: {unverified}. SCIM lists a conflict instead \
                 of adopting such an account. If the source vouches for them, import with email_verified."
            );
        }
        let rows = self.rows();
        let end = if is_dry_run { " This was a dry run: nothing was changed." } else { "" };
        writeln!(
            io::stdout(),
            "{rows} rows: {created} created, {updated} updated, {unchanged} unchanged, {refused} refused; \
             {with_losses} with warnings.{end}"
        )
    }

    pub(super) fn rows(&self) -> u64 {
        self.created + self.updated + self.unchanged + self.refused
    }
}
