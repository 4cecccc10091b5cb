//! The page that asks how to read a file: its addresses, its letters and its other columns.

use std::collections::{BTreeMap, HashSet};

use api::organisation::v1::InvitationImportColumn;
use askama::Template;
use axum::response::Response;
use base64::{Engine as _, prelude::BASE64_STANDARD};
use gateway_web::{Form, FormErrors, page, translate, translate_with};
use kernel::Attributes;
use sheet::Heading;

use super::{
    list::Imports,
    notices::notice_in_words,
    preview::{Preview, has_foreign_roles},
};

/// Our name and the words of each column besides the address, the usual ones first.
const MEANINGS: [(&str, &str); 19] = [
    ("first_name", "import-meaning-first-name"),
    ("last_name", "import-meaning-last-name"),
    ("display_name", "import-meaning-display-name"),
    ("role", "import-meaning-role"),
    ("organisation", "import-meaning-organisation"),
    ("institution", "import-meaning-institution"),
    ("phone", "import-meaning-phone"),
    ("middle_name", "import-meaning-middle-name"),
    ("last_name_prefix", "import-meaning-last-name-prefix"),
    ("second_last_name", "import-meaning-second-last-name"),
    ("locale", "import-meaning-locale"),
    ("personal_message", "import-meaning-personal-message"),
    ("membership_valid_from", "import-meaning-membership-valid-from"),
    ("membership_expires_at", "import-meaning-membership-expires-at"),
    ("life_hours", "import-meaning-life-hours"),
    ("source_id", "import-meaning-source-id"),
    ("application_id", "import-meaning-application-id"),
    ("application_roles", "import-meaning-application-roles"),
    ("callback_url", "import-meaning-callback-url"),
];

#[derive(Template)]
#[template(path = "organisation/import_questions.html")]
pub(super) struct Questions {
    /// The form that has sent the file.
    pub list: Imports,
    pub file_name: String,
    pub content: Vec<u8>,
    pub preview: Preview,
    pub answers: Answers,
}

impl Questions {
    pub fn show(self) -> Response {
        page(self.list.errors.status(), self)
    }

    fn file_base64(&self) -> String {
        BASE64_STANDARD.encode(&self.content)
    }

    /// Says in which encoding the file is read. None for Unicode.
    fn encoding_in_words(&self) -> Option<String> {
        self.preview.encoding.as_ref().and_then(notice_in_words)
    }

    /// Returns the first values of a column, with a warning if they look like the roles of another system.
    fn hint(&self, heading: &Heading) -> String {
        let values = heading.examples.join(" · ");
        if has_foreign_roles(heading, &self.list.known_roles) {
            return translate_with("import-foreign-roles", "values", &values);
        }
        values
    }

    /// Returns the options of a column: our name, its words, and true for the chosen one.
    fn meanings(&self, heading: &Heading) -> Vec<(&'static str, String, bool)> {
        MEANINGS
            .map(|(name, words)| (name, translate(words), self.answers.means(heading, name)))
            .into()
    }
}

/// Returns the header of a column, or its number if it has none.
fn label(heading: &Heading) -> String {
    match &*heading.text {
        "" => translate_with("import-column-number", "number", &heading.number.to_string()),
        text => text.chars().take(100).collect(),
    }
}

/// The way to read a file.
pub(super) struct Answers {
    /// Our name of each column that is used, by its number.
    meanings: BTreeMap<usize, &'static str>,
    /// The typed key of each column that becomes an attribute, by its number.
    attribute_keys: BTreeMap<usize, String>,
}

impl Answers {
    /// Returns the answers that the page proposes. It proposes an address column only if its header is clear.
    pub fn guess(preview: &Preview) -> Self {
        let mut meanings = recognised(preview);
        if preview.lacks_headers() {
            meanings.extend(guess_by_values(&preview.others));
        }
        Self { meanings, attribute_keys: BTreeMap::new() }
    }

    /// Reads the answers of the submitted page.
    pub fn read(preview: &Preview, form: &Form) -> Self {
        let address =
            preview.addresses.iter().find(|it| it.number.to_string() == form.text("address"));
        let others = preview.others.iter().filter_map(|heading| {
            let answer = form.text(&format!("column-{}", heading.number));
            Some((heading.number, sheet::column_names().find(|name| *name == answer)?))
        });
        let meanings = others.chain(address.map(|it| (it.number, "email"))).collect();
        let keys = preview.columns().filter_map(|heading| {
            let key = form.text(&format!("attribute-{}", heading.number)).trim();
            (!key.is_empty()).then(|| (heading.number, key.to_owned()))
        });
        Self { meanings, attribute_keys: keys.collect() }
    }

