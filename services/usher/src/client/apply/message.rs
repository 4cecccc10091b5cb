//! Reads and writes the fields of messages by their paths, such as `invitation_policy.life_hours`.

use std::collections::BTreeMap;

use api::descriptors::{POOL, names};
use prost_reflect::{
    DynamicMessage, FieldDescriptor, MessageDescriptor, ReflectMessage as _, Value,
};
use serde_json::json;

/// Returns a message of the organisation or the identity service.
pub(super) fn descriptor(name: &str) -> MessageDescriptor {
    let find = |service| POOL.get_message_by_name(&format!("usher.{service}.v1.{name}"));
    let found = ["organisation", "identity", "operations"].into_iter().find_map(find);
    found.unwrap_or_else(|| unreachable!("the proto has no {name}"))
}

/// Sets a field, if the message has one with this path.
pub(super) fn put(message: &mut DynamicMessage, path: &str, value: Value) {
    let Some((name, rest)) = path.split_once('.') else {
        let _ = message.try_set_field_by_name(path, value);
        return;
    };
    if let Some(inner) = message.get_field_by_name_mut(name).and_then(Value::as_message_mut) {
        put(inner, rest, value);
    }
}

/// Returns a field, and its value unless it is optional and not set.
pub(super) fn get(
    message: &DynamicMessage,
    path: &str,
) -> Option<(FieldDescriptor, Option<Value>)> {
    if let Some((name, rest)) = path.split_once('.') {
        return get(message.get_field_by_name(name)?.as_message()?, rest);
    }
    let field = message.descriptor().get_field_by_name(path)?;
    let is_set = !field.supports_presence() || message.has_field(&field);
    let value = is_set.then(|| message.get_field(&field).into_owned());
    Some((field, value))
}

/// Returns the text in a field. It is empty if there is no such field.
pub(super) fn text(message: &DynamicMessage, path: &str) -> String {
    match get(message, path) {
        Some((_, Some(Value::String(text)))) => text,
        _ => String::new(),
    }
}

/// Returns the resources in a response: the messages in its first field.
pub(super) fn resources(response: &DynamicMessage) -> Vec<DynamicMessage> {
    let Some(first) = response.get_field_by_number(1) else { return Vec::new() };
    let all = first.as_list().unwrap_or(std::slice::from_ref(&*first));
    all.iter().filter_map(Value::as_message).cloned().collect()
}

/// Returns a value as a file writes it.
pub(super) fn show(field: &FieldDescriptor, value: &Value) -> serde_json::Value {
    match value {
        Value::List(all) => all.iter().map(|it| show(field, it)).collect(),
        Value::Map(all) => {
            let pairs = all.iter().filter_map(|(key, it)| Some((key.as_str()?, it.as_str()?)));
            json!(pairs.collect::<BTreeMap<_, _>>())
        }
        Value::String(text) => json!(text),
        Value::Bool(flag) => json!(flag),
        Value::I32(number) => json!(number),
        Value::EnumNumber(number) => {
            let value = field.kind().as_enum().and_then(|it| it.get_value(*number));
            json!(value.and_then(|it| names::of_value(&it)))
        }
        Value::Message(time) => {
            json!(time.transcode_to::<prost_types::Timestamp>().ok().map(|it| it.to_string()))
        }
        _ => serde_json::Value::Null,
    }
}
