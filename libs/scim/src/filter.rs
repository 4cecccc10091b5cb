//! Filters of lists and of PATCH paths. They support `eq` and `and`, which is all that Entra ID and Okta send.

use kernel::Uuid;
use scim_v2::filter::{AttrExp, AttrPath, CompValue, CompareOp, Filter, ValFilter};
use serde_json::Value;

use crate::{Error, GROUP_SCHEMA, USER_SCHEMA, json};

/// Size of a SCIM filter.
pub const MAX_FILTER_BYTES: usize = 2_048;

pub(crate) const UNSUPPORTED: Error = Error::bad_request(
    "invalidFilter",
    "The filter is malformed, too long or unsupported. Use `eq` and `and` on identifiers.",
);

const MANAGER: &str = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:user:manager";

/// The conditions of a list of users. All must hold. Values are as they were sent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UserFilter {
    pub id: Option<Uuid>,
    pub user_name: Option<String>,
    pub external_id: Option<String>,
    /// The value to compare with [`crate::User::email`].
    pub email: Option<String>,
    pub active: Option<bool>,
    /// True if no user can match, for example because the id is no UUID.
    pub matches_nothing: bool,
}

/// The conditions of a list of groups. All must hold. Values are as they were sent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GroupFilter {
    pub id: Option<Uuid>,
    pub display_name: Option<String>,
    pub external_id: Option<String>,
    pub member: Option<Uuid>,
    /// True if no group can match, for example because the id is no UUID.
    pub matches_nothing: bool,
}

/// One `eq` comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Term {
    /// The attribute in lower case, without the URN of the core schema, such as `emails.value`.
    pub name: String,
    pub value: Value,
}

impl UserFilter {
    pub(crate) fn parse(text: &str) -> Result<Self, Error> {
        let mut filter = Self::default();
        let terms = terms(text, USER_SCHEMA)?;
        let has_email = terms.iter().any(|term| term.name == "emails.value");
        for term in terms {
            let can_match = match term.name.as_str() {
                "id" => narrow(&mut filter.id, term.id()?, PartialEq::eq),
                "username" => narrow(&mut filter.user_name, term.text()?, |a, b| is_same(a, b)),
                "externalid" => narrow(&mut filter.external_id, term.text()?, PartialEq::eq),
                "emails" | "emails.value" => {
                    narrow(&mut filter.email, term.text()?, |a, b| is_same(a, b))
                }
                "emails.type" if has_email && term.matches(&"work".into()) => true,
                "active" => {
                    let active = json::boolean(&term.value).map_err(|_| UNSUPPORTED)?;
                    narrow(&mut filter.active, active, PartialEq::eq)
                }
                // Entra ID asks before it sets a manager. Usher keeps none, and a refusal would fail the whole user.
                "manager" | MANAGER => false,
                _ => return Err(UNSUPPORTED),
            };
            filter.matches_nothing |= !can_match;
        }
        Ok(filter)
    }
}

impl GroupFilter {
    pub(crate) fn parse(text: &str) -> Result<Self, Error> {
        let mut filter = Self::default();
        for term in terms(text, GROUP_SCHEMA)? {
            let can_match = match term.name.as_str() {
                "id" => narrow(&mut filter.id, term.id()?, PartialEq::eq),
                "displayname" => {
                    narrow(&mut filter.display_name, term.text()?, |a, b| is_same(a, b))
                }
                "externalid" => narrow(&mut filter.external_id, term.text()?, PartialEq::eq),
                "members" | "members.value" => {
                    let member = term.id()?;
                    // A group can have both, but a list is searched by one.
                    if filter.member.zip(member).is_some_and(|(first, second)| first != second) {
                        return Err(UNSUPPORTED);
                    }
                    narrow(&mut filter.member, member, PartialEq::eq)
                }
                _ => return Err(UNSUPPORTED),
            };
            filter.matches_nothing |= !can_match;
        }
        Ok(filter)
    }
}

impl Term {
    /// Returns the compared string, or `None` if no stored value can equal it.
    fn text(&self) -> Result<Option<String>, Error> {
        self.value.as_str().ok_or(UNSUPPORTED)?;
        Ok(json::text(&self.value).ok().flatten())
    }

    /// Returns the compared id, or `None` if it is no UUID.
    pub fn id(&self) -> Result<Option<Uuid>, Error> {
        Ok(self.text()?.and_then(|text| kernel::parse_id(&text).ok()))
    }

