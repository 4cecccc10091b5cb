//! The variables of templates, and their values.

use std::collections::{BTreeMap, HashMap};

use kernel::{Fields, Time, TimeZone};

use super::template::Template;

/// The kind of value that a variable holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// One line of text.
    Line,
    /// A text of one or more lines that a person wrote. An email shows it as a quotation, so that it does not
    /// look like the email's own text.
    Quotation,
    /// An `https` or `http` address.
    Link,
    /// A timestamp (RFC 3339). An email shows it in the style of its language.
    Timestamp,
    /// The outcome of an access request: `approved`, `rejected`, `expired` or `withdrawn`.
    Outcome,
    /// `yes`, or nothing. An email does not show it, but chooses its wording by it.
    Flag,
    /// A code for the reader to type: 4 to 12 letters and digits.
    Code,
}

/// The possible outcomes of an access request.
pub(crate) const OUTCOMES: [&str; 4] = ["approved", "rejected", "expired", "withdrawn"];

/// A variable of a template. An optional one may be left out or empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Variable {
    pub(crate) name: &'static str,
    pub(crate) kind: Kind,
    pub(crate) is_required: bool,
}

/// The value of a variable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Value {
    /// One line. Empty if an optional variable was left out.
    Line(String),
    /// Lines that are separated by `\n`, without other control characters.
    Quotation(String),
    /// A time, and the zone in which it is shown.
    Timestamp(Time, TimeZone),
}

/// The values of every variable of a template, by name.
///
/// There are at most 32 values, each with at most 2,000 characters of plain text. Every required variable is
/// there. Unknown variables are refused, because otherwise nobody would notice a misspelt optional variable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Variables(pub(crate) BTreeMap<&'static str, Value>);

/// Internal: template variables of one email.
const MAX_VARIABLES: usize = 32;
/// Characters in the value of a template variable.
const MAX_VALUE_CHARS: usize = 2_000;

impl Variables {
    /// Returns a sample of every variable.
    pub(crate) fn samples(template: Template) -> Self {
        Self::samples_with(template, "rejected", true)
    }

    /// Returns the [`Self::samples`] with the real name of the platform, and with times in this zone.
    pub(crate) fn preview(template: Template, platform_name: &str, zone: TimeZone) -> Self {
        let mut samples = Self::samples(template);
        samples.0.entry(PLATFORM_NAME).and_modify(|it| *it = Value::Line(String::new()));
        samples.complete(platform_name, zone)
    }

    /// Adds the name of the platform unless it is given, and shows times in this zone.
    pub(crate) fn complete(mut self, platform_name: &str, zone: TimeZone) -> Self {
        for (name, value) in &mut self.0 {
            match value {
                Value::Line(text) if *name == PLATFORM_NAME && text.is_empty() => {
                    platform_name.clone_into(text);
                }
                Value::Timestamp(_, shown_in) => *shown_in = zone,
                _ => {}
            }
        }
        self
    }

    /// Returns a sample of every variable, or only of the required ones, with one of the [`OUTCOMES`].
    pub(crate) fn samples_with(template: Template, outcome: &str, with_optional: bool) -> Self {
        let value = |variable: &Variable| {
            let text = match variable.kind {
                Kind::Outcome => outcome,
                _ if with_optional || variable.is_required => variable.sample(),
                _ => "",
            };
            // A test checks that every sample is valid.
            (variable.name, variable.parse(text).unwrap_or(Value::Line(String::new())))
        };
        Self(template.variables().iter().map(value).collect())
    }

    /// Returns the links and codes, by name. Only the reader of the email may know them.
    pub(crate) fn secrets(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.0.iter().filter_map(|(name, value)| match value {
            Value::Line(text) if SECRETS.contains(name) && !text.is_empty() => {
                Some((*name, text.as_str()))
            }
            _ => None,
        })
    }

