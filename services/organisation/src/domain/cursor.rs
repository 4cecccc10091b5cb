use std::fmt;

use kernel::{Malformed, Time};

/// A position in the change feed.
///
/// Its plain text has a fixed length, so that texts sort like positions. That text counts the changes of all tenants,
/// so it is for events, which cover the whole platform. Followers get [`crate::outbound::feed::opaque_cursor`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Cursor {
    /// The sequence of the last change that was passed. 0 before the first.
    pub sequence: i64,
    /// The time of that change, in seconds. After a restore from a backup, another change can have the sequence.
    pub seconds: i64,
}

impl Cursor {
    pub(crate) fn new(sequence: i64, at: Time) -> Self {
        Self { sequence, seconds: at.timestamp() }
    }

    pub(crate) fn parse(text: &str) -> Result<Self, Malformed> {
        let number = |digits| i64::from_str_radix(digits, 16).ok().filter(|it| *it >= 0);
        let parse = |(sequence, seconds)| {
            Some(Self { sequence: number(sequence)?, seconds: number(seconds)? })
        };
        let cursor = text.split_at_checked(16).and_then(parse);
        cursor.filter(|it| it.to_string() == text).ok_or(Malformed("the cursor of a response"))
    }
}

impl fmt::Display for Cursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}{:010x}", self.sequence, self.seconds)
    }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: RngSeed::Fixed(1),
            failure_persistence: None,
            ..ProptestConfig::default()
        })]

        #[test]
        fn cursors_are_read_back_and_sort_as_text(
            sequences in [0..i64::MAX, 0..i64::MAX],
            seconds in 0..1_i64 << 40,
        ) {
            let [one, other] = sequences.map(|sequence| Cursor { sequence, seconds });
            prop_assert_eq!(Cursor::parse(&one.to_string()), Ok(one));
            prop_assert_eq!(one.to_string() < other.to_string(), one.sequence < other.sequence);
        }

        #[test]
        fn only_the_text_of_a_cursor_is_read(text in "[0-9a-fA+é-]{15,27}") {
            if let Ok(cursor) = Cursor::parse(&text) {
                prop_assert!(cursor.sequence >= 0);
                prop_assert_eq!(cursor.to_string(), text);
            }
        }
    }
}
