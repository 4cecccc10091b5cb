//! The alphabetical order of names. It is the same for all languages, because its keys are stored.

use unicode_normalization::UnicodeNormalization as _;

use super::spelling::{APOSTROPHES, plain};

/// The part of a last name's key that is stored.
const KEY_BYTES: usize = 200;

/// Each text is a letter, and those that follow it in their alphabets, but not in Unicode.
#[rustfmt::skip]
const SEQUENCES: &[&str] = &[
    "аәӕ", "гґғҕ", "дђѓҙ", "еє", "жҗ", "зѕ", "иіїйј", "кқҡҝ", "лљ", "нңҥњ", "оө", "сҫ", "тћќ", "уўұү", "хҳһ", "чҷҹџ",
    "بپ", "تٹټ", "جچځڅ", "دڈډ", "رڑړڕ", "زژږ", "شښ", "فڤ", "كگګڭ", "لڵ", "نںڼ", "هہھە", "وۆۇۈۋ",
];

/// The first of the private characters that number a letter in its sequence. They sort after the letters.
const FIRST_RANK: char = '\u{e000}';

/// Returns a text whose bytes sort a name alphabetically: Øyvind under O, Łukasz under L, and Ірина after И.
///
/// Releases up to 0.4.0 store the [`fold`](crate::fold)ed name instead. If that is printable ASCII, the two are equal.
/// A key with other characters ends with a space, which tells it from a folded name.
pub fn sort_key(name: &str) -> String {
    let mut letters = Vec::from_iter(name.nfkc().flat_map(char::to_lowercase));
    // Thai and Lao write these vowels before the consonant under which a word is sorted.
    for at in (1..letters.len()).rev() {
        if matches!(letters[at - 1], 'เ'..='ไ' | 'ເ'..='ໄ') {
            letters.swap(at - 1, at);
        }
    }
    let mut key = String::with_capacity(name.len());
    for letter in letters {
        push_letter(&mut key, letter);
    }
    let key = Vec::from_iter(key.split_whitespace()).join(" ");
    if key.chars().all(|it| matches!(it, ' '..='~')) { key } else { key + " " }
}

/// Returns the key that sorts people by last name, then by the [`sort_key`] of their whole name. If the last name is
/// empty, the whole name takes its place. The key is empty exactly if `name_key` is.
pub fn last_name_key(last_name: &str, name_key: &str) -> Vec<u8> {
    if name_key.is_empty() {
        return Vec::new();
    }
    let first = if last_name.is_empty() { name_key.to_owned() } else { sort_key(last_name) };
    let parts = [first.as_str(), name_key].map(|it| it.trim_end().replace(APOSTROPHES, ""));
    parts.join("\0").bytes().take(KEY_BYTES).collect()
}

fn push_letter(key: &mut String, letter: char) {
    let in_sequence = |sequence: &&str| {
        let mut letters = sequence.chars();
        let first = letters.next()?;
        letters.zip(FIRST_RANK..).find(|(it, _)| *it == letter).map(|(_, rank)| [first, rank])
    };
    match letter {
        _ if letter.is_ascii() || letter.is_whitespace() => key.push(letter),
        // In the scripts of South and Southeast Asia, combining marks are vowels, not accents.
        '\u{900}'..='\u{109f}' | '\u{1780}'..='\u{17d2}' if letter.is_alphabetic() => {
            key.push(letter)
        }
        '‘'..='‛' | '′' => key.push('\''),
        '“'..='‟' | '«' | '»' | '‹' | '›' => key.push('"'),
        '\u{2010}'..='\u{2015}' => key.push('-'),
        '¡' | '¿' | '\u{200c}' | '\u{200d}' => {}
        _ => match SEQUENCES.iter().find_map(in_sequence) {
            Some(place) => key.extend(place),
            None => key.push_str(&plain(&letter.to_string())),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fold;

    #[test]
    fn letters_have_their_alphabets_places() {
        for names in [
            "Ada,Ægir,Đorđe,Émile,Işıl,Ivo,Lena,Łukasz,Mia,O’Neil,Olga,Øyvind,Per,Þóra,Zoe",
            "Гуля,Ґалаґан,Дарія,Ема,Євген,Жанна,Ия,Ірина,Їжак,Йосип,Катя,Ян,Ян Б,Яна",
            "Душан,Ђорђе,Иван,Јован,Лука,Љубица,Нина,Његош,Тома,Ћира,Урош,Џаја,Шана",
            "Аян,Әлия,Берик,Ёлка,Ефим,Куат,Қанат,Олжас,Өмір,Пётр",
            "Άννα,Βασίλης,Ώρα",
            "بهرام,پریسا,تینا,ژاله,سارا,کیان,گلی,لیلا",
            "कमल,काजल,किरण,कुणाल",
            "กมล,เกษม,ขวัญ",
            "あい,イトウ,うえだ",
        ] {
            assert!(names.split(',').map(sort_key).is_sorted_by(|a, b| a < b), "{names}");
        }
    }

    #[test]
    fn a_key_equals_the_folded_name_or_can_be_told_from_it() {
        for letter in '\u{a0}'..'\u{2200}' {
            let name = format!(" A{letter}b");
            let key = sort_key(&name);
            assert_eq!(key.ends_with(' '), !key.is_ascii(), "{name}");
            assert!(!fold(&name).is_ascii() || key == fold(&name) || !key.is_ascii(), "{name}");
        }
    }

    #[test]
    fn people_are_sorted_by_last_name_and_then_by_their_whole_name() {
        let people = [
            ("Berg", "Ada Berg"),
            ("Berg", "Zoe Berg"),
            ("Berg Aas", "Ada Berg Aas"),
            ("", "Cher"),
            ("Łoś", "Jan Łoś"),
            ("Oakes", "Tom Oakes"),
            ("O’Brien", "Pat O’Brien"),
            ("Ødegård", "Liv Ødegård"),
            ("Zeta", "Abe Zeta"),
        ];
        assert!(people.is_sorted_by_key(|(last, name)| last_name_key(last, &sort_key(name))));
    }
}