    /// Returns the variables that an email of the template must show, but whose values are not in this text.
    pub(crate) fn not_shown_in(
        &self,
        template: Template,
        text: &str,
    ) -> impl Iterator<Item = &'static Variable> {
        let is_shown = move |variable: &Variable| match self.0.get(variable.name) {
            Some(Value::Line(value)) => text.contains(value.as_str()),
            _ => false,
        };
        let needed = template.variables().iter().filter(|it| it.must_be_shown());
        needed.filter(move |it| !is_shown(it))
    }

    /// Parses the values of the variables. Every violation names a field such as `variables` or
    /// `variables[link]`.
    pub(crate) fn parse(
        fields: &mut Fields,
        template: Template,
        mut given: HashMap<String, String>,
    ) -> Option<Self> {
        if given.len() > MAX_VARIABLES {
            fields.reject("variables", "expected at most 32");
            return None;
        }
        let before = fields.violations().len();
        let mut values = BTreeMap::new();
        for variable in template.variables() {
            match variable.parse(&given.remove(variable.name).unwrap_or_default()) {
                Ok(value) => drop(values.insert(variable.name, value)),
                Err(expected) => fields.reject(format!("variables[{}]", variable.name), expected),
            }
        }
        if !given.is_empty() {
            // The message does not repeat an unknown name, because a name can be as long as a message.
            fields.reject("variables", "expected only variables that the template has");
        }
        (fields.violations().len() == before).then_some(Self(values))
    }
}

/// The variable that this service fills itself.
pub(super) const PLATFORM_NAME: &str = "platform_name";

/// The variables that hold a link or a code, in all templates. `application_link` is public, and an approver may
/// repeat it in their reason.
const SECRETS: [&str; 2] = ["link", "code"];

/// The samples that a preview shows, by the name of the variable.
const SAMPLES: &[(&str, &str)] = &[
    ("recipient_name", "Ada Lovelace"),
    ("account_email", "ada@example.com"),
    (PLATFORM_NAME, "Usher"),
    ("organisation_name", "ABC Holdings"),
    ("inviter_name", "Grace Hopper"),
    ("application_name", "Payroll"),
    ("personal_message", "Welcome aboard.\nUntil Monday!"),
    ("roles", "Teacher, Approver"),
    ("application_roles", "Teacher"),
    ("organisation_roles", "Approver"),
    ("roles_applying_below", "Teacher"),
    ("requester_name", "Mary Somerville"),
    ("wanted", "Approver"),
    ("reason", "I keep the books.\nSince May."),
    ("outcome", "rejected"),
    ("decided_by", "Emmy Noether"),
    ("decision_reason", "Not yet.\nAsk in May."),
    ("link", "https://usher.example/links/abc"),
    ("application_link", "https://application.example/start"),
    ("code", "482916"),
    ("added_by", "Grace Hopper"),
    ("proposed_by", "Grace Hopper"),
    ("invited_by", "Katherine Johnson"),
    ("undecidable", "yes"),
    ("moved", "yes"),
    ("begins_at", "2026-06-02T12:00:00Z"),
    ("expires_at", "2026-06-03T12:00:00Z"),
    ("due_at", "2026-06-04T12:00:00Z"),
    ("changed_at", "2026-06-01T12:00:00Z"),
    ("signed_in_at", "2026-06-01T12:00:00Z"),
    ("device", "Firefox, Windows"),
    ("factor_name", "Work phone"),
    ("added", "yes"),
    ("removed", "yes"),
    ("phone_changed", "yes"),
    ("codes_renewed", "yes"),
    ("code_used", "yes"),
    ("confirms_address", "yes"),
    ("all_removed", "yes"),
    ("linked", "yes"),
    ("unlinked", "yes"),
    ("proposed_name", "Ada King"),
    ("new_address", "ada@new.example"),
    ("other_address", "ada@old.example"),
    ("settled_at", "2026-06-01T12:00:00Z"),
];

