//! Parses JSON, with errors that quote no value.

use serde::de::DeserializeOwned;
use serde_json::{Error, Map, Value};

use crate::{lines::text, read::is_field_name};

/// Parses a row. All fields of `T` but `type` must be optional, so that a wrong one can be found by trying it alone.
pub(crate) fn parse<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    let text = text(bytes)?;
    // serde would also fill a struct from an array.
    if !text.trim_start().starts_with('{') {
        return Err("the row is not a JSON object".to_owned());
    }
    serde_json::from_str(text).map_err(|error| match wrong_field::<T>(text) {
        Some(reason) => reason,
        None => describe(&error),
    })
}

fn wrong_field<T: DeserializeOwned>(text: &str) -> Option<String> {
    let mut fields: Map<String, Value> = serde_json::from_str(text).ok()?;
    let tag = fields.remove_entry("type");
    let error_of = |field: Option<(String, Value)>| {
        let object = tag.clone().into_iter().chain(field).collect();
        serde_json::from_value::<T>(Value::Object(object)).err()
    };
    if let Some(error) = error_of(None) {
        return Some(format!("type: {}", describe(&error)));
    }
    fields.into_iter().find_map(|(name, value)| {
        let reason = describe(&error_of(Some((name.clone(), value)))?);
        let is_named = is_field_name(&name) && !reason.contains(&format!("`{name}`"));
        Some(if is_named { format!("{name}: {reason}") } else { reason })
    })
}

/// Keeps those parts of serde's message that come from our types.
pub(crate) fn describe(error: &Error) -> String {
    let message = error.to_string();
    let position = format!(" at line {} column {}", error.line(), error.column());
    let message = message.strip_suffix(&position).unwrap_or(&message);
    if error.is_io() {
        return message.to_owned();
    }
    if !error.is_data() {
        return format!("invalid JSON: {message}");
    }
    if let Some(rest) = message.strip_prefix("unknown field `") {
        return match rest.split_once('`').filter(|(name, _)| is_field_name(name)) {
            Some((name, _)) => format!("unknown field `{name}`"),
            None => "unknown field".to_owned(),
        };
    }
    if message.starts_with("missing field `") || message.starts_with("duplicate field `") {
        return message.to_owned();
    }
    // The value comes before the last of these words.
    match message.rsplit_once(", expected ") {
        Some((_, expected)) => format!("expected {expected}"),
        None => "malformed value".to_owned(),
    }
}
