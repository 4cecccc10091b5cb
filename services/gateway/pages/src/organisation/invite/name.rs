use kernel::{full_name, is_blank};

/// Words before a name that are no part of it, without their dots.
const TITLES: [&str; 12] =
    ["Dr", "DR", "dr", "Prof", "prof", "Mr", "Mrs", "Ms", "Mx", "med", "Dr-Ing", "Dipl-Ing"];

/// Words after a name that are no part of it, without their dots. `MA` and `DO` are missing: they are names, too.
const SUFFIXES: [&str; 12] =
    ["MD", "PhD", "EdD", "DDS", "RN", "MBA", "MPH", "MSc", "BSc", "CPA", "Esq", "LLM"];

/// Words that belong to the last name, even after a comma.
const GENERATIONS: [&str; 4] = ["Jr", "Sr", "II", "III"];

/// Words that come along when an address is copied from an email.
const LABELS: [&str; 7] = ["mailto:", "from:", "to:", "cc:", "bcc:", "von:", "an:"];

/// The name of a person. It has either halves or is whole, because only a comma shows where a last name begins.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Name {
    pub first: String,
    pub last: String,
    pub whole: String,
}

impl Name {
    /// Reads `Joan Fox` or `Fox, Joan`, as address books write them.
    ///
    /// Remarks in brackets or after a second comma are left out. So are titles, unless only one word would
    /// remain: `Dr. Fox` stays.
    pub fn read(text: &str) -> Self {
        let text = without_remarks(text);
        let mut parts: Vec<Vec<&str>> = Vec::new();
        for part in text.split(',').map(words).filter(|it| !it.is_empty()) {
            match (parts.first_mut(), &*part) {
                (Some(last_name), [word]) if is_in(&GENERATIONS, word) => last_name.push(word),
                _ => parts.push(part),
            }
        }
        let bare = parts.iter().map(|it| without_titles(it)).filter(|it| !it.is_empty());
        let mut halves: Vec<_> = bare.take(2).collect();
        if halves.concat().len() < 2 {
            halves = parts.iter().map(Vec::as_slice).collect();
        }
        let whole = |words: &[&str]| Self { whole: words.join(" "), ..Self::default() };
        match *halves {
            [] => Self::default(),
            [all] => whole(all),
            [name, end @ [word], ..] if is_in(&GENERATIONS, word) => whole(&[name, end].concat()),
            [last, first, ..] => {
                Self { first: first.join(" "), last: last.join(" "), ..Self::default() }
            }
        }
    }

    /// Reads a name that the inviter has not typed, without the characters that would make several people of one.
    pub fn read_stored(text: &str) -> Self {
        Self::read(&text.replace([';', '<', '>', '@'], " "))
    }

    /// Writes the name so that [`Name::read`] finds it again.
    pub fn write(&self) -> String {
        let Self { first, last, whole } = self;
        if first.is_empty() { whole.clone() } else { format!("{last}, {first}") }
    }

    pub fn display_name(&self) -> String {
        if self.whole.is_empty() { full_name(&self.first, &self.last) } else { self.whole.clone() }
    }
}

/// Removes brackets with their content. If the whole name is in brackets, only the brackets go.
fn without_remarks(text: &str) -> String {
    let mut outside = String::new();
    for piece in text.split_inclusive([')', ']']) {
        outside.extend(piece.split(['(', '[', ')', ']']).next());
        outside.push(' ');
    }
    if words(&outside).is_empty() { text.replace(['(', '[', ')', ']'], " ") } else { outside }
}

fn words(text: &str) -> Vec<&str> {
    let words = text.split_whitespace().map(|it| it.trim_matches([',', '"', '\'', '>']));
    words
        .filter(|it| !it.chars().all(is_blank) && !LABELS.contains(&&*it.to_ascii_lowercase()))
        .collect()
}

fn without_titles<'a>(words: &'a [&'a str]) -> &'a [&'a str] {
    let titles = words.iter().take_while(|it| is_in(&TITLES, it)).count();
    // German address books put the title last: `Fox, Joan Dr.`
    let is_suffix = |word: &str| is_in(&SUFFIXES, word) || is_in(&TITLES, word);
    let suffixes = words[titles..].iter().rev().take_while(|it| is_suffix(it)).count();
    &words[titles..words.len() - suffixes]
}

fn is_in(list: &[&str], word: &str) -> bool {
    list.contains(&word.replace('.', "").as_str())
}
