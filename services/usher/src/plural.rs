//! Counts in the output of commands.

/// Returns a count with its noun.
pub(crate) fn counted(count: impl ToString, singular: &str, plural: &str) -> String {
    let count = count.to_string();
    format!("{count} {}", if count == "1" { singular } else { plural })
}

#[cfg(test)]
mod tests {
    use super::counted;

    #[test]
    fn only_one_gets_the_singular() {
        let counts = [0, 1, 11].map(|count| counted(count, "row", "rows"));
        assert_eq!(counts, ["0 rows", "1 row", "11 rows"]);
    }
}
