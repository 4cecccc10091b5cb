//! Locales: language tags (BCP 47).

use crate::Malformed;

/// Characters of a language tag.
const MAX_CHARS: usize = 35;

/// A language tag (BCP 47), or no language.
///
/// Rule: a language of two or three letters, and perhaps a script, a region and variants, such as `de-AT`. At
/// most 35 characters. The empty text means that no language is named.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Locale(String);

impl Locale {
    /// Parses a language tag.
    pub fn parse(text: &str) -> Result<Self, Malformed> {
        let mut parts = text.split('-');
        let is_language = parts.next().is_some_and(|part| {
            (2..=3).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_alphabetic())
        });
        let rest_fits = parts.all(|part| {
            (1..=8).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_alphanumeric())
        });
        if text.is_empty() || (is_language && rest_fits && text.len() <= MAX_CHARS) {
            Ok(Self(text.to_owned()))
        } else {
            Err(Malformed("a language tag (BCP 47) such as en or de-AT"))
        }
    }

    /// Returns the tag as it was written.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl From<Locale> for String {
    fn from(locale: Locale) -> Self {
        locale.0
    }
}

/// Adds the language of an email to the URL of a page, so that the page continues in it.
pub fn in_language(url: String, locale: &str) -> String {
    if locale.is_empty() { url } else { format!("{url}?language={locale}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_invalid_language_tag_is_refused() {
        for fine in ["", "en", "de-AT", "den", "de-Latn-AT-1996"] {
            assert_eq!(Locale::parse(fine).unwrap().as_str(), fine);
        }
        for bad in [
            "d",
            "de_AT",
            "de-",
            "-de",
            "1e",
            "german",
            "de-abcdefghi",
            "../../etc",
            "de\r\n",
            &"aa-".repeat(12),
        ] {
            assert!(Locale::parse(bad).is_err(), "{bad:?}");
        }
    }
}