impl Variable {
    /// Returns a value to try a template with.
    pub(crate) fn sample(&self) -> &'static str {
        SAMPLES.iter().find(|(name, _)| *name == self.name).map_or("", |(_, value)| value)
    }

    /// Returns true if an email without this variable would be useless to its reader.
    pub(crate) fn must_be_shown(&self) -> bool {
        self.is_required && matches!(self.kind, Kind::Link | Kind::Code)
    }

    fn parse(&self, text: &str) -> Result<Value, &'static str> {
        if text.chars().count() > MAX_VALUE_CHARS {
            return Err("expected at most 2,000 characters");
        }
        let nothing = Ok(Value::Line(String::new()));
        match self.kind {
            _ if text.trim().is_empty() && !self.is_required => nothing,
            Kind::Line if text.trim().is_empty() => Err("expected a text"),
            Kind::Line if text.chars().any(ends_a_line) => Err("expected one line of text"),
            Kind::Line => Ok(Value::Line(text.to_owned())),
            Kind::Quotation => Ok(Value::Quotation(lines(text))),
            Kind::Link if is_link(text) => Ok(Value::Line(text.to_owned())),
            Kind::Link => Err("expected an https:// or http:// address"),
            Kind::Timestamp => text
                .parse()
                .map(|time| Value::Timestamp(time, TimeZone::default()))
                .map_err(|_| "expected a timestamp such as 2026-01-31T12:00:00Z"),
            Kind::Outcome if OUTCOMES.contains(&text) => Ok(Value::Line(text.to_owned())),
            Kind::Outcome => Err("expected approved, rejected, expired or withdrawn"),
            Kind::Flag if text == "yes" => Ok(Value::Line(text.to_owned())),
            Kind::Flag => Err("expected yes, or nothing"),
            Kind::Code if is_code(text) => Ok(Value::Line(text.to_owned())),
            Kind::Code => Err("expected 4 to 12 letters and digits"),
        }
    }
}

/// Returns true if the character would end a line or a header in some email client.
pub(crate) fn ends_a_line(c: char) -> bool {
    c.is_control() || matches!(c, '\u{2028}' | '\u{2029}')
}

/// Returns a text of several lines, separated by `\n` alone, so that each line can be marked as quoted.
fn lines(text: &str) -> String {
    let text = text.trim().replace("\r\n", "\n");
    let plain = text.chars().map(|c| match c {
        '\n' | '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => '\n',
        c if c.is_control() => ' ',
        c => c,
    });
    plain.collect()
}

/// Returns true if the text is an `https` or `http` address. Escaping alone would not stop `javascript:`.
pub(crate) fn is_link(text: &str) -> bool {
    let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
    rest.is_some_and(|rest| !rest.is_empty())
        && !text.chars().any(|c| c.is_whitespace() || c.is_control())
}

fn is_code(text: &str) -> bool {
    (4..=12).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_alphanumeric())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_link_and_every_code_is_a_secret() {
        for variable in Template::ALL.iter().flat_map(|template| template.variables()) {
            let is_public = variable.name == "application_link";
            let is_secret = matches!(variable.kind, Kind::Link | Kind::Code) && !is_public;
            assert_eq!(SECRETS.contains(&variable.name), is_secret, "{}", variable.name);
        }
    }

    #[test]
    fn every_way_to_end_a_line_ends_a_quoted_line() {
        let text = " one\r\ntwo\rthree\u{85}four\u{2028}five\u{2029}six\u{b}seven\u{c}eight\0\t.\n";
        assert_eq!(lines(text), "one\ntwo\nthree\nfour\nfive\nsix\nseven\neight  .");
    }

    #[test]
    fn every_sample_is_a_value_that_is_not_empty() {
        for template in Template::ALL {
            for variable in template.variables() {
                assert!(variable.parse(variable.sample()).is_ok(), "{variable:?}");
                assert!(!variable.sample().is_empty(), "{variable:?}");
            }
        }
    }

    #[test]
    fn a_link_is_a_web_address_and_nothing_else() {
        for bad in [
            "",
            "https://",
            "javascript:alert(1)",
            "data:text/html,x",
            "https://a\r\nb",
            "https://a b",
            " https://a",
        ] {
            assert!(!is_link(bad), "{bad:?}");
        }
        assert!(is_link("https://usher.example/invitations/abc"));
    }
}
