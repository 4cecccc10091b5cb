//! The schemas of the answers that [`api::descriptors::Json`] writes.

use api::descriptors::{
    comment, is_time,
    names::{self, Form},
    own_message,
};
use prost_reflect::{FieldDescriptor, Kind, MessageDescriptor};
use serde_json::Value;
use utoipa::openapi::{
    ArrayBuilder, ObjectBuilder, OneOfBuilder, Ref, RefOr, SchemaFormat, Type,
    schema::{Schema, SchemaType},
};

/// Schemas with their names.
pub(crate) type Components = Vec<(String, RefOr<Schema>)>;

/// Adds the schema of a message and of the messages in it. Returns a reference to it.
pub(crate) fn add(message: &MessageDescriptor, components: &mut Components) -> RefOr<Schema> {
    let about = comment(&message.parent_file(), message.path());
    let object = ObjectBuilder::new().schema_type(Type::Object).description(about);
    let mut object = with_fields(object, message, components).build();
    object.required = object.properties.keys().cloned().collect();
    let name = names::of_message(message);
    components.push((name.to_owned(), Schema::Object(object).into()));
    Ref::from_schema_name(name).into()
}

fn with_fields(
    mut object: ObjectBuilder,
    message: &MessageDescriptor,
    components: &mut Components,
) -> ObjectBuilder {
    for field in message.fields() {
        let about = comment(&field.parent_file(), field.path());
        let mut shown = field.clone();
        match (names::form(&field), own_message(&field)) {
            (Form::Hidden, _) => continue,
            (Form::Flat, Some(inner)) => {
                object = with_fields(object, &inner, components);
                continue;
            }
            (Form::Only(part), Some(inner)) => {
                shown = inner.get_field_by_name(part).unwrap_or(shown)
            }
            (Form::AlsoJoined(name), _) => {
                let about = format!("The same as `{}`, separated by spaces.", field.name());
                object = object.property(
                    name,
                    ObjectBuilder::new().schema_type(Type::String).description(Some(about)),
                );
            }
            _ => {}
        }
        let schema = match field.is_list() {
            true => ArrayBuilder::new()
                .items(of_value(&shown, None, components))
                .description(about)
                .into(),
            false => of_value(&shown, about, components),
        };
        object = object.property(names::of_field(&field), schema);
    }
    object
}

fn of_value(
    field: &FieldDescriptor,
    about: Option<String>,
    components: &mut Components,
) -> RefOr<Schema> {
    let is_nullable = is_time(field) || names::is_nullable(field);
    if let Some(message) = own_message(field) {
        let reference = add(&message, components);
        let null = ObjectBuilder::new().schema_type(Type::Null);
        return match is_nullable {
            true => OneOfBuilder::new().item(null).item(reference).description(about).into(),
            false => reference,
        };
    }
    let (kind, format) = match field.kind() {
        Kind::Message(_) if field.is_map() => (Type::Object, None),
        Kind::Message(_) if is_time(field) => (Type::String, Some("date-time")),
        Kind::String | Kind::Bytes | Kind::Enum(_) => (Type::String, None),
        Kind::Bool => (Type::Boolean, None),
        Kind::Int32 => (Type::Integer, Some("int32")),
        Kind::Int64 => (Type::Integer, Some("int64")),
        other => unreachable!("REST cannot show {other:?} yet, the type of {}", field.full_name()),
    };
    let words = field.kind().as_enum().map(|enumeration| {
        let words = enumeration.values().filter_map(|it| names::of_value(&it)).map(Value::from);
        words.chain(is_nullable.then_some(Value::Null)).collect::<Vec<_>>()
    });
    let texts = field.is_map().then(|| ObjectBuilder::new().schema_type(Type::String));
    ObjectBuilder::new()
        .schema_type(if is_nullable {
            SchemaType::from_iter([kind, Type::Null])
        } else {
            kind.into()
        })
        .format(format.map(|it| SchemaFormat::Custom(it.to_owned())))
        .enum_values(words)
        .additional_properties(texts)
        .description(about)
        .into()
}
