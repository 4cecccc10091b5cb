//! The reference pages that come from the protos and from a running platform.

use std::fmt::Write as _;

use prost_reflect::{DescriptorPool, FileDescriptor};
use serde_json::Value;
use stories::Platform;
use testkit::docs::assert_generated;

use super::GENERATED;
use crate::every_rpc::PUBLIC;

fn descriptors() -> DescriptorPool {
    DescriptorPool::decode(api::DESCRIPTORS).expect("the descriptors")
}

/// Returns the comment above an element of a proto file.
pub(super) fn comment(file: &FileDescriptor, path: &[i32]) -> String {
    let source = file.file_descriptor_proto().source_code_info.as_ref().expect("comments");
    let location = source.location.iter().find(|it| it.path == path).expect("the element");
    location.leading_comments().to_owned()
}

pub(super) fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ").replace('|', "\\|")
}

#[test]
fn the_errors_page_is_current() {
    let mut page = format!(
        "# Errors\n\n{GENERATED}\n\nEach refusal has a reason, whose meaning never changes. [API](../integrate/api.md) \
         describes the format of errors, and the HTTP status of each gRPC code.\n"
    );
    for service in ["identity", "organisation", "notification"] {
        let name = format!("usher.{service}.v1.ErrorReason");
        let reasons = descriptors().get_enum_by_name(&name).unwrap();
        let mut rows = Vec::new();
        for reason in reasons.values().filter(|it| it.number() != 0) {
            let text = one_line(&comment(&reasons.parent_file(), reason.path()));
            let (code, meaning) = text.split_once(": ").expect("`CODE`: meaning");
            let name = reason.name().trim_start_matches("ERROR_REASON_");
            rows.push(format!("| `{name}` | {code} | {meaning} |\n"));
        }
        rows.sort();
        let head = "| Reason | gRPC code | Returned when |\n|---|---|---|";
        write!(page, "\n## The {service} service\n\n{head}\n{}", rows.concat()).unwrap();
    }
    assert_generated("reference/errors.md", &page);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_permissions_page_and_the_openapi_document_are_current() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let mut document = owner.get("/api/openapi.json").await.expect(200);
    document.as_object_mut().unwrap().remove("servers");
    assert_generated("reference/openapi.json", &format!("{document:#}\n"));

    let root = owner.create_organisation("Northfield Trust", None).await;
    let mut roles = Vec::new();
    for id in [root, kernel::Uuid::nil().to_string()] {
        let found = owner.get(&format!("/api/organisations/{id}/roles")).await.expect(200);
        roles.extend(found["roles"].as_array().unwrap().iter().cloned());
    }
    // Some roles can be granted both at a root and at the platform.
    roles.sort_by(|a, b| a["id"].as_str().cmp(&b["id"].as_str()));
    roles.dedup_by(|a, b| a["id"] == b["id"]);
    let permissions = owner.get("/api/permissions").await.expect(200);
    let page = format!(
        "# Permissions and scopes\n\n{GENERATED}\n\n\
         ## Permissions\n\n\
         A permission comes with a role, and applies at an organisation and below it. \
         [Concepts](../concepts.md) explains roles and the grant ceiling. \
         The roles `support`, `helpdesk` and `auditor` exist only at the platform, `approver` and `user` only below it.\n\n\
         | Permission | Allows | Built-in roles |\n|---|---|---|\n{}\n\
         ## Scopes of service accounts\n\n\
         A scope applies to the whole platform. [OpenID Connect](../integrate/openid-connect.md) has the scopes of \
         applications.\n\n\
         | Scope | Allows |\n|---|---|\n{}\n\
         ## RPCs without a token\n\n\
         These RPCs have their credential in the request, or need none. So do health checks and reflection. All \
         others need an access token.\n\n\
         | Service | RPCs |\n|---|---|\n{}",
        permission_rows(&permissions["permissions"], &roles),
        scope_rows(),
        public_rows(),
    );
    assert_generated("reference/permissions-and-scopes.md", &page);
}

fn permission_rows(permissions: &Value, roles: &[Value]) -> String {
    let text = |value: &Value| value.as_str().expect("a text").to_owned();
    let rows = permissions.as_array().unwrap().iter().map(|permission| {
        let has =
            |role: &&Value| role["permissions"].as_array().unwrap().contains(&permission["key"]);
        let holders = roles.iter().filter(has);
        let holders: Vec<_> = holders.map(|role| format!("`{}`", text(&role["key"]))).collect();
        let key = text(&permission["key"]);
        let description = text(&permission["description"]);
        format!("| `{key}` | {description} | {} |\n", holders.join(", "))
    });
    rows.collect()
}

fn scope_rows() -> String {
    let request =
        descriptors().get_message_by_name("usher.identity.v1.CreateServiceAccountRequest").unwrap();
    let list = comment(&request.parent_file(), request.get_field_by_name("scopes").unwrap().path());
    let rows = kernel::SCOPES.map(|scope| {
        let meaning =
            list.split("\n - ").find_map(|item| item.strip_prefix(&format!("`{scope}`: ")));
        format!(
            "| `{scope}` | {} |\n",
            one_line(meaning.unwrap_or_else(|| panic!("{scope} has no meaning")))
        )
    });
    rows.concat()
}

fn public_rows() -> String {
    let rpcs: Vec<_> = PUBLIC.iter().filter_map(|name| name.split_once('/')).collect();
    let rows = rpcs.chunk_by(|a, b| a.0 == b.0).map(|rpcs| {
        let methods: Vec<_> = rpcs.iter().map(|(_, method)| format!("`{method}`")).collect();
        format!("| `{}` | {} |\n", rpcs[0].0, methods.join(", "))
    });
    rows.collect()
}
