//! Password normalisation and strength estimation.

use unicode_normalization::UnicodeNormalization as _;
use zxcvbn::{Score, zxcvbn};

use crate::is_blank;

/// Converts a password to the form that is hashed, which is the same for every keyboard.
///
/// All spaces become ASCII spaces, and letters are composed (RFC 8265, section 4.2, the profile
/// `OpaqueString`).
pub fn normalise_password(password: &str) -> String {
    password.chars().map(|c| if is_space(c) { ' ' } else { c }).nfc().collect()
}

/// True if the character is a space separator (category Zs of Unicode).
fn is_space(c: char) -> bool {
    c.is_whitespace() && !c.is_control() && !matches!(c, '\u{2028}' | '\u{2029}')
}

/// The number of characters that the estimate reads. More would take long, and could only make the password
/// stronger.
const ESTIMATED_CHARS: usize = 24;

/// Returns true if a password is easily guessed, for example because it is well known. `about` are texts that
/// others know about the person, such as the email address.
///
/// Spaces and other separators do not save a weak password: "password password" is as guessable as
/// "passwordpassword".
///
/// This can take a fifth of a second, so it must not run on an async thread.
pub fn is_guessable(password: &str, about: &[&str]) -> bool {
    let joined = password.replace(|c| is_blank(c) || "-_.,;:+/|".contains(c), "");
    has_low_score(password, about) || (joined != password && has_low_score(&joined, about))
}

fn has_low_score(password: &str, about: &[&str]) -> bool {
    let words = about.iter().flat_map(|text| text.split(|c: char| !c.is_alphanumeric()));
    // What others know makes a password no stronger.
    let mut unknown = password.to_lowercase();
    for word in words.filter(|word| word.chars().count() > 2) {
        unknown = unknown.replace(&word.to_lowercase(), "");
    }
    let beginning: String = unknown.chars().take(ESTIMATED_CHARS).collect();
    zxcvbn(&beginning, &[]).score() < Score::Three
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_that_is_well_known_or_about_the_person_is_guessable() {
        let about = ["ada.lovelace@example.com", "Ada Lovelace"];
        for fine in ["an old grey mare", "\u{e4}\u{f6}\u{fc} und f\u{fc}nfzehn"] {
            assert!(!is_guessable(fine, &about), "{fine:?}");
        }
        for bad in [
            "aaaaaaaaaaaaaaaaaaa",
            "PasswordPassword",
            "password password",
            "Password-Password",
            "password, password",
            "password\u{200b}password",
            "p a s s w o r d 1",
            "qwerty uiop asdfgh",
            "password12345678",
            "qwertyuiopasdfgh",
            "ada.lovelace@example.com",
            "Ada Lovelace 123",
            "LovelaceAda1815",
        ] {
            assert!(is_guessable(bad, &about), "{bad:?}");
        }
    }

    #[test]
    fn two_keyboards_give_the_same_password() {
        let composed = "zw\u{f6}lf gr\u{fc}ne \u{c4}pfel";
        assert_eq!(normalise_password("zwo\u{308}lf gru\u{308}ne\u{a0}A\u{308}pfel"), composed);
        assert_eq!(normalise_password(composed), composed);
        // Case and width matter.
        for other in ["Zw\u{f6}lf", "\u{ff41}", " a ", "\t"] {
            assert_eq!(normalise_password(other), other);
        }
    }
}
