//! Fills the request of an RPC from the path, the headers, the query and the body of a call.

use api::descriptors::{names, own_message, reflect};
use gateway_web::http::{
    input::{ChangeHeaders, Object, Query, text_from_query_or_body},
    problem::Problem,
};
use prost_reflect::{
    DynamicMessage, FieldDescriptor, MapKey, MessageDescriptor, ReflectMessage as _, Value,
};

use super::openapi::{Field, Kind, Operation};

/// A request that is being filled.
///
/// REST has no levels where an RPC has a resource in its request, such as `application`. So each field is looked for
/// in the request, and then in its resource.
pub(super) struct RequestBuilder {
    pub message: DynamicMessage,
    resource: Option<FieldDescriptor>,
    /// The names of fields in the RPC, each with its name in REST.
    pub renames: Vec<(String, String)>,
}

impl RequestBuilder {
    pub fn new(request: MessageDescriptor) -> Self {
        let resource = request.fields().find(|it| !it.is_list() && own_message(it).is_some());
        Self { message: DynamicMessage::new(request), resource, renames: Vec::new() }
    }

    /// Reads the variables of a path. In `/api/users/{id}`, `{id}` fills the field `id` or else `user_id`.
    ///
    /// A variable without a field is a fault of the route. It must not be left out: an empty identifier often means
    /// the caller, or the whole platform.
    pub fn read_path(&mut self, path: &str, values: &[(String, String)]) -> Result<(), Problem> {
        let noun = path.split('/').nth(2).unwrap_or_default().trim_end_matches('s');
        let noun_id = format!("{noun}_id");
        for (name, value) in values {
            let other = if name == "id" { &noun_id } else { name };
            let Some(field) = self.find(&[name, other]) else {
                tracing::error!(
                    path,
                    name,
                    "the request of the RPC has no field for a variable of the path"
                );
                return Err(Problem::internal());
            };
            self.set(&field, name, Some(Value::String(value.clone())));
        }
        Ok(())
    }

    /// Fills `update_mask` with the fields of the resource that the body has (RFC 7396).
    pub fn read_changes(&mut self, operation: &Operation, body: &mut Object) {
        let (Some(mask), Some(_)) = (self.find(&["update_mask"]), &self.resource) else { return };
        let fields =
            operation.body.iter().filter(|it| self.target(it).is_some_and(|it| !self.is_own(&it)));
        let mut fields: Vec<_> = fields.collect();
        // The audit log shows the mask, and has always had nested objects last.
        fields.sort_by_key(|field| matches!(field.kind, Kind::Object(_)));
        // The error for an empty body also names the changes that the handler reads, such as `status`.
        let others = operation.body.iter().filter(|it| it.proto.is_none() && it.name != "etag");
        let names = others.chain(fields.iter().copied()).map(|it| it.name.as_str());
        let changed = body.changes(&names.collect::<Vec<_>>());
        let mut paths = Vec::new();
        for field in fields.iter().filter(|field| changed.contains(&field.name)) {
            let name = field.proto.as_ref().map_or("", FieldDescriptor::name);
            let is_map = matches!(field.kind, Kind::TextMap);
            // The services merge a map by its keys, so `null` would silently change nothing.
            if is_map && body.members_of(&field.name).is_none() {
                body.fields.reject(
                    field.name.as_str(),
                    "expected the keys to change, with null for those to remove",
                );
            }
            match body.members_of(&field.name).filter(|_| !is_map) {
                Some(members) => paths.extend(members.map(|member| format!("{name}.{member}"))),
                None => paths.push(name.to_owned()),
            }
        }
        if let Some(mask) = self.message.get_field_mut(&mask).as_message_mut() {
            mask.set_field_by_name(
                "paths",
                Value::List(paths.into_iter().map(Value::String).collect()),
            );
        }
    }

    /// Fills `request_id` from `Idempotency-Key`, and `etag` from `If-Match` or the body.
    pub fn read_headers(
        &mut self,
        operation: &Operation,
        headers: &mut ChangeHeaders,
        body: &mut Object,
    ) {
        if let Some(field) = self.find(&["request_id"]) {
            self.set(&field, "request_id", Some(Value::String(headers.request_id.clone())));
        }
        match self.find(&["etag"]).filter(|_| operation.is_conditional) {
            Some(field) => {
                self.set(&field, "etag", Some(Value::String(headers.etag(body.text("etag")))))
            }
            None => headers.reject_if_match(),
        }
    }

    /// Reads those fields of an operation that the request has.
    pub fn read_fields(&mut self, operation: &Operation, query: &mut Query, body: &mut Object) {
        let is_in = |fields: &[Field], field: &Field| fields.iter().any(|it| it.name == field.name);
        for field in operation.query.iter().filter(|it| !is_in(&operation.body, it)) {
            if let Some(target) = self.target(field) {
                self.set(&target, &field.name, from_query(field, query));
            }
        }
        for field in &operation.body {
            let Some(target) = self.target(field) else { continue };
            let value = match is_in(&operation.query, field) {
                true => Some(Value::String(text_from_query_or_body(&field.name, query, body))),
                false => from_body(field, body),
            };
            self.set(&target, &field.name, value);
        }
    }

