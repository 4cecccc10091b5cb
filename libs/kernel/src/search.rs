//! Text folding and tokenisation, for search and sorting.

use unicode_normalization::{UnicodeNormalization as _, char::is_combining_mark};

/// Words of a name or a query that a search considers.
const MAX_WORDS: usize = 32;
/// Size of the part of each word that a search considers.
const MAX_WORD_BYTES: usize = 64;

/// Converts a text to the form that is used for searching and sorting.
///
/// Case, accents, widths and spacing make no difference: "Élan  ZÜRICH" becomes "elan zurich".
///
/// Rule: Unicode NFKD, without combining marks, in lower case. Each run of white space becomes one space, and
/// none is left at the ends. Folding twice changes nothing. Use it to find texts, never to tell two texts
/// apart: different names may fold to the same text.
pub fn fold(text: &str) -> String {
    let letters = text.nfkd().filter(|c| !is_combining_mark(*c)).flat_map(char::to_lowercase);
    let mut folded = String::with_capacity(text.len());
    for c in letters {
        match c {
            _ if !c.is_whitespace() => folded.push(usual_sigma(c)),
            _ if folded.is_empty() || folded.ends_with(' ') => {}
            _ => folded.push(' '),
        }
    }
    folded.truncate(folded.trim_end().len());
    folded
}

/// The words by which a search finds a text. The text is folded, then split at every character that is
/// neither a letter nor a digit.
///
/// Each word appears once, in the order of the text. There are at most 32 words, each cut at 64 bytes between
/// characters.
pub fn words(text: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for word in fold(text).split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()) {
        let word = &word[..word.floor_char_boundary(MAX_WORD_BYTES)];
        if !words.iter().any(|known| known == word) {
            words.push(word.to_owned());
        }
        if words.len() == MAX_WORDS {
            break;
        }
    }
    words
}

/// Replaces the sigma that ends a word (ς) with the usual one (σ). Otherwise a search for `οδος` would not
/// find longer words that begin with these letters, because they contain σ.
fn usual_sigma(c: char) -> char {
    if c == 'ς' { 'σ' } else { c }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_one_name_fold_to_one_text() {
        for (text, folded) in [
            ("Élan  ZÜRICH", "elan zurich"),
            (" E\u{301}lan\u{a0}\tZu\u{308}rich\n", "elan zurich"),
            ("\u{ff35}\u{ff33}\u{ff28}\u{ff25}\u{ff32}", "usher"),
            ("ﬁnance №7", "finance no7"),
            ("ΟΔΟΣ", "οδοσ"),
            ("οδος", "οδοσ"),
            ("İstanbul", "istanbul"),
            ("", ""),
            (" \u{301} ", ""),
        ] {
            assert_eq!(fold(text), folded, "{text:?}");
        }
    }

    #[test]
    fn folding_twice_changes_nothing() {
        // Unicode planes 0 and 1, which contain all letters that have case or accents.
        for c in '\0'..='\u{1ffff}' {
            let once = fold(&format!("a{c}b"));
            assert_eq!(fold(&once), once, "{c:?} U+{:04X}", u32::from(c));
        }
    }

    #[test]
    fn a_text_is_found_by_each_of_its_words() {
        assert_eq!(
            words("Ada.Lovelace@Example.com, Élan"),
            ["ada", "lovelace", "example", "com", "elan"]
        );
        assert_eq!(words("tick TOCK Tick"), ["tick", "tock"]);
        assert_eq!(words(" – ! "), [""; 0]);
    }

    #[test]
    fn words_are_bounded_in_number_and_length() {
        let many: Vec<_> = (0..40).map(|n| n.to_string()).collect();
        assert_eq!(words(&many.join(" ")), many[..32]);
        assert_eq!(words(&"x".repeat(100)), ["x".repeat(64)]);
        // Each letter has three bytes: the 22nd would be cut in two.
        assert_eq!(words(&"字".repeat(30)), ["字".repeat(21)]);
    }
}
