//! The encodings in which Excel saves a plain "CSV". The file does not say which one it has.

use std::str::FromStr;

use encoding_rs::{MACINTOSH, WINDOWS_1250, WINDOWS_1252};

/// An encoding with one byte for each letter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    /// Windows in western Europe and America.
    Windows1252,
    /// Windows in central Europe.
    Windows1250,
    /// Excel on a Mac.
    MacRoman,
}

/// The number of words that count in each row.
const SAMPLE_WORDS: usize = 10;
/// The number of bytes that count in each word.
const WORD_BYTES: usize = 100;

/// The special letters of languages. The letters of one word usually come from one language.
const ALPHABETS: [&str; 12] = [
    "äöüßé",
    "àâæçéèêëîïôœùûü",
    "áéíñóúü",
    "àáâãçéêíóôõú",
    "àèéìíòóùú",
    "åäæöøé",
    "áæðéíóöúýþ",
    "ąćęłńóśźż",
    "áäčďéěíĺľňóôřšťúůýž",
    "áéíóöőúüű",
    "čćđšž",
    "ăâîşţçöü",
];

impl Encoding {
    /// All encodings, the most common first.
    pub const ALL: [Self; 3] = [Self::Windows1252, Self::Windows1250, Self::MacRoman];

    /// Returns the usual name.
    pub fn name(self) -> &'static str {
        match self {
            Self::Windows1252 => "Windows-1252",
            Self::Windows1250 => "Windows-1250",
            Self::MacRoman => "MacRoman",
        }
    }

    /// Returns the encodings in which the words of a row look most like names.
    pub(crate) fn likeliest(bytes: &[u8]) -> Vec<Self> {
        let words = bytes.split(|byte| byte.is_ascii() && !byte.is_ascii_alphabetic());
        let words = words.filter(|word| word.len() > 1 && !word.is_ascii()).take(SAMPLE_WORDS);
        let words: Vec<_> = words.map(|word| &word[..word.len().min(WORD_BYTES)]).collect();
        let total = |it: &Self| words.iter().map(|word| oddness(&it.decode(word))).sum::<usize>();
        let totals = Self::ALL.each_ref().map(total);
        let best =
            Self::ALL.into_iter().zip(totals).filter(|(_, it)| Some(it) == totals.iter().min());
        best.map(|(encoding, _)| encoding).collect()
    }

    /// Decodes a text.
    pub fn decode(self, bytes: &[u8]) -> String {
        self.table().decode_without_bom_handling(bytes).0.into_owned()
    }

    /// Returns a text of this encoding as another encoding reads its bytes.
    pub(crate) fn respell(self, text: &str, other: Self) -> String {
        other.decode(&self.table().encode(text).0)
    }

    fn table(self) -> &'static encoding_rs::Encoding {
        match self {
            Self::Windows1252 => WINDOWS_1252,
            Self::Windows1250 => WINDOWS_1250,
            Self::MacRoman => MACINTOSH,
        }
    }
}

impl FromStr for Encoding {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let table = encoding_rs::Encoding::for_label(text.as_bytes());
        let is_it = |it: &Self| it.name().eq_ignore_ascii_case(text) || table == Some(it.table());
        let found = Self::ALL.into_iter().find(is_it);
        found.ok_or_else(|| "expected Windows-1252, Windows-1250 or MacRoman".to_owned())
    }
}

/// Counts the signs that a word is no name. Strong signs count more.
fn oddness(word: &str) -> usize {
    let lower_case = word.to_lowercase();
    let letters =
        || lower_case.chars().filter(|c| !c.is_ascii() && c.is_alphabetic() && !"ªº".contains(*c));
    let has_language = ALPHABETS.iter().any(|it| letters().all(|c| it.contains(c)));
    let padded: Vec<_> = format!(" {word} ").chars().collect();
    let signs = padded.windows(3).map(|it| oddness_between(it[0], it[1], it[2]));
    signs.sum::<usize>() + if has_language { 0 } else { 3 }
}

fn oddness_between(before: char, c: char, after: char) -> usize {
    let is_consonant = |c: char| c.is_ascii_alphabetic() && !"aeiouyAEIOUY".contains(c);
    let is_inside = before.is_alphabetic() && after.is_lowercase();
    match c {
        _ if c.is_ascii() || c.is_whitespace() => 0,
        '’' | '´' => usize::from(is_inside && before.is_lowercase() && after != 's'),
        '…' if after.is_lowercase() => 3,
        '‘' | '„' if before.is_alphabetic() => 2,
        '–' | '—' | '‘' | '“' | '”' | '„' | '«' | '»' | '…' | '°' | '€' => {
            3 * usize::from(is_inside)
        }
        _ if !c.is_alphabetic() => 4,
        _ if c.is_uppercase() && (before.is_lowercase() || is_inside) => 3,
        'š' | 'ž' | 'ź' | 'ż' if is_consonant(before) && is_consonant(after) => 2,
        'ñ' if is_consonant(after) || after == ' ' => 2,
        'œ' if !"ui".contains(after) => 2,
        'æ' if before == 'i' && after == ' ' => 2,
        'Õ' | 'Ő' if before == 'O' || before == 'D' && after == 'A' => 2,
        'ì' if is_inside => 1,
        _ => 0,
    }
}
