//! Text folding and tokenisation, for search and sorting.

mod address;
mod sort_key;
mod spelling;
mod terms;

use unicode_normalization::{UnicodeNormalization as _, char::is_combining_mark};

pub use self::{
    address::address_term,
    sort_key::{last_name_key, sort_key},
    terms::{SearchTerm, search_terms, words},
};

/// Converts a text to the form that is used for searching.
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
}