    /// True if a stored value equals the compared one, regardless of case.
    pub fn matches(&self, stored: &Value) -> bool {
        match (stored, &self.value) {
            (Value::String(stored), Value::String(compared)) => is_same(stored, compared),
            (Value::Bool(stored), compared) => json::boolean(compared) == Ok(Some(*stored)),
            _ => false,
        }
    }
}

fn is_same(first: &str, second: &str) -> bool {
    first.to_lowercase() == second.to_lowercase()
}

/// Adds a condition on an attribute. Returns false if it cannot hold, alone or with an earlier one.
fn narrow<T>(slot: &mut Option<T>, value: Option<T>, is_equal: fn(&T, &T) -> bool) -> bool {
    match (slot.as_ref(), value) {
        (_, None) => false,
        (Some(earlier), Some(value)) => is_equal(earlier, &value),
        (None, value) => {
            *slot = value;
            true
        }
    }
}

/// Parses a filter into its comparisons.
pub(crate) fn terms(text: &str, schema: &str) -> Result<Vec<Term>, Error> {
    if text.len() > MAX_FILTER_BYTES {
        return Err(UNSUPPORTED);
    }
    let mut terms = Vec::new();
    let text = quote(text).unwrap_or_else(|| standardise(text));
    let mut open = vec![text.parse::<Filter>().map_err(|_| UNSUPPORTED)?];
    while let Some(filter) = open.pop() {
        match filter {
            Filter::Attr(comparison) => terms.push(term("", comparison, schema)?),
            Filter::And(operands) => open.extend(operands.into_vec().into_iter().rev()),
            Filter::ValuePath(path) => {
                let parent = format!("{}.", name(&path.attr, schema));
                let operands = match *path.filter {
                    ValFilter::And(operands) => operands.into_vec(),
                    single => vec![single],
                };
                for operand in operands {
                    let ValFilter::Attr(comparison) = operand else { return Err(UNSUPPORTED) };
                    terms.push(term(&parent, comparison, schema)?);
                }
            }
            Filter::Not(_) | Filter::Or(_) => return Err(UNSUPPORTED),
        }
    }
    Ok(terms)
}

fn term(parent: &str, comparison: AttrExp, schema: &str) -> Result<Term, Error> {
    let AttrExp::Comparison(path, CompareOp::Eq, value) = comparison else {
        return Err(UNSUPPORTED);
    };
    let value = match value {
        CompValue::Str(text) => Value::String(text),
        CompValue::True => Value::Bool(true),
        CompValue::False => Value::Bool(false),
        CompValue::Null | CompValue::Number(_) => return Err(UNSUPPORTED),
    };
    Ok(Term { name: format!("{parent}{}", name(&path, schema)), value })
}

fn name(path: &AttrPath, schema: &str) -> String {
    crate::edit::without_schema(&path.to_string(), schema).to_ascii_lowercase()
}

/// Rewrites authentik's `userName eq ada@example.com`, a single comparison whose value lacks its quotation marks.
fn quote(text: &str) -> Option<String> {
    let (attribute, value) = text.trim().split_once(" eq ")?;
    let is_one = |word: &str| !["and", "or", "eq"].contains(&word.to_ascii_lowercase().as_str());
    let is_bare = !text.contains(['"', '[', ']', '(', ')']) && value.split(' ').all(is_one);
    let is_literal =
        ["true", "false", "null"].contains(&value.trim().to_ascii_lowercase().as_str());
    (is_bare && !is_literal).then(|| format!("{attribute} eq {}", Value::from(value)))
}

/// Rewrites Entra ID's `emails[type eq "work"].value eq "x"`, which the RFC's grammar lacks, as
/// `emails[type eq "work" and value eq "x"]`.
fn standardise(text: &str) -> String {
    let mut standard = String::new();
    let mut is_in_string = false;
    let mut owes_bracket = false;
    let mut chars = text.chars().peekable();
    while let Some(next) = chars.next() {
        if next == ']' && !is_in_string && chars.next_if_eq(&'.').is_some() {
            standard.push_str(" and ");
            owes_bracket = true;
            continue;
        }
        standard.push(next);
        if next == '\\' {
            standard.extend(chars.next());
        } else if next == '"' {
            is_in_string = !is_in_string;
            if !is_in_string && std::mem::take(&mut owes_bracket) {
                standard.push(']');
            }
        }
    }
    standard
}
