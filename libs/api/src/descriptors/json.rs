use base64::{Engine as _, engine::general_purpose::STANDARD};
use prost_reflect::{DynamicMessage, FieldDescriptor, ReflectMessage as _, Value};
use prost_types::Timestamp;
use serde::{Serialize, Serializer};
use serde_json::{Map, json};

use super::{
    is_time,
    names::{self, Form},
};

/// A message as a JSON object, with its fields in the order of the proto.
#[derive(Default)]
pub struct Json(Vec<(String, Member)>);

#[derive(Serialize)]
#[serde(untagged)]
enum Member {
    Plain(serde_json::Value),
    List(Vec<Member>),
    Object(Json),
}

impl Json {
    /// Converts a message as REST shows it.
    pub fn of(message: &DynamicMessage) -> Self {
        let mut json = Self::default();
        json.add(message);
        json
    }

    /// Returns a text of the resource in an answer: of this object, or else of an object in it.
    pub fn text(&self, name: &str) -> Option<&str> {
        let own = self.0.iter().find_map(|(key, member)| match member {
            Member::Plain(value) if key == name => value.as_str(),
            _ => None,
        });
        own.or_else(|| {
            self.0.iter().find_map(|(_, member)| match member {
                Member::Object(inner) => inner.text(name),
                _ => None,
            })
        })
    }

    /// Converts a message whose own times keep all their digits. A missing time is an empty text.
    pub fn with_exact_times(message: &DynamicMessage) -> Self {
        let mut json = Self::of(message);
        for field in message.descriptor().fields().filter(is_time) {
            let value = message.get_field(&field);
            let time = value.as_message().filter(|_| message.has_field(&field));
            let time = time.and_then(|it| it.transcode_to::<Timestamp>().ok());
            let text = time.map(|it| it.to_string()).unwrap_or_default();
            json.set(names::of_field(&field), Member::Plain(json!(text)));
        }
        json
    }

    fn add(&mut self, message: &DynamicMessage) {
        for field in message.descriptor().fields() {
            let name = names::of_field(&field);
            let value = message.get_field(&field);
            let list = value.as_list().unwrap_or_default();
            let is_set = message.has_field(&field);
            match names::form(&field) {
                Form::Hidden => {}
                Form::Flat => value.as_message().into_iter().for_each(|inner| self.add(inner)),
                Form::Only(part) => {
                    let parts =
                        list.iter().filter_map(|it| it.as_message()?.get_field_by_name(part));
                    self.set(name, Member::List(parts.map(|it| member(&field, &it)).collect()));
                }
                Form::AlsoJoined(other) => {
                    let texts: Vec<_> = list.iter().filter_map(Value::as_str).collect();
                    self.set(other, Member::Plain(json!(texts.join(" "))));
                    self.set(name, member(&field, &value));
                }
                _ if !is_set && (is_time(&field) || names::is_nullable(&field)) => {
                    self.set(name, Member::Plain(json!(null)));
                }
                _ => self.set(name, member(&field, &value)),
            }
        }
    }

    fn set(&mut self, name: &str, member: Member) {
        self.0.retain(|(other, _)| other != name);
        self.0.push((name.to_owned(), member));
    }
}

fn member(field: &FieldDescriptor, value: &Value) -> Member {
    Member::Plain(match value {
        Value::List(all) => return Member::List(all.iter().map(|it| member(field, it)).collect()),
        Value::Message(time) if is_time(field) => {
            let time = time.transcode_to().ok().as_ref().and_then(crate::time);
            json!(time.as_ref().map(crate::stamp))
        }
        Value::Message(message) => return Member::Object(Json::of(message)),
        Value::Map(entries) => {
            let texts = entries.iter().filter_map(|(key, it)| Some((key.as_str()?, it.as_str()?)));
            texts.map(|(key, text)| (key.to_owned(), json!(text))).collect::<Map<_, _>>().into()
        }
        Value::EnumNumber(number) => {
            json!(field.kind().as_enum().map(|it| names::word(it, *number)))
        }
        Value::Bytes(bytes) => json!(STANDARD.encode(bytes)),
        Value::String(text) => json!(text),
        Value::Bool(flag) => json!(flag),
        Value::I32(number) => json!(number),
        Value::I64(number) => json!(number),
        Value::U32(number) => json!(number),
        Value::U64(number) => json!(number),
        Value::F32(number) => json!(number),
        Value::F64(number) => json!(number),
    })
}

impl Serialize for Json {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(name, member)| (name, member)))
    }
}
