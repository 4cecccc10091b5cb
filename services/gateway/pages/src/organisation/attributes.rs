//! Attributes as people type them: one `key = value` on each line.

use std::collections::BTreeMap;

use api::Reason;
use askama::Template;
use gateway_web::{
    Form, FormErrors, FormRejection, http::problem::Problem, translate, translate_with,
};
use kernel::{AttributeError, Attributes, ViolationReason as _};

use crate::form_messages;

const FIELD: &str = "attributes";

/// The message for each violation that only the service can find.
const VIOLATIONS: [(AttributeError, &str); 4] = [
    (AttributeError::ReservedKey, "attributes.reserved"),
    (AttributeError::Value, "attributes.wrong-value"),
    (AttributeError::TooMany, "attributes.too-many"),
    (AttributeError::TooLarge, "attributes.too-large"),
];

type Pairs = BTreeMap<String, String>;

/// The field in which people edit attributes.
pub(super) struct AttributesField {
    /// The text with which the field was first shown.
    pub shown: String,
    pub typed: String,
}

impl AttributesField {
    pub fn of(attributes: &Pairs) -> Self {
        let shown = write_lines(attributes);
        Self { typed: shown.clone(), shown }
    }

    pub fn read(form: &Form) -> Self {
        Self { shown: form.text("shown_attributes").to_owned(), typed: form.text(FIELD).to_owned() }
    }

    /// Returns only what the person has changed, so that the changes of others stay. A removed key has an empty value.
    pub fn changes(&self) -> Result<Pairs, FormErrors> {
        let shown = parse_lines(&self.shown)?;
        let mut changes = parse_lines(&self.typed)?;
        for key in shown.keys() {
            changes.entry(key.clone()).or_default();
        }
        changes.retain(|key, value| shown.get(key) != Some(&*value));
        Ok(changes)
    }
}

/// Attributes to read. It shows nothing if there are none.
#[derive(Template)]
#[template(path = "organisation/attribute_list.html")]
struct AttributeList<'a> {
    attributes: &'a Pairs,
}

pub(super) fn attribute_list(attributes: &Pairs) -> impl Template {
    AttributeList { attributes }
}

/// Returns the errors of a refused change. `current` are the stored attributes.
pub(super) fn explain(rejection: FormRejection, current: &Pairs) -> Result<FormErrors, Problem> {
    rejection.explain_with(form_messages::ATTRIBUTES, |problem, errors| {
        if problem.reason() == Reason::EtagMismatch {
            let stored = match current.is_empty() {
                true => translate("none"),
                false => write_lines(current).replace('\n', " · "),
            };
            errors.add(FIELD, translate_with("attributes-changed", "stored", &stored));
        }
        for (error, message) in VIOLATIONS {
            if problem.errors.iter().any(|it| it.reason == error.reason()) {
                errors.add(FIELD, translate(message));
            }
        }
    })
}

pub(super) fn write_lines(attributes: &Pairs) -> String {
    Vec::from_iter(attributes.iter().map(|(key, value)| format!("{key} = {value}"))).join("\n")
}

pub(super) fn parse_lines(text: &str) -> Result<Pairs, FormErrors> {
    let mut pairs = Pairs::new();
    for (index, line) in text.lines().enumerate().filter(|(_, it)| !it.trim().is_empty()) {
        let wrong = |message| {
            FormErrors::one(FIELD, translate_with(message, "line", &(index + 1).to_string()))
        };
        let (key, value) = line.split_once('=').ok_or_else(|| wrong("attributes-wrong-line"))?;
        let key = Attributes::parse_key(key.trim()).map_err(|_| wrong("attributes-wrong-key"))?;
        if pairs.insert(key, value.trim().to_owned()).is_some() {
            return Err(wrong("attributes-repeated"));
        }
    }
    Ok(pairs)
}

#[cfg(test)]
mod tests {
    use proptest::{collection::btree_map, prelude::*, test_runner::RngSeed};

    use super::*;

    fn stored() -> impl Strategy<Value = Attributes> {
        btree_map("[ab][.c]?", "[a= ;é]{0,4}", 0..4).prop_map(|it| Attributes::parse(&it).unwrap())
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None,
            rng_seed: RngSeed::Fixed(1),
            ..ProptestConfig::default()
        })]

        #[test]
        fn the_changes_lead_to_what_was_typed(before in stored(), after in stored()) {
            let typed = write_lines(&after.clone().into()).replace('\n', "\r\n");
            let field = AttributesField { typed, ..AttributesField::of(&before.clone().into()) };
            prop_assert_eq!(before.merge(&field.changes().ok().unwrap()), Ok(after));
        }
    }
}
