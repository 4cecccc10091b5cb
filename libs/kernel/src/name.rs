//! Display names, and the invisible and misleading characters that they must not have.

use std::fmt;

use unicode_normalization::UnicodeNormalization as _;

use crate::Malformed;

/// The name of a person or an organisation, as people read it.
///
/// Rule: Unicode NFC, trimmed, 1 to 200 characters. Control characters are refused, because they could change
/// what a page or an email says. Invisible characters are dropped. A text in which every character
/// [`is_blank`] is no name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DisplayName(String);

/// Characters of a display name, such as that of a person or an organisation.
const MAX_CHARS: usize = 200;
const EXPECTED: Malformed = Malformed("1 to 200 characters without control characters");

impl DisplayName {
    /// Parses a name and normalises it.
    pub fn parse(text: &str) -> Result<Self, Malformed> {
        // Four bytes for each character, and as many again for letters that normalisation composes.
        if text.len() > 1_600 {
            return Err(EXPECTED);
        }
        let name: String = visible(text).trim().nfc().collect();
        let is_too_long = name.chars().count() > MAX_CHARS;
        if is_too_long || name.chars().all(is_blank) || name.chars().any(misleads) {
            return Err(EXPECTED);
        }
        Ok(Self(name))
    }

    /// Parses a name that may be left out. `None` if the text shows nothing. A line break is still refused.
    pub fn parse_optional(text: &str) -> Result<Option<Self>, Malformed> {
        let is_empty = text.chars().all(is_blank) && !visible(text).contains(misleads);
        if is_empty { Ok(None) } else { Self::parse(text).map(Some) }
    }

    /// The normalised text.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl From<DisplayName> for String {
    fn from(name: DisplayName) -> Self {
        name.0
    }
}

impl fmt::Display for DisplayName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Removes invisible characters, which often come along when people paste a text.
///
/// They are marks of direction, of encoding and of places where a line may or may not break. The zero-width
/// joiner and non-joiner stay, because some scripts need them.
pub fn visible(text: &str) -> String {
    text.chars().filter(|c| !is_invisible(*c)).collect()
}

/// Replaces tabs and line breaks with a space, and drops invisible characters. Imports read their texts in this way.
pub fn one_line(text: &str) -> String {
    let text = visible(text);
    let lines = text.split(|c: char| c.is_whitespace() && misleads(c)).map(str::trim);
    lines.filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ")
}

fn is_invisible(c: char) -> bool {
    let is_direction =
        matches!(c, '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    is_direction || ['\u{ad}', '\u{61c}', '\u{200b}', '\u{2060}', '\u{feff}'].contains(&c)
}

/// True if the character shows nothing on its own.
///
/// Such characters are white space, the empty Braille pattern, and Unicode's default ignorable code points:
/// joiners, fillers, variation selectors and tags. Next to a letter, some of them are part of the spelling.
pub fn is_blank(c: char) -> bool {
    c.is_whitespace()
        || is_invisible(c)
        || matches!(c, '\u{34f}' | '\u{115f}' | '\u{1160}' | '\u{17b4}' | '\u{17b5}')
        || matches!(c, '\u{180b}'..='\u{180f}' | '\u{200c}' | '\u{200d}' | '\u{2060}'..='\u{206f}')
        || matches!(c, '\u{2800}' | '\u{3164}' | '\u{fe00}'..='\u{fe0f}' | '\u{ffa0}')
        || matches!(c, '\u{fff0}'..='\u{fff8}' | '\u{1bca0}'..='\u{1bca3}')
        || matches!(c, '\u{1d173}'..='\u{1d17a}' | '\u{e0000}'..='\u{e0fff}')
}

/// True if the character can make a page or an email seem to say something else.
///
/// Such characters are control characters, marks that change the direction of the text, unusual line breaks,
/// and the byte order mark.
pub fn misleads(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{2028}' | '\u{2029}' | '\u{feff}')
}

/// Joins the halves of a person's name. Either may be empty.
///
/// In Chinese, Japanese and Korean script, the last name comes first, without a space.
pub fn full_name(first: &str, last: &str) -> String {
    if is_cjk_name(first) && is_cjk_name(last) {
        return format!("{last}{first}");
    }
    format!("{first} {last}").trim().to_owned()
}

/// True if a text has only Han characters, kana and Hangul.
pub fn is_cjk_name(text: &str) -> bool {
    let is_cjk = |c| {
        matches!(c, '\u{3005}'..='\u{3007}' | '\u{3041}'..='\u{30ff}' | '\u{3400}'..='\u{9fff}'
            | '\u{ac00}'..='\u{d7a3}' | '\u{f900}'..='\u{faff}' | '\u{ff66}'..='\u{ff9f}'
            | '\u{20000}'..='\u{323af}' | '\u{e0100}'..='\u{e01ef}')
    };
    !text.is_empty() && text.chars().all(is_cjk)
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig {
            cases: 2_000,
            failure_persistence: None,
            rng_seed: RngSeed::Fixed(1),
            ..ProptestConfig::default()
        })]

        /// Spaces, letters, marks that join them, and invisible characters that keep them apart.
        #[test]
        fn the_normal_form_of_a_name_is_accepted_again(
            text in "[ aeE\u{301}\u{327}\u{200b}\u{feff}\u{2001}\u{3000}]{1,6}",
        ) {
            if let Ok(name) = DisplayName::parse(&text) {
                prop_assert_eq!(DisplayName::parse(name.as_str()), Ok(name));
            }
        }
    }

    #[test]
    fn a_name_is_trimmed_and_composed() {
        assert_eq!(DisplayName::parse(" Zoe\u{308} ").unwrap().as_str(), "Zo\u{eb}");
    }

    #[test]
    fn invisible_characters_are_dropped() {
        let pasted = "\u{200f}\u{5e0}\u{5d5}\u{5e2}\u{5d4}\u{200e} \u{202e}Levi\u{202c}\u{feff}";
        assert_eq!(
            DisplayName::parse(pasted).unwrap().as_str(),
            "\u{5e0}\u{5d5}\u{5e2}\u{5d4} Levi"
        );
        // In Persian the non-joiner is part of the spelling.
        assert_eq!(visible("\u{645}\u{6cc}\u{200c}\u{62e}").chars().count(), 4);
    }

    #[test]
    fn a_name_of_invisible_letters_is_none() {
        for blank in ["\u{3164}", "\u{115f}\u{1160}", "\u{2800} \u{ffa0}", "\u{200d}", "\u{e0041}"]
        {
            assert!(DisplayName::parse(blank).is_err(), "{blank:?}");
            assert_eq!(DisplayName::parse_optional(blank), Ok(None), "{blank:?}");
        }
        assert!(DisplayName::parse_optional("\u{2028}").is_err());
        for name in ["\u{845b}\u{e0100}", "\u{2764}\u{fe0f}", "\u{645}\u{200c}\u{62e}"] {
            assert_eq!(DisplayName::parse_optional(name).unwrap().unwrap().as_str(), name);
        }
    }

    #[test]
    fn names_that_break_an_email_header_or_mislead_a_reader_are_refused() {
        for bad in
            ["", "  ", "\u{200f}", "a\r\nBcc: b@c.de", "a\u{2028}b", "\u{0}", &"x".repeat(201)]
        {
            assert!(DisplayName::parse(bad).is_err(), "{bad:?}");
        }
    }
}
