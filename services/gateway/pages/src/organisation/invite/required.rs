//! The errors for empty fields that the organisation requires.

use gateway_web::{FormErrors, translate};

use super::{
    Invite, TypedInvitation,
    recipients::{Recipient, read_recipients},
};

const FIELDS: [(&str, &str); 3] = [
    ("first_name", "invite-required-first-name"),
    ("last_name", "invite-required-last-name"),
    ("institution", "invite-required-institution"),
];

impl Invite {
    /// Names each required field that is empty, so that a refused form shows all of them at once.
    ///
    /// It refuses no form by itself: the service decides that, and members need none of these fields.
    pub(super) fn name_missing(mut self) -> Self {
        if self.errors.is_empty() {
            return self;
        }
        let mut people = read_recipients(&self.typed.email);
        if people.is_empty() {
            people.push(Recipient::default());
        }
        let missing: Vec<_> = FIELDS
            .into_iter()
            .filter(|(field, _)| self.is_required(field) && lacks(&self.typed, field, &people))
            .collect();
        let mut errors = FormErrors::default();
        for (field, sentence) in self.errors.all() {
            if missing.iter().all(|(empty, _)| *empty != field) {
                errors.add(field, sentence.to_owned());
            }
        }
        for (field, message) in missing {
            if field == "institution" || people.len() == 1 {
                errors.add(field, translate(message));
            } else if errors.of("email").is_none() {
                // The fields for a name fit only one person.
                errors.add("email", translate("invite-name-required"));
            }
        }
        self.errors = errors;
        self
    }
}

/// Returns the sentence for a field that the service has refused, if the cause is that it is empty.
pub(super) fn explain_empty(
    typed: &TypedInvitation,
    field: &str,
    person: &Recipient,
) -> Option<String> {
    let (_, message) = FIELDS.iter().find(|(name, _)| *name == field)?;
    lacks(typed, field, std::slice::from_ref(person)).then(|| translate(message))
}

/// Returns true if the invitation of one of these people would have no value for the field.
fn lacks(typed: &TypedInvitation, field: &str, people: &[Recipient]) -> bool {
    match field {
        "first_name" if typed.has_name() => typed.first_name.is_empty(),
        "last_name" if typed.has_name() => typed.last_name.is_empty(),
        "first_name" => people.iter().any(|it| it.name.first.is_empty()),
        "last_name" => people.iter().any(|it| it.name.last.is_empty()),
        _ => typed.institution.is_empty(),
    }
}
