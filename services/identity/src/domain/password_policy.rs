use std::fmt;

use kernel::{ViolationReason, normalise_password};

/// Characters of a new password.
const MIN_PASSWORD_LENGTH: usize = 15;
/// Characters of a new password.
const MAX_PASSWORD_LENGTH: usize = 128;

/// A new password that a person may choose.
///
/// Rule: 15 to 128 characters, also beside a second factor. There are no composition rules (NIST SP
/// 800-63B-4). [`Hashing::hash_new`](crate::authentication::passwords::hashing::Hashing::hash_new) refuses those that
/// are easily guessed.
pub(crate) struct NewPassword(String);

/// The reason why a password cannot be chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PasswordError {
    /// It is too short or too long.
    Length,
    Guessable,
    /// It is the earlier password, which somebody else may know.
    Unchanged,
}

impl fmt::Display for PasswordError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Length => "expected 15 to 128 characters",
            Self::Guessable => "expected a password that is not easily guessed",
            Self::Unchanged => "expected another password than before",
        })
    }
}

impl ViolationReason for PasswordError {
    fn reason(&self) -> &'static str {
        match self {
            Self::Length => "PASSWORD_LENGTH",
            Self::Guessable => "PASSWORD_GUESSABLE",
            Self::Unchanged => "PASSWORD_UNCHANGED",
        }
    }
}

impl NewPassword {
    /// Parses and normalises a password.
    pub(crate) fn parse(text: &str) -> Result<Self, PasswordError> {
        let text = normalise_password(text);
        let length = text.chars().count();
        if !(MIN_PASSWORD_LENGTH..=MAX_PASSWORD_LENGTH).contains(&length) {
            return Err(PasswordError::Length);
        }
        Ok(Self(text))
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }

    pub(crate) fn into_inner(self) -> String {
        self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn length_counts_characters() {
        for fine in ["an old grey mare", "\u{e4}\u{f6}\u{fc} und f\u{fc}nfzehn"] {
            assert!(NewPassword::parse(fine).is_ok(), "{fine:?}");
        }
        for bad in ["fourteen chars", &"an old grey mare ".repeat(8)] {
            assert!(NewPassword::parse(bad).is_err(), "{bad:?}");
        }
    }
}
