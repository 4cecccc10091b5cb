//! Bounded readers for a request's body and its values.

use serde_json::{Map, Value};

use crate::Error;

/// Size of the body of a SCIM request.
pub const MAX_BODY_BYTES: usize = 4 << 20;

/// Characters in the value of a SCIM attribute.
pub const MAX_TEXT_CHARS: usize = 256;

/// Internal: JSON objects in a SCIM request. Parsed, a body of tiny objects takes a hundred times its size.
const MAX_OBJECTS: usize = 50_000;

/// Internal: array elements and object members in a SCIM request.
const MAX_ELEMENTS: usize = 250_000;

pub(crate) type Object = Map<String, Value>;

/// Parses the body of a request.
pub(crate) fn body(bytes: &[u8]) -> Result<Object, Error> {
    // Signs inside of strings count too, which the limits leave room for.
    let count = |signs: &[u8]| bytes.iter().filter(|it| signs.contains(it)).count();
    if bytes.len() > MAX_BODY_BYTES || count(b"{") > MAX_OBJECTS || count(b"[,") > MAX_ELEMENTS {
        return Err(Error::new(413, "The body is too large."));
    }
    serde_json::from_slice(bytes)
        .map_err(|_| Error::bad_request("invalidSyntax", "The body must be a JSON object."))
}

/// Returns a member of an object. Names are case-insensitive (RFC 7643, section 2.1).
pub(crate) fn field<'a>(object: &'a Object, name: &str) -> Option<&'a Value> {
    object.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, value)| value)
}

/// Returns the values of a multi-valued attribute. A single value needs no array around it.
pub(crate) fn list(value: &Value) -> &[Value] {
    match value {
        Value::Null => &[],
        Value::Array(values) => values,
        single => std::slice::from_ref(single),
    }
}

/// True if a text is short enough to be stored, and has no control characters.
pub(crate) fn is_storable(text: &str) -> bool {
    text.chars().count() <= MAX_TEXT_CHARS && !text.contains(char::is_control)
}

/// Reads a string as it was sent. `null` and a blank string are unassigned.
pub(crate) fn text(value: &Value) -> Result<Option<String>, Error> {
    match value {
        Value::Null => Ok(None),
        Value::Number(number) => Ok(Some(number.to_string())),
        Value::String(text) if text.trim().is_empty() => Ok(None),
        Value::String(text) if is_storable(text) => Ok(Some(text.clone())),
        _ => Err(Error::invalid_value(
            "A value must be a string of at most 256 characters, without control characters.",
        )),
    }
}

/// Reads a boolean. Entra ID sends the strings `"True"` and `"False"`.
pub(crate) fn boolean(value: &Value) -> Result<Option<bool>, Error> {
    match value {
        Value::Null => Ok(None),
        Value::Bool(value) => Ok(Some(*value)),
        Value::String(text) if text.eq_ignore_ascii_case("true") => Ok(Some(true)),
        Value::String(text) if text.eq_ignore_ascii_case("false") => Ok(Some(false)),
        _ => Err(Error::invalid_value("`active` and `primary` must be true or false.")),
    }
}
