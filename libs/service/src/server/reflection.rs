//! gRPC reflection. It lists only the RPCs that a platform's own services may call.

use std::sync::LazyLock;

use api::descriptors::{POOL, comment};
use prost_reflect::{FileDescriptor, MethodDescriptor};
use prost_types::{FileDescriptorProto, FileDescriptorSet, ServiceDescriptorProto};
use tonic::{codec::CompressionEncoding::Gzip, service::Routes};

/// The parts of Usher, as the comment of an RPC names them when it reserves the RPC.
const OWN_CALLERS: [&str; 5] = [
    "the identity service",
    "the organisation service",
    "that service",
    "Usher's own services",
    "the gateway",
];

/// The reflection service for all services. It is prepared at its first call, because that would take a tenth of the
/// start time of a service.
pub(super) static REFLECTION: LazyLock<Routes> = LazyLock::new(|| {
    let public = FileDescriptorSet { file: POOL.files().map(without_internal_rpcs).collect() };
    let builder = || {
        tonic_reflection::server::Builder::configure()
            .register_file_descriptor_set(public.clone())
            // No proto of ours imports the details of errors. Without their types, tools print them in base64.
            .register_encoded_file_descriptor_set(tonic_types::pb::FILE_DESCRIPTOR_SET)
            .register_encoded_file_descriptor_set(tonic_health::pb::FILE_DESCRIPTOR_SET)
    };
    // Python's client speaks only v1alpha.
    match (builder().build_v1(), builder().build_v1alpha()) {
        (Ok(v1), Ok(v1alpha)) => {
            Routes::new(v1.accept_compressed(Gzip)).add_service(v1alpha.accept_compressed(Gzip))
        }
        (Err(error), _) | (_, Err(error)) => {
            unreachable!("the descriptors are compiled in: {error}")
        }
    }
});

/// Returns true if the comment of an RPC or of its service names a part of Usher as the only caller, or demands a
/// scope that only Usher needs.
pub fn is_internal_rpc(rpc: &MethodDescriptor) -> bool {
    let paths = [rpc.parent_service().path().to_vec(), rpc.path().to_vec()];
    let text = paths.map(|path| comment(&rpc.parent_file(), &path).unwrap_or_default()).join(" ");
    let is_reserved = OWN_CALLERS.iter().any(|caller| {
        ["may call it", "calls it"]
            .iter()
            .any(|verb| text.contains(&format!("Only {caller} {verb}")))
    });
    let mut scopes =
        text.split("Needs the scope `").skip(1).filter_map(|rest| rest.split_once('`'));
    let only_scope =
        scopes.find(|(_, after)| after.starts_with('.') || after.starts_with(", which"));
    is_reserved || only_scope.is_some_and(|(scope, _)| is_own_scope(scope))
}

/// Returns true for the mailer's scopes, and for those that no service account can be given.
fn is_own_scope(scope: &str) -> bool {
    matches!(scope.split_once('.'), Some(("deliveries", "write") | (_, "mail")))
        || !kernel::SCOPES.contains(&scope)
}

/// Returns a file without its internal RPCs, and without a service that has no others.
fn without_internal_rpcs(file: FileDescriptor) -> FileDescriptorProto {
    // A comment belongs to the path of its item. That has the field `service` of the file and the service's index, and
    // for an RPC also the field `method` and the RPC's index. Indexes change here, so the comments must move.
    const SERVICE: i32 = 6;
    const METHOD: i32 = 2;
    let mut moved = Vec::new();
    let mut services = Vec::new();
    for service in file.services() {
        let rpcs = Vec::from_iter(service.methods().filter(|rpc| !is_internal_rpc(rpc)));
        if rpcs.is_empty() {
            continue;
        }
        let index = i32::try_from(services.len()).unwrap_or_default();
        moved.push((service.path().to_vec(), vec![SERVICE, index]));
        for (position, rpc) in (0..).zip(&rpcs) {
            moved.push((rpc.path().to_vec(), vec![SERVICE, index, METHOD, position]));
        }
        let method = rpcs.iter().map(|rpc| rpc.method_descriptor_proto().clone()).collect();
        services
            .push(ServiceDescriptorProto { method, ..service.service_descriptor_proto().clone() });
    }
    let mut public =
        FileDescriptorProto { service: services, ..file.file_descriptor_proto().clone() };
    public.source_code_info.get_or_insert_default().location.retain_mut(|location| {
        let found = moved.iter().find(|(from, _)| *from == location.path);
        found.map(|(_, to)| location.path.clone_from(to)).is_some()
            || location.path.first() != Some(&SERVICE)
    });
    public
}

#[cfg(test)]
mod tests {
    use tonic_reflection::pb::v1::{
        ServerReflectionRequest, server_reflection_client::ServerReflectionClient,
        server_reflection_request::MessageRequest,
    };

    use super::*;

    /// A tool such as `grpcurl` asks for the type of each detail, and for the files that its file imports.
    #[tokio::test]
    async fn reflection_describes_the_details_of_errors() {
        let mut client = ServerReflectionClient::new(REFLECTION.clone());
        let details = ["google.rpc.ErrorInfo", "google.rpc.BadRequest", "google.rpc.RetryInfo"];
        let symbols = details.map(|name| MessageRequest::FileContainingSymbol(name.to_owned()));
        let import = MessageRequest::FileByFilename("google/protobuf/duration.proto".to_owned());
        for question in symbols.into_iter().chain([import]) {
            let message_request = Some(question.clone());
            let request = ServerReflectionRequest { host: String::new(), message_request };
            let answers = client.server_reflection_info(futures::stream::iter([request])).await;
            let answer = answers.unwrap().into_inner().message().await;
            assert!(matches!(answer, Ok(Some(_))), "{question:?}: {answer:?}");
        }
    }

    #[test]
    fn only_public_rpcs_are_described_and_each_keeps_its_comment() {
        let files = FileDescriptorSet { file: POOL.files().map(without_internal_rpcs).collect() };
        let public = prost_reflect::DescriptorPool::from_file_descriptor_set(files).unwrap();
        assert!(public.get_service_by_name("usher.identity.v1.OpenIdService").is_none());
        let name = "usher.organisation.v1.ApplicationService";
        let [all, listed] = [&*POOL, &public].map(|pool| pool.get_service_by_name(name).unwrap());
        let about = |service: &prost_reflect::ServiceDescriptor, name: &str| {
            let rpc = service.methods().find(|rpc| rpc.name() == name)?;
            comment(&rpc.parent_file(), rpc.path())
        };
        assert!(about(&all, "GetClient").is_some() && about(&listed, "GetClient").is_none());
        assert_eq!(about(&listed, "ListBookings").unwrap(), about(&all, "ListBookings").unwrap());
    }
}
