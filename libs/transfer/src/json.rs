//! Parses JSON, with errors that quote no value.

use serde::de::DeserializeOwned;
use serde_json::{Error, Map, Value};

use crate::{
    lines::text,
    read::is_field_name,
    values::{UNREADABLE_CREATION, parse_boolean, parse_flag, parse_time},
};

/// Parses a row. All fields of `T` but `type` must be optional, so that a wrong one can be found by trying it alone.
///
/// An unreadable value that decides nothing is left out, and noted in `losses`.
pub(crate) fn parse<T: DeserializeOwned>(
    bytes: &[u8],
    losses: &mut Vec<String>,
) -> Result<T, String> {
    let text = text(bytes)?;
    // serde would also fill a struct from an array.
    if !text.trim_start().starts_with('{') {
        return Err("the row is not a JSON object".to_owned());
    }
    let reason = match serde_json::from_str(text) {
        Ok(row) => return Ok(row),
        Err(error) => describe(&error),
    };
    if reason.starts_with("duplicate field") {
        return Err(reason);
    }
    let mut fields: Map<String, Value> =
        serde_json::from_str(text).map_err(|error| describe(&error))?;
    normalise(&mut fields, losses);
    serde_json::from_value(Value::Object(fields.clone()))
        .map_err(|error| wrong_field::<T>(fields).unwrap_or_else(|| describe(&error)))
}

/// Gives the fields of all formats their usual form, and removes `null`. Other wrong values stay, and refuse the row.
fn normalise(fields: &mut Map<String, Value>, losses: &mut Vec<String>) {
    fields.retain(|name, value| {
        let text = match &*value {
            Value::Null => return false,
            Value::String(text) => text.trim().to_owned(),
            other => other.to_string(),
        };
        let time = || parse_time(&text).map(|it| Value::from(it.to_rfc3339()));
        let name = name.to_ascii_lowercase();
        let usual = match name.replace(['_', ' '], "").as_str() {
            "type" => Some(kernel::fold(&text).into()),
            "subject" | "id" | "userid" | "externalid" if value.is_u64() => {
                Some(text.as_str().into())
            }
            "emailverified" | "phoneverified" => parse_flag(&text).map(Value::from),
            "suspended" | "blocked" | "enabled" | "mustchangepassword" | "lacksconsent"
            | "invitable" | "givenbelow" => parse_boolean(&text).map(Value::from),
            "createdat" | "createdtimestamp" if text.is_empty() => return false,
            "createdtimestamp" if value.is_i64() => None,
            "createdat" | "createdtimestamp" if time().is_none() => {
                losses.push(UNREADABLE_CREATION.to_owned());
                return false;
            }
            "createdtimestamp" => parse_time(&text).map(|it| it.timestamp_millis().into()),
            "createdat" | "validfrom" | "expiresat" => time(),
            "displayname" | "name" | "givenname" | "familyname" | "firstname" | "lastname"
            | "locale" | "timezone" | "phone" | "phonenumber"
                if !value.is_string() =>
            {
                losses.push(format!("{name} is left out: expected a string"));
                return false;
            }
            "roles" | "groups" | "realmroles" | "requiredactions" | "permissions"
            | "lostfactors" | "multifactor" => as_list(value),
            "applications" | "clientroles" => value.as_object().map(|lists| {
                let lists = lists.iter().filter(|(_, it)| !it.is_null());
                lists
                    .map(|(key, it)| (key.clone(), as_list(it).unwrap_or_else(|| it.clone())))
                    .collect()
            }),
            "formersubjects" => value.as_object().map(|subjects| {
                subjects.clone().into_iter().filter(|(_, it)| !it.is_null()).collect()
            }),
            "memberships" | "totp" | "credentials" | "identities" | "federatedidentities" => {
                if value.is_object() {
                    *value = Value::Array(vec![value.take()]);
                }
                for item in
                    value.as_array_mut().into_iter().flatten().filter_map(Value::as_object_mut)
                {
                    normalise(item, losses);
                }
                None
            }
            _ => None,
        };
        if let Some(usual) = usual {
            *value = usual;
        }
        true
    });
}

/// Returns the list that a single name stands for.
pub(crate) fn as_list(value: &Value) -> Option<Value> {
    value.as_str().map(|name| Value::from_iter((!name.is_empty()).then_some(name)))
}

fn wrong_field<T: DeserializeOwned>(mut fields: Map<String, Value>) -> Option<String> {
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
