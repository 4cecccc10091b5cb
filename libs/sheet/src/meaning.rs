//! The meaning of one name of a column.

use kernel::fold;

use crate::{columns::Column, qualifiers::Subject, vocabulary::Vocabulary};

/// Words that only say whether a cell must be filled.
const MARKS: &str = "required optional mandatory pflicht pflichtfeld erforderlich obligatoire";
/// Words that do not change the meaning of a name.
pub(crate) const FILLERS: &str = "preferred legal your member student pupil employee staff contact \
    attendee customized custom invitation utc des kindes schulers de l eleve ihr dein votre del \
    alumno socio lid leerling s mitglied mitglieds adherent adherente what is";
/// Words for a phone that receives SMS.
pub(crate) static MOBILE: Vocabulary = Vocabulary::new(
    "mobile mobil mobilephone mobilenumber mobiltelefon* mobilnummer mobilnr mobilfunk* cell \
     cellphone cellular handy* natel gsm sms portable móvil celular cellulare telemóvel mobiel* \
     matkapuhelin* komórk* мобильный 手机* 手機* 携帯* 휴대*",
);
/// Names that mean something else beside other words, as in `Nom du club`.
const VAGUE_NAMES: &str = "nom nombre nombres nome nume first last";
/// The number of characters that count in a name.
const HEADING_PREFIX_CHARS: usize = 200;

/// The column that a name stands for.
#[derive(Clone, Copy)]
pub(crate) struct Meaning {
    pub column: &'static str,
    /// True if the whole name is known, and not only some of its words.
    pub is_exact: bool,
}

impl Meaning {
    pub fn of(text: &str) -> Option<Self> {
        let words = words(text);
        if words.is_empty() {
            return None;
        }
        match Column::called(&without(&words, &[MARKS])) {
            // Other systems keep a company there.
            Some(column) if column.name == "organisation" => None,
            // In Brazil, an `Apelido` is a nickname.
            Some(column) => Some(Self { column: column.name, is_exact: words != ["apelido"] }),
            None => by_words(text).map(|column| Self { column, is_exact: false }),
        }
    }
}

/// Returns our name of a column whose whole header is known, such as `first_name` for `Vorname`.
pub fn known_column(header: &str) -> Option<&'static str> {
    Meaning::of(header).filter(|it| it.is_exact).map(|it| it.column)
}

fn by_words(text: &str) -> Option<&'static str> {
    let main = main_words(text);
    let phrases = (1..=2).flat_map(|length| main.windows(length)).map(<[_]>::concat);
    let mentioned: Vec<_> = phrases
        .filter_map(|phrase| Column::called(&phrase).filter(|_| !is_in(VAGUE_NAMES, &phrase)))
        .collect();
    let mentions = |name: &str| mentioned.iter().any(|column| column.name == name);
    if mentions("email") {
        return Some("email");
    }
    if matches!(Subject::of(text), Subject::Parent | Subject::Other) {
        return None;
    }
    if main.iter().any(|it| is_in("phonetic yomi", it)) {
        return None;
    }
    if mentions("phone") || MOBILE.has_any(&main) {
        return (!main.iter().any(|it| is_in("fax facsimile id imei", it))).then_some("phone");
    }
    // `Segundo apellido del alumno` is one part, and `Achternaam met tussenvoegsel` is not.
    let beginning =
        (1..=main.len().min(2)).rev().find_map(|end| Column::called(&main[..end].concat()));
    if let Some(part) = beginning.filter(|it| is_in("middle_name second_last_name", it.name)) {
        return Some(part.name);
    }
    let core = without(&main, &[MARKS, FILLERS]);
    // A guess must not grant roles, or email an internal note.
    let is_for_invitees = main.iter().any(|it| it == "invitation");
    let harmless = Column::called(&core)
        .filter(|it| !is_in("role organisation application_id application_roles", it.name))
        .filter(|it| it.name != "personal_message" || is_for_invitees);
    match (harmless, mentions("first_name"), mentions("last_name")) {
        (Some(column), _, _) => Some(column.name),
        (None, true, true) => Some("display_name"),
        (None, true, false) => Some("first_name"),
        (None, false, true) => Some("last_name"),
        (None, false, false) => None,
    }
}

/// Returns the words before a remark in brackets.
pub(crate) fn main_words(text: &str) -> Vec<String> {
    text.split(['[', '(']).find(|it| !it.is_empty()).map(words).unwrap_or_default()
}

/// True if a row of headers has one for email addresses. `ada.mail.org` is a mistyped address instead.
pub fn names_addresses(row: &str) -> bool {
    let headers =
        row.split([',', ';', '|']).filter(|it| !it.trim_end_matches(['.', ' ']).contains('.'));
    headers.filter_map(Meaning::of).any(|it| it.column == "email")
}

/// True for `Name`, which can be the whole name or either half.
pub(crate) fn is_bare_name(text: &str) -> bool {
    is_in("name naam navn namn", &without(&words(text), &[MARKS, FILLERS]))
}

/// True if a list with spaces between its words has this word.
pub(crate) fn is_in(list: &str, word: &str) -> bool {
    list.contains(word) && list.split(' ').any(|it| it == word)
}

/// Returns the letters and digits in lower case and without accents: `E-Mail` becomes `email`.
pub fn normalised(text: &str) -> String {
    words(text).concat()
}

/// Returns the words in lower case and without accents: `secondEmail2` has three.
pub fn words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    for c in text.chars().take(HEADING_PREFIX_CHARS) {
        if (c.is_uppercase() || c.is_numeric()) && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(c);
    }
    fold(&spaced)
        .split(|c: char| !c.is_alphanumeric())
        .filter(|it| !it.is_empty())
        .map(str::to_owned)
        .collect()
}

/// Joins the words that are in none of the lists.
fn without(words: &[String], lists: &[&str]) -> String {
    words
        .iter()
        .map(String::as_str)
        .filter(|it| !lists.iter().any(|list| is_in(list, it)))
        .collect()
}
