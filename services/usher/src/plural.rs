//! Counts in the output of commands.

use std::io::{self, IsTerminal as _};

/// Returns a count with its noun. A pipe always gets the plural, because existing scripts match it.
pub(crate) fn counted(count: impl ToString, singular: &str, plural: &str) -> String {
    inflect(&count.to_string(), singular, plural, io::stdout().is_terminal())
}

fn inflect(count: &str, singular: &str, plural: &str, is_terminal: bool) -> String {
    format!("{count} {}", if is_terminal && count == "1" { singular } else { plural })
}

#[cfg(test)]
mod tests {
    use super::inflect;

    #[test]
    fn only_a_terminal_gets_the_singular() {
        let at_terminal = ["0", "1", "11"].map(|count| inflect(count, "row", "rows", true));
        assert_eq!(at_terminal, ["0 rows", "1 row", "11 rows"]);
        assert_eq!(inflect("1", "row", "rows", false), "1 rows");
    }
}