    /// Adds an error if no column has the addresses, and for each column that repeats a meaning or has a bad key.
    pub fn check(&self, errors: &mut FormErrors) {
        if !self.meanings.values().any(|name| *name == "email") {
            errors.add("address", translate("import-address-choose"));
        }
        let mut used = HashSet::new();
        for (number, _) in self.meanings.iter().filter(|(_, name)| !used.insert(**name)) {
            errors.add(&format!("column-{number}"), translate("import-column-twice"));
        }
        let mut keys = HashSet::new();
        for (number, key) in &self.attribute_keys {
            let field = format!("attribute-{number}");
            let repeats_institution =
                key == Attributes::INSTITUTION && used.contains("institution");
            if sheet::attribute_key(&attribute_column(key)).is_none() {
                errors.add(&field, translate("import-attributes.wrong"));
            } else if !keys.insert(key) || repeats_institution {
                errors.add(&field, translate("import-attributes.twice"));
            }
        }
    }

    /// Returns a choice for each of our columns, so that the service guesses nothing.
    ///
    /// Answers that change nothing need no choices. Then the preview still explains those of the reader.
    pub fn columns(&self, preview: &Preview) -> Vec<InvitationImportColumn> {
        let leaves_out_phones =
            preview.others.iter().any(|it| it.has_phones && it.column.is_none());
        let is_unchanged = self.meanings == recognised(preview) && self.attribute_keys.is_empty();
        if preview.has_clear_headers && is_unchanged && !leaves_out_phones {
            return Vec::new();
        }
        let column = |name: &str| {
            let place = self.meanings.iter().find(|(_, meaning)| **meaning == name);
            let header = place.map(|(number, _)| format!("#{number}")).unwrap_or_default();
            InvitationImportColumn { name: name.to_owned(), header }
        };
        let attributes = self.attribute_keys.iter().map(|(number, key)| InvitationImportColumn {
            name: attribute_column(key),
            header: format!("#{number}"),
        });
        sheet::column_names().map(column).chain(attributes).collect()
    }

    fn attribute_key(&self, heading: &Heading) -> &str {
        self.attribute_keys.get(&heading.number).map_or("", String::as_str)
    }

    fn means(&self, heading: &Heading, name: &str) -> bool {
        self.meanings.get(&heading.number).is_some_and(|meaning| *meaning == name)
    }
}

/// Returns our name of the column with an attribute.
fn attribute_column(key: &str) -> String {
    format!("attributes.{key}")
}

/// Returns our name of each column that the reader takes by itself.
fn recognised(preview: &Preview) -> BTreeMap<usize, &'static str> {
    preview.columns().filter_map(|it| Some((it.number, it.column?))).collect()
}

/// Proposes the name and the phone number among columns without headers.
fn guess_by_values(columns: &[Heading]) -> Vec<(usize, &'static str)> {
    let mut texts = columns.iter().filter(|it| !it.examples.concat().contains(char::is_numeric));
    let is_particle = |it: &String| it.starts_with(char::is_lowercase);
    let mut meanings = match (texts.next(), texts.next(), texts.next()) {
        (Some(one), Some(next), Some(last))
            if last.number == one.number + 2 && next.examples.iter().all(is_particle) =>
        {
            (one.number..).zip(["first_name", "last_name_prefix", "last_name"]).collect()
        }
        (Some(one), Some(next), _)
            if next.number == one.number + 1 && !one.examples.iter().all(|it| it.contains(' ')) =>
        {
            let mut halves = ["first_name", "last_name"];
            if one.examples.iter().all(|it| kernel::is_cjk_name(it)) {
                halves.reverse();
            }
            (one.number..).zip(halves).collect()
        }
        (one, ..) => Vec::from_iter(one.map(|it| (it.number, "display_name"))),
    };
    // Other long numbers, such as those of members, have no sign, leading zero or gap.
    let is_dialled = |it: &String| it.starts_with('0') || it.contains(['+', ' ', '-']);
    let phone = columns.iter().find(|it| it.has_phones && it.examples.iter().any(is_dialled));
    meanings.extend(phone.map(|it| (it.number, "phone")));
    meanings
}
