//! Messages by their descriptors. REST and the command line share this, so that both spell fields and values alike.

mod json;
pub mod names;

use std::{collections::HashMap, sync::LazyLock};

use prost::{Message as _, Name};
use prost_reflect::{
    DescriptorPool, DynamicMessage, FieldDescriptor, FileDescriptor, MessageDescriptor,
    MethodDescriptor, ReflectMessage as _,
};
use tonic::{
    Status,
    client::GrpcService,
    codegen::{Body, StdError},
};

use crate::unary::{call_path, undecodable};
pub use json::Json;

/// The descriptors of all messages and services.
pub static POOL: LazyLock<DescriptorPool> =
    LazyLock::new(|| DescriptorPool::decode(crate::DESCRIPTORS).unwrap_or_default());

/// The RPCs by the full names of their requests. No two RPCs share a request.
static RPCS: LazyLock<HashMap<String, MethodDescriptor>> = LazyLock::new(|| {
    let mut rpcs = HashMap::new();
    for service in POOL.services() {
        rpcs.extend(service.methods().map(|it| (it.input().full_name().to_owned(), it)));
    }
    rpcs
});

/// Returns an encoded response of the organisation service without one user as its inviter, proposer or decider.
pub fn without_actor(
    descriptor: MessageDescriptor,
    response: &[u8],
    user_id: &str,
) -> Option<Vec<u8>> {
    let mut response = DynamicMessage::decode(descriptor, response).ok()?;
    for resource in response.fields_mut().filter_map(|(_, value)| value.as_message_mut()) {
        for actor in ["inviter", "proposed_by", "decided_by"] {
            let id = format!("{actor}_id");
            if resource.get_field_by_name(&id).is_some_and(|it| it.as_str() == Some(user_id)) {
                resource.clear_field_by_name(&id);
                resource.clear_field_by_name(&format!("{actor}_display_name"));
                // This name comes without an identifier, and may be the same user's.
                resource.clear_field_by_name("invited_by_display_name");
            }
        }
    }
    Some(response.encode_to_vec())
}

/// Returns the RPC that takes this request.
pub fn rpc(request: &MessageDescriptor) -> &'static MethodDescriptor {
    let name = request.full_name();
    RPCS.get(name).unwrap_or_else(|| unreachable!("no RPC takes {name}"))
}

/// Calls the unary RPC that takes this request.
///
/// # Errors
///
/// The service cannot be reached, or refuses the call.
pub async fn call<T>(service: T, request: &DynamicMessage) -> Result<DynamicMessage, Status>
where
    T: GrpcService<tonic::body::Body, Future: Send> + Send,
    T::ResponseBody: Body<Error: Into<StdError>> + Send + 'static,
{
    let rpc = rpc(&request.descriptor());
    let path = format!("/{}/{}", rpc.parent_service().full_name(), rpc.name());
    let response = call_path(service, &path, request.encode_to_vec()).await?;
    DynamicMessage::decode(rpc.output(), response).map_err(undecodable)
}

/// Returns the descriptor of a generated message.
pub fn descriptor<T: Name>() -> MessageDescriptor {
    let found = POOL.get_message_by_name(&T::full_name());
    found.unwrap_or_else(|| unreachable!("the code is generated from these descriptors"))
}

/// Copies a generated message into one whose fields can be listed.
pub fn reflect<T: Name>(message: &T) -> DynamicMessage {
    let copy = DynamicMessage::decode(descriptor::<T>(), message.encode_to_vec().as_slice());
    copy.unwrap_or_else(|_| unreachable!("a message fits its own descriptor"))
}

/// Returns the type of a field, if it is one of our own messages.
pub fn own_message(field: &FieldDescriptor) -> Option<MessageDescriptor> {
    let message = field.kind().as_message()?.clone();
    (message.package_name().starts_with("usher.") && !field.is_map()).then_some(message)
}

/// Returns true if a field is a timestamp.
pub fn is_time(field: &FieldDescriptor) -> bool {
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

/// Describes the error for an unknown field, and suggests the most similar known name.
pub fn describe_unknown(name: &str, known: &[String]) -> String {
    let plain = |name: &str| name.to_lowercase().replace(['_', '-'], "");
    let name = plain(name);
    // A comparison costs the product of both lengths, and a far longer name is not similar.
    let comparable = known.iter().filter(|it| name.len() <= 4 * it.len());
    let scored = comparable.map(|it| (strsim::jaro_winkler(&name, &plain(it)), it));
    if let Some((_, nearest)) = scored.filter(|it| it.0 > 0.85).max_by(|a, b| a.0.total_cmp(&b.0)) {
        return format!("is not known here: did you mean {nearest}?");
    }
    let mut known = known.to_vec();
    known.sort();
    known.dedup();
    match known.is_empty() {
        true => "is not known here".to_owned(),
        false => format!("is not known here: expected one of {}", known.join(", ")),
    }
}
