//! Measures how little a text looks like names. A wrong encoding makes names odd.

/// The number of words that count in each row.
const SAMPLE_WORDS: usize = 10;
/// The number of characters that count in each word.
const WORD_CHARS: usize = 100;
/// The weight of a sign that no name has.
const IMPOSSIBLE: usize = 20;

/// The special letters of languages. The letters of one word usually come from one language.
const ALPHABETS: [&str; 16] = [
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
    "âçğıîöşûü",
    "ąčęėįšųūž",
    "āčēģīķļņšūž",
    "äõöüšž",
];

/// Counts the signs that the words of a row are no names. Strong signs count more.
pub(crate) fn of_row(row: &str) -> usize {
    // A symbol and the letter after it can pass for one Chinese character.
    if row.chars().filter(|c| is_other_script(*c)).take(2).count() == 1 {
        return IMPOSSIBLE;
    }
    words(row).filter(|word| word.chars().nth(1).is_some()).map(of_word).sum()
}

/// True if one language has all special Latin letters of a text.
pub(crate) fn has_one_alphabet(text: &str) -> bool {
    let lower_case = text.to_lowercase();
    let letters = || lower_case.chars().filter(|c| is_special_latin(*c));
    ALPHABETS.iter().any(|it| letters().all(|c| it.contains(c)))
}

/// True if a text has Turkish pairs of letters, which are unusual with Icelandic ð, ý, Ý and þ in their places.
pub(crate) fn looks_turkish(text: &str) -> bool {
    let is_turkish = |(c, after): (char, char)| match c {
        'ş' | 'Ş' => !"jorsuyöJORSUYÖ".contains(after),
        'y' | 'Y' | 'ç' => after == 'ı',
        'o' | 'O' => "ğĞ".contains(after),
        'İ' => "bcdhklnpsz".contains(after),
        _ => false,
    };
    let has_sign = text.contains("dın") || text.chars().zip(text.chars().skip(1)).any(is_turkish);
    has_sign && has_one_alphabet(text)
}

/// Returns the beginnings of the first words that are not in ASCII.
fn words(row: &str) -> impl Iterator<Item = &str> {
    let words = row.split(|c: char| c.is_ascii() && !c.is_ascii_alphabetic());
    let words = words.filter(|word| !word.is_ascii()).take(SAMPLE_WORDS);
    words.map(|word| word.char_indices().nth(WORD_CHARS).map_or(word, |(end, _)| &word[..end]))
}

fn of_word(word: &str) -> usize {
    let padded: Vec<_> = format!(" {word} ").chars().collect();
    let signs = padded.windows(3).map(|it| oddness_between(it[0], it[1], it[2]));
    // Polish has such words, as in Żółć.
    let lacks_plain_letters =
        padded.len() > 5 && word.chars().all(is_special_latin) && !word.contains(['ł', 'Ł']);
    signs.sum::<usize>()
        + 3 * usize::from(!has_one_alphabet(word))
        + usize::from(lacks_plain_letters)
}

fn is_special_latin(c: char) -> bool {
    !c.is_ascii() && c.is_alphabetic() && !is_other_script(c) && !"ªº".contains(c)
}

/// True for a letter that is not Latin.
fn is_other_script(c: char) -> bool {
    c >= '\u{370}' && c.is_alphabetic() && !matches!(c, '\u{1e00}'..='\u{1eff}' | 'ﬁ' | 'ﬂ')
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
        char::REPLACEMENT_CHARACTER => IMPOSSIBLE,
        _ if is_other_script(c)
            && (before.is_ascii_alphabetic() || after.is_ascii_alphabetic()) =>
        {
            IMPOSSIBLE
        }
        // The tone marks of Vietnamese and Thai, and the dots in foreign names in East Asia.
        '\u{300}'..='\u{323}' if before.is_alphabetic() && !is_consonant(before) => 0,
        '\u{e47}'..='\u{e4e}' if is_other_script(before) => 0,
        '·' | '・' if before >= 'ぁ' && before.is_alphabetic() => 0,
        // Half-width katakana, as which Shift_JIS reads most single bytes.
        '\u{ff61}'..='\u{ff9f}' => 1,
        _ if !c.is_alphabetic() => 4,
        _ if c.is_uppercase() && (before.is_lowercase() || is_inside) => 3,
        'š' | 'ž' | 'ź' | 'ż' if is_consonant(before) && is_consonant(after) => 2,
        'ñ' if is_consonant(after) || after == ' ' => 2,
        'œ' if !"ui".contains(after) => 2,
        'æ' if before == 'i' && after == ' ' => 2,
        'Õ' | 'Ő' if before == 'O' || before == 'D' && after == 'A' => 2,
        'ì' if is_inside => 1,
        'ğ' | 'Ğ' if before == ' ' || is_consonant(before) => 2,
        _ => 0,
    }
}
