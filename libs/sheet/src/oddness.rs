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
/// The number of alphabets before the Turkish and Baltic ones.
const WESTERN_ALPHABETS: usize = 12;
/// Parts of Turkish words, which no Icelandic or Czech name has with ð, ý and þ in the places of ğ, ı and ş.
const TURKISH_PARTS: &str = "yı çı ydın ıldı oyadı oğan oğl oğu yağ yiğ şah";

/// Counts the signs that the words of a row are no names. Strong signs count more.
pub(crate) fn of_row(row: &str) -> usize {
    of_row_in(row, &ALPHABETS)
}

/// Counts those signs for a choice among the western encodings, where Kőrösi must not pass for an Estonian Kõrösi.
pub(crate) fn of_western_row(row: &str) -> usize {
    of_row_in(row, &ALPHABETS[..WESTERN_ALPHABETS])
}

fn of_row_in(row: &str, alphabets: &[&str]) -> usize {
    // A symbol and the letter after it can pass for one Chinese character.
    if row.chars().filter(|c| is_other_script(*c)).take(2).count() == 1 {
        return IMPOSSIBLE;
    }
    words(row).filter(|word| word.chars().nth(1).is_some()).map(|it| of_word(it, alphabets)).sum()
}

/// True if one language has all special Latin letters of a text.
pub(crate) fn has_one_alphabet(text: &str) -> bool {
    fits_one_of(text, &ALPHABETS)
}

fn fits_one_of(text: &str, alphabets: &[&str]) -> bool {
    let lower_case = text.to_lowercase();
    let letters = || lower_case.chars().filter(|c| is_special_latin(*c));
    alphabets.iter().any(|it| letters().all(|c| it.contains(c)))
}

/// True if a word is Turkish, and would be no Icelandic or Czech name in Windows-1252.
pub(crate) fn looks_turkish(word: &str) -> bool {
    let lower_case = word.to_lowercase();
    // Inside an Icelandic name, þ begins a part such as -þór or -þrúður.
    let has_inner_s = lower_case.split_once('ş').is_some_and(|(before, after)| {
        before.ends_with(|c: char| "aeıioöuüy".contains(c))
            && !after.starts_with(|c: char| "joruvyö".contains(c))
    });
    let has_dotted_i = word
        .strip_prefix('İ')
        .is_some_and(|rest| rest.starts_with(|c: char| "bchkpsz".contains(c)));
    let has_part = TURKISH_PARTS.split(' ').any(|it| lower_case.contains(it));
    (has_inner_s || has_dotted_i || has_part) && has_one_alphabet(word)
}

/// Returns the beginnings of the first words that are not in ASCII.
fn words(row: &str) -> impl Iterator<Item = &str> {
    let words = row.split(|c: char| c.is_ascii() && !c.is_ascii_alphabetic());
    let words = words.filter(|word| !word.is_ascii()).take(SAMPLE_WORDS);
    words.map(|word| word.char_indices().nth(WORD_CHARS).map_or(word, |(end, _)| &word[..end]))
}

fn of_word(word: &str, alphabets: &[&str]) -> usize {
    let padded: Vec<_> = format!(" {word} ").chars().collect();
    let signs = padded.windows(3).map(|it| oddness_between(it[0], it[1], it[2]));
    // Polish has such words, as in Żółć.
    let lacks_plain_letters =
        padded.len() > 5 && word.chars().all(is_special_latin) && !word.contains(['ł', 'Ł']);
    signs.sum::<usize>()
        + 3 * usize::from(!fits_one_of(word, alphabets))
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
