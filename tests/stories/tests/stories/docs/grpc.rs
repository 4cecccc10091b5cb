//! The gRPC reference, which is generated from the comments in the protos.

use std::{collections::BTreeSet, fmt::Write as _};

use api::descriptors::{POOL, own_message};
use prost_reflect::{FileDescriptor, MessageDescriptor, MethodDescriptor, ServiceDescriptor};
use service::is_internal_rpc;
use testkit::docs::assert_generated;

use super::{GENERATED, reference::comment};

/// The calls that most platform services need, with what each is for.
const COMMON: [(&str, &str); 10] = [
    ("IssueServiceToken", "Get the token for all other calls"),
    ("CreateInvitation", "Invite a person"),
    ("ListInvitations", "List an organisation's invitations"),
    ("ReissueInvitation", "Send an invitation again"),
    ("CheckPermission", "Ask whether somebody may do something"),
    ("ListPermittedOrganisations", "Ask where they may do it"),
    ("ListMemberships", "List an organisation's members"),
    ("RemoveMembership", "Remove a member"),
    ("OnboardOrganisation", "Create a customer, and invite its first owner"),
    ("WatchChanges", "Follow all changes"),
];

#[test]
fn the_grpc_reference_is_current() {
    let mut services: Vec<_> =
        POOL.services().filter(|it| it.package_name().starts_with("usher.")).collect();
    services.sort_by(|a, b| a.full_name().cmp(b.full_name()));
    let mut contents = String::new();
    let mut platform = String::new();
    for service in &services {
        let name = service.name();
        let about = markdown(&service.parent_file(), service.path());
        let open = Vec::from_iter(service.methods().filter(|rpc| !is_internal_rpc(rpc)));
        if !open.is_empty() {
            let anchor = name.to_lowercase();
            writeln!(contents, "| [{name}](#{anchor}) | `{}` |", service.package_name()).unwrap();
            platform.push_str(&section(service, &about, &open));
        }
    }
    let mut common = String::new();
    for (name, task) in COMMON {
        assert!(platform.contains(&format!("#### {name}\n")), "{name} is for platform services");
        writeln!(common, "| {task} | [`{name}`](#{}) |", name.to_lowercase()).unwrap();
    }
    for name in ["GetClient", "ClaimDelivery", "GetInvitationMail", "CreateGroup", "PurgeAccount"] {
        assert!(!platform.contains(&format!("#### {name}\n")), "{name} is internal");
    }
    let page = format!(
        "# gRPC reference\n\n{GENERATED}\n\n\
         [Call the API](../integrate/api.md) explains tokens, errors, retries and pagination. The name of a message \
         links to its proto file, where comments describe the fields. The protos also have RPCs with which Usher's own \
         processes call each other. Neither this page nor reflection lists those.\n\n\
         The identity, organisation and notification services each serve the package of their name. They also serve \
         their part of `usher.operations.v1`, `grpc.health.v1`, and reflection (`v1` and `v1alpha`). Requests can be \
         compressed with gzip.\n\n\
         ## Common calls\n\n| Task | RPC |\n|---|---|\n{common}\n\
         ## RPCs for platform services\n\n\
         | Service | Package |\n|---|---|\n{contents}{platform}"
    );
    assert_generated("reference/grpc.md", &page);
}

fn section(service: &ServiceDescriptor, about: &str, rpcs: &[MethodDescriptor]) -> String {
    let file = service.parent_file();
    let title = service.name();
    let mut text = format!("\n### {title}\n\n{}\n\n{about}\n", link(service.full_name(), &file));
    for rpc in rpcs {
        let name = rpc.name();
        let about = markdown(&file, rpc.path());
        assert!(!about.is_empty(), "{name} has no comment");
        let request = message(&rpc.input(), rpc.is_client_streaming());
        let response = message(&rpc.output(), rpc.is_server_streaming());
        writeln!(text, "\n#### {name}\n\n{about}\n\nTakes {request}. Returns {response}.").unwrap();
    }
    text
}

/// Links to a message, and to the messages in its fields, which other files may define.
fn message(descriptor: &MessageDescriptor, is_stream: bool) -> String {
    let parts = descriptor.fields().filter_map(|it| own_message(&it));
    let parts: BTreeSet<_> = parts.map(|it| link(it.name(), &it.parent_file())).collect();
    let stream = if is_stream { "a stream of " } else { "" };
    let with = if parts.is_empty() { "" } else { " with " };
    let whole = link(descriptor.name(), &descriptor.parent_file());
    format!("{stream}{whole}{with}{}", Vec::from_iter(parts).join(", "))
}

fn link(name: &str, file: &FileDescriptor) -> String {
    format!("[`{name}`](../../proto/{})", file.name())
}

/// Returns a comment with its paragraphs and lists.
fn markdown(file: &FileDescriptor, path: &[i32]) -> String {
    comment(file, path).replace("\n ", "\n").trim().to_owned()
}
