//! Request validation: field violations and their reasons.

use std::fmt;

/// The error of a parser whose text does not have the expected form. It holds that form as a phrase ("a
/// UUID").
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Malformed(pub &'static str);

impl fmt::Display for Malformed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "expected {}", self.0)
    }
}

impl std::error::Error for Malformed {}

/// The error of a parser, with a reason that clients can rely on. Its text is for people, and can change.
pub trait ViolationReason: fmt::Display {
    /// Returns the reason, in UPPER_SNAKE. Its meaning never changes.
    fn reason(&self) -> &'static str {
        "MALFORMED"
    }
}

impl ViolationReason for Malformed {}
impl ViolationReason for &str {}
impl ViolationReason for String {}
impl ViolationReason for fmt::Arguments<'_> {}

/// One wrong field of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The field's path as the caller spelled it: `email`, `roles[1]`.
    pub field: String,
    /// What is wrong with it, as a sentence fragment: `expected a UUID`.
    pub description: String,
    /// The reason for clients, see [`ViolationReason`].
    pub reason: String,
}

/// Collects all violations of a request, so that one answer reports them together.
///
/// ```
/// # use kernel::{Fields, EmailAddress, parse_id};
/// let mut fields = Fields::default();
/// let email = fields.read("email", EmailAddress::parse("nobody"));
/// let id = fields.read("organisation_id", parse_id("7"));
/// let (Some(_email), Some(_id)) = (email, id) else {
///     assert_eq!(fields.violations().len(), 2);
///     return;
/// };
/// # unreachable!();
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fields(Vec<Violation>);

impl Fields {
    /// Returns the value, or notes the violation and returns `None`.
    pub fn read<T, E: ViolationReason>(
        &mut self,
        field: impl Into<String>,
        parsed: Result<T, E>,
    ) -> Option<T> {
        match parsed {
            Ok(value) => Some(value),
            Err(error) => {
                self.reject(field, error);
                None
            }
        }
    }

    /// Returns the value of the only field that a request has to parse, or its violation.
    pub fn only<T, E: ViolationReason>(
        field: impl Into<String>,
        parsed: Result<T, E>,
    ) -> Result<T, Self> {
        parsed.map_err(|error| Self::rejected(field, error))
    }

    /// Creates the violation of a single field.
    pub fn rejected(field: impl Into<String>, what: impl ViolationReason) -> Self {
        let mut fields = Self::default();
        fields.reject(field, what);
        fields
    }

    /// Parses a field that may be empty. Returns `Some(None)` for an empty field. Any other text is parsed,
    /// and the result is treated as in [`Fields::read`].
    pub fn read_optional<T, E: ViolationReason>(
        &mut self,
        field: impl Into<String>,
        text: &str,
        parse: impl FnOnce(&str) -> Result<T, E>,
    ) -> Option<Option<T>> {
        if text.is_empty() { Some(None) } else { self.read(field, parse(text)).map(Some) }
    }

    /// Notes a violation directly, without a parser.
    pub fn reject(&mut self, field: impl Into<String>, what: impl ViolationReason) {
        let (description, reason) = (what.to_string(), what.reason().to_owned());
        self.0.push(Violation { field: field.into(), description, reason });
    }

    /// Adds the violations of another collection, such as those that a database query found.
    pub fn append(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    /// All violations that were noted.
    pub fn violations(&self) -> &[Violation] {
        &self.0
    }
}

impl fmt::Display for Fields {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, violation) in self.0.iter().enumerate() {
            let separator = if index == 0 { "" } else { "; " };
            write!(f, "{separator}{}: {}", violation.field, violation.description)?;
        }
        Ok(())
    }
}
