//! The two sides of a prefix search: the words under which a name is stored, and the terms of a query.

use unicode_normalization::UnicodeNormalization as _;

use super::spelling::{APOSTROPHES, plain, transcribed};
use crate::{fold, is_cjk_name, visible};

/// Words of a name or a query that a search considers.
const MAX_WORDS: usize = 32;
/// Internal: spellings and parts of words by which a search finds one name.
const MAX_SPELLINGS: usize = 96;
/// Size of the part of each word that a search considers.
const MAX_WORD_BYTES: usize = 64;

/// Words that people write both apart from a last name and as one with it.
const PARTICLES: &str = "al da de del den der di dos du el la le mac mc o st ten ter van von";

/// One word of a query, in all its spellings. A name matches if one of its [`words`] begins with one of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchTerm(pub Vec<String>);

/// Returns the terms of a query. A name must match them all.
pub fn search_terms(query: &str) -> Vec<SearchTerm> {
    let shortest = |all: Vec<String>| {
        let is_covered = |it: &String| all.iter().any(|other| other != it && it.starts_with(other));
        SearchTerm(all.iter().filter(|it| !is_covered(it)).cloned().collect())
    };
    spellings(query).into_iter().map(shortest).collect()
}

/// Returns the words by which a search finds a name, each once.
///
/// The name's [`fold`]ed words come first, so that the limit never drops them.
pub fn words(name: &str) -> Vec<String> {
    let all = spellings(name);
    let folded = all.iter().filter_map(|it| it.first()).cloned();
    let joined = spellings(&join_particles(name)).concat();
    clip(folded.chain(all.concat()).chain(joined).chain(cjk_endings(name)))
}

/// Splits a text into words, and returns the spellings of each, the folded one first.
fn spellings(text: &str) -> Vec<Vec<String>> {
    let text = visible(text).replace(APOSTROPHES, "-");
    let compounds = text.split(|c: char| c.is_whitespace() || c.is_ascii_punctuation() && c != '-');
    distinct(compounds.flat_map(spellings_in_compound).filter(|it| !it.is_empty()), MAX_WORDS)
}

/// Spells each part of a word such as "Smith-O'Brien": alone, joined with the later parts, and joined with all.
fn spellings_in_compound(compound: &str) -> Vec<Vec<String>> {
    let forms = [fold(compound), plain(compound), transcribed(compound)];
    let forms = forms.each_ref().map(|form| {
        let parts = form.split(|c: char| !c.is_alphanumeric()).filter(|it| !it.is_empty());
        parts.take(MAX_WORDS).map(beginning).collect::<Vec<_>>()
    });
    let of_part = |at: usize| {
        let forms = forms.iter().filter(|parts| at < parts.len());
        clip(forms.flat_map(|parts| [parts[at].to_owned(), parts[at..].concat(), parts.concat()]))
    };
    (0..forms[0].len()).map(of_part).collect()
}

/// Makes a compound of "van der Meulen".
fn join_particles(name: &str) -> String {
    let is_particle = |word: &str| PARTICLES.split(' ').any(|it| it.eq_ignore_ascii_case(word));
    let words = name.split_whitespace().map(|it| it.trim_end_matches('.'));
    words.flat_map(|word| [word, if is_particle(word) { "-" } else { " " }]).collect()
}

/// Returns the rest of a name from each Chinese, Japanese or Korean character on, and from the character after it.
/// No space shows where a word of these scripts begins.
fn cjk_endings(name: &str) -> Vec<String> {
    let letters: Vec<_> = name.nfkc().filter(|c| c.is_alphanumeric()).map(String::from).collect();
    let is_start =
        |at: &usize| letters[at.saturating_sub(1)..=*at].iter().any(|it| is_cjk_name(it));
    let starts = (0..letters.len()).filter(is_start).take(MAX_SPELLINGS);
    starts.map(|at| plain(beginning(&letters[at..].concat()))).collect()
}

