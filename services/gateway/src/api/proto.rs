//! The messages of `proto/` as JSON. A new field of a message appears in REST and in its document by itself.

mod json;
pub(crate) mod names;
pub(super) mod schema;

use std::sync::LazyLock;

use prost::Name;
use prost_reflect::{
    DescriptorPool, DynamicMessage, FieldDescriptor, FileDescriptor, MessageDescriptor,
};

pub(super) use json::Json;

/// The descriptors of all messages and services.
pub static POOL: LazyLock<DescriptorPool> =
    LazyLock::new(|| DescriptorPool::decode(api::DESCRIPTORS).unwrap_or_default());

/// Returns the descriptor of a generated message.
pub(super) fn descriptor<T: Name>() -> MessageDescriptor {
    let found = POOL.get_message_by_name(&T::full_name());
    found.unwrap_or_else(|| unreachable!("the code is generated from these descriptors"))
}

/// Copies a generated message into one whose fields can be listed.
pub fn reflect<T: Name>(message: &T) -> DynamicMessage {
    let copy = DynamicMessage::decode(descriptor::<T>(), message.encode_to_vec().as_slice());
    copy.unwrap_or_else(|_| unreachable!("a message fits its own descriptor"))
}

/// Returns the type of a field, if it is one of our own messages.
pub(super) fn own_message(field: &FieldDescriptor) -> Option<MessageDescriptor> {
    let message = field.kind().as_message()?.clone();
    (message.package_name().starts_with("usher.") && !field.is_map()).then_some(message)
}

pub(super) fn is_time(field: &FieldDescriptor) -> bool {
    field.kind().as_message().is_some_and(|it| it.full_name() == "google.protobuf.Timestamp")
}

/// Returns the comment above a message or a field, which `path` names in its file.
pub fn comment(file: &FileDescriptor, path: &[i32]) -> Option<String> {
    let locations = &file.file_descriptor_proto().source_code_info.as_ref()?.location;
    let text = locations.iter().find(|it| it.path == path)?.leading_comments.as_ref()?;
    let paragraphs =
        text.split("\n\n").map(|it| it.split_whitespace().collect::<Vec<_>>().join(" "));
    Some(paragraphs.collect::<Vec<_>>().join("\n\n"))
}

/// Returns a message as the command line prints it: as REST shows it, but with exact times.
pub fn command_json<T: Name>(message: &T) -> impl serde::Serialize + use<T> {
    Json::with_exact_times(&reflect(message))
}
