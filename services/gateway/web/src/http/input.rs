//! Readers for requests: headers, path, query and body. They collect every error instead of stopping at the
//! first.

mod body;
mod change_headers;
mod id;
mod json;
mod query;

pub use body::Object;
pub use change_headers::ChangeHeaders;
pub use id::{Id, Ids};
pub use query::{NoQuery, Query};

use kernel::Fields;

use super::problem::Problem;

/// The names of the values of an enumeration, as the API spells them.
pub type Words<T, W = &'static str> = [(W, T)];

/// Field errors in one REST error response.
/// Without it, a small body of unknown fields would get a very large answer.
const MAX_VIOLATIONS: usize = 20;

/// Returns a problem that names the violations, if there are any.
pub fn ensure_valid<const N: usize>(fields: [Fields; N]) -> Result<(), Problem> {
    let violations = fields.iter().flat_map(Fields::violations).take(MAX_VIOLATIONS);
    let violations: Vec<_> = violations.cloned().collect();
    if violations.is_empty() { Ok(()) } else { Err(Problem::invalid(violations)) }
}

/// Reads a field that may be in the query, in the body, or in both with the same value.
///
/// Different values are refused. Otherwise a proxy that checks or logs only one of them would see the wrong
/// one.
pub fn text_from_query_or_body(name: &str, query: &mut Query, body: &mut Object) -> String {
    let (in_query, in_body) = (query.text(name), body.text(name));
    if !in_query.is_empty() && !in_body.is_empty() && !in_query.eq_ignore_ascii_case(&in_body) {
        body.fields.reject(name, "expected the same value in the query and in the body");
    }
    if in_body.is_empty() { in_query } else { in_body }
}

/// Returns true if the field holds an identifier of Usher. Such a field must not be empty: an empty value
/// usually comes from a variable that was not set.
pub fn is_identifier(name: &str) -> bool {
    name.ends_with("_id") && !["source_id", "external_id"].contains(&name)
}

const IDENTIFIER: &str = "an identifier, or leave it out";

/// Finds the value for a name. The error lists all names.
fn parse_word<T: Copy>(text: &str, words: &Words<T, impl AsRef<str>>) -> Result<T, String> {
    let found = words.iter().find(|(word, _)| word.as_ref() == text);
    found.map(|(_, value)| *value).ok_or_else(|| {
        let words: Vec<_> = words.iter().map(|(word, _)| word.as_ref()).collect();
        format!("expected one of {}", words.join(", "))
    })
}