/// Limits words in length and number, and drops repetitions.
fn clip(words: impl Iterator<Item = String>) -> Vec<String> {
    distinct(words.map(|it| beginning(&it).to_owned()).filter(|it| !it.is_empty()), MAX_SPELLINGS)
}

fn beginning(word: &str) -> &str {
    &word[..word.floor_char_boundary(MAX_WORD_BYTES)]
}

fn distinct<T: PartialEq>(mut items: impl Iterator<Item = T>, limit: usize) -> Vec<T> {
    let mut found = Vec::new();
    while found.len() < limit
        && let Some(item) = items.find(|it| !found.contains(it))
    {
        found.push(item);
    }
    found
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    fn finds(query: &str, name: &str) -> bool {
        let words = words(name);
        let is_known = |spelling: &String| words.iter().any(|it| it.starts_with(spelling));
        search_terms(query).iter().all(|term| term.0.iter().any(is_known))
    }

    #[test]
    fn a_name_is_found_as_people_type_it() {
        for (name, queries) in [
            ("Bjørn Åberg", "bjorn,bjoern,Björn,aaberg,aberg"),
            ("Łukasz Wałęsa", "lukasz,walesa luk"),
            ("Weiß", "weiss,WEIẞ,weis"),
            ("Weiss", "Weiß"),
            ("Jörg Mu\u{308}ller", "mueller,muller,MÜLL,joerg muller"),
            ("Mueller", "Müller"),
            ("Işıl Yıldız", "YILDIZ,yildiz,isil"),
            ("İPEK YILDIZ", "yıldız,ipek"),
            ("Smith-O'Brien", "obrien,brien,O’Brien,o´brien,oʼbrien,o brien,smithobrien"),
            ("OBrien", "o'brien"),
            ("Kaʻiulani", "kaiulani,ka'iulani"),
            ("Annemarie", "anne-marie"),
            ("Joris van der Meulen", "meulen,vandermeulen"),
            ("Đorđe Đặng", "djordje,dorde,dang"),
            ("Þóra Guðrún Sæther", "thora,gudrun,saether"),
            ("Məmmədov", "mammadov,memmedov"),
            ("王小明", "小明,王,明,小明 王"),
            ("山田 太郎", "山田太郎,太郎"),
            ("ヤマダタロウ", "たろう,ﾀﾛｳ"),
            ("김민준", "민준,김"),
            ("株式会社Acme", "acme,会社"),
            ("أحمد علي", "احمد,علی"),
            ("Class ٣", "3"),
        ] {
            for query in queries.split(',').chain([name]) {
                assert!(finds(query, name), "{query} finds {name}");
            }
        }
        for (query, name) in
            [("ller", "Müller"), ("samul", "Samuel"), ("王明", "王小明"), ("o'neil", "O'Brien")]
        {
            assert!(!finds(query, name), "{query} does not find {name}");
        }
    }

    #[test]
    fn the_words_of_release_0_2_are_still_stored_and_searched_for() {
        assert_eq!(words("Bjørn O'Brien")[..3], ["bjørn", "o", "brien"]);
        assert_eq!(search_terms("Bjørn")[0].0[0], "bjørn");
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
        assert_eq!(words(&"字".repeat(30))[0], "字".repeat(21));
        assert_eq!(words(&String::from_iter(('一'..).take(200))).len(), MAX_SPELLINGS);
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None,
            rng_seed: RngSeed::Fixed(7),
            ..ProptestConfig::default()
        })]

        #[test]
        fn every_name_is_found_by_itself(name in "[a-zA-ZøÜßıŁ王明' -]{0,20}") {
            prop_assert!(finds(&name, &name));
        }

        #[test]
        fn the_words_of_any_text_are_bounded(text in "\\PC{0,200}") {
            let words = words(&text);
            prop_assert!(words.len() <= MAX_SPELLINGS);
            prop_assert!(words.iter().all(|it| (1..=MAX_WORD_BYTES).contains(&it.len())));
        }
    }
}
