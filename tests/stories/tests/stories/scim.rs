//! A directory sends its people and groups with SCIM, over HTTP.

mod binding;
mod bodies;
mod conformance;
mod deactivation;
mod entra;
mod many_directories;
mod mass_removal;
mod okta;

use serde_json::{Value, json};
use stories::{Platform, Provisioning, ScimClient};
use testkit::eventually;

use crate::openid::scene::text;

const GRACE: &str = "grace@staff.example";
const ALAN: &str = "alan@staff.example";

/// Returns the ids in a list. It must be whole, and have the numbers that clients need for paging.
async fn find(scim: &ScimClient, path: &str) -> Vec<String> {
    let list = scim.get(path).await.expect(200);
    assert_eq!(list["schemas"], json!(["urn:ietf:params:scim:api:messages:2.0:ListResponse"]));
    let resources = list["Resources"].as_array().expect("resources");
    assert_eq!(list["totalResults"], resources.len(), "{list}");
    assert!(list["startIndex"] == 1 && list["itemsPerPage"].is_u64(), "{list}");
    resources.iter().map(|it| text(&it["id"])).collect()
}

/// Asserts that a group has exactly these members.
async fn assert_members(scim: &ScimClient, group: &str, expected: &[&str]) {
    let group = scim.get(&format!("/Groups/{group}")).await.expect(200);
    let members = group["members"].as_array().into_iter().flatten();
    let mut members = Vec::from_iter(members.map(|it| text(&it["value"])));
    let mut expected = expected.to_vec();
    members.sort();
    expected.sort_unstable();
    assert_eq!(members, expected);
}

/// Returns an account as the platform owner sees it.
async fn account(staff: &Provisioning, user: &str) -> Value {
    staff.owner.get(&format!("/api/users/{user}")).await.expect(200)
}