    fn target(&self, field: &Field) -> Option<FieldDescriptor> {
        self.find(&[field.proto.as_ref()?.name()])
    }

    fn find(&self, names: &[&str]) -> Option<FieldDescriptor> {
        let holders =
            [Some(self.message.descriptor()), self.resource.as_ref().and_then(own_message)];
        let mut holders = holders.into_iter().flatten();
        holders.find_map(|holder| names.iter().find_map(|name| holder.get_field_by_name(name)))
    }

    fn is_own(&self, field: &FieldDescriptor) -> bool {
        *field.parent_message() == self.message.descriptor()
    }

    fn set(&mut self, field: &FieldDescriptor, public_name: &str, value: Option<Value>) {
        if field.name() != public_name {
            self.renames.push((field.name().to_owned(), public_name.to_owned()));
        }
        let holder = match self.resource.as_ref().filter(|_| !self.is_own(field)) {
            Some(resource) => {
                if !self.message.has_field(resource) {
                    self.renames.insert(0, (format!("{}.", resource.name()), String::new()));
                }
                self.message.get_field_mut(resource).as_message_mut()
            }
            None => Some(&mut self.message),
        };
        if let Some((holder, value)) = holder.zip(value) {
            holder.set_field(field, value);
        }
    }
}

fn from_query(field: &Field, query: &mut Query) -> Option<Value> {
    let name = field.name.as_str();
    match &field.kind {
        Kind::Number => number(field.proto.as_ref()?, query.number(name).into()),
        Kind::Texts => {
            Some(Value::List(query.texts(name).into_iter().map(Value::String).collect()))
        }
        Kind::Flag => Some(Value::Bool(query.flag(name))),
        Kind::Time => Some(Value::Message(reflect(&query.time(name)?))),
        Kind::Words(words) => word(field.proto.as_ref()?, query.one_of(name, words)),
        _ => Some(Value::String(query.text(name))),
    }
}

fn from_body(field: &Field, body: &mut Object) -> Option<Value> {
    let name = field.name.as_str();
    let proto = field.proto.as_ref()?;
    let message = |fields: &[Field], object: &mut Object| {
        let mut message = DynamicMessage::new(own_message(proto)?);
        for field in fields {
            if let Some((proto, value)) = field.proto.as_ref().zip(from_body(field, object)) {
                message.set_field(proto, value);
            }
        }
        Some(Value::Message(message))
    };
    let is_optional = proto.field_descriptor_proto().proto3_optional();
    match &field.kind {
        Kind::Text if proto.kind() == prost_reflect::Kind::Bytes => {
            Some(Value::Bytes(body.text(name).into()))
        }
        Kind::Text | Kind::Id => Some(Value::String(body.text(name))),
        Kind::Texts => Some(Value::List(body.texts(name).into_iter().map(Value::String).collect())),
        Kind::TextMap => {
            let entry = |(key, text)| (MapKey::String(key), Value::String(text));
            Some(Value::Map(body.text_map(name).into_iter().map(entry).collect()))
        }
        Kind::Number if is_optional && body.present(&[name]).is_empty() => None,
        Kind::Number => number(proto, body.number(name)),
        Kind::Flag => body.optional_flag(name).map(Value::Bool),
        Kind::Time => Some(Value::Message(reflect(&body.time(name)?))),
        Kind::Words(words) => word(proto, body.one_of(name, words)),
        Kind::Object(fields) => body.object(name, |object| message(fields, object))?,
        Kind::Objects(fields) => Some(Value::List(
            body.objects(name, |it| message(fields, it)).into_iter().flatten().collect(),
        )),
    }
}

/// Converts a number to an integer or a duration. One that is too large becomes the largest, which services refuse.
fn number(field: &FieldDescriptor, number: i64) -> Option<Value> {
    if field.kind() == prost_reflect::Kind::Int32 {
        return Some(Value::I32(number.try_into().unwrap_or(i32::MAX)));
    }
    let seconds = number.saturating_mul(names::unit(field));
    (seconds != 0 || !names::is_unset_if_zero(field))
        .then(|| Value::Message(reflect(&prost_types::Duration { seconds, nanos: 0 })))
}

/// Converts the number of a word. Where an RPC takes several values, REST takes one.
fn word(field: &FieldDescriptor, number: i32) -> Option<Value> {
    let value = Value::EnumNumber(number);
    (number != 0).then(|| if field.is_list() { Value::List(vec![value]) } else { value })
}

#[cfg(test)]
mod tests {
    use api::{descriptors::descriptor, identity::v1::RevokeUserSessionsRequest};

    use super::*;

    #[test]
    fn a_variable_of_the_path_is_never_left_out() {
        let mut builder = RequestBuilder::new(descriptor::<RevokeUserSessionsRequest>());
        let values = [("id".to_owned(), "u1".to_owned())];
        assert!(builder.read_path("/api/users/{id}/sessions", &values).is_ok());
        assert!(builder.read_path("/api/people/{id}/sessions", &values).is_err());
    }
}
