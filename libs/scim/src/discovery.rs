//! The server's description of itself (RFC 7643, sections 5 to 7).

use serde_json::{Value, json};

use crate::{
    Error, GROUP_SCHEMA, MAX_PAGE_SIZE, Page, USER_SCHEMA,
    user::{ENTRY_PARTS, NAME_PARTS},
};

/// Builds the response of a discovery endpoint, or of the resource `id` below it.
pub(crate) fn describe(base_url: &str, endpoint: &str, id: Option<&str>) -> Result<Value, Error> {
    let (kind, mut resources) = match endpoint {
        "Schemas" => ("Schema", vec![user_schema(), group_schema()]),
        "ResourceTypes" => (
            "ResourceType",
            vec![resource_type("User", USER_SCHEMA), resource_type("Group", GROUP_SCHEMA)],
        ),
        _ => (endpoint, vec![configuration()]),
    };
    for resource in &mut resources {
        let below = resource["id"].as_str().map(|id| format!("/{id}")).unwrap_or_default();
        let location = format!("{base_url}/{endpoint}{below}");
        resource["schemas"] = json!([format!("urn:ietf:params:scim:schemas:core:2.0:{kind}")]);
        resource["meta"] = json!({"resourceType": kind, "location": location});
    }
    match id {
        None if endpoint == "ServiceProviderConfig" => Ok(resources.remove(0)),
        None => Ok(Page { offset: 0, limit: MAX_PAGE_SIZE }.response(2, resources)),
        Some(id) => {
            // Some clients escape the colons of a URN.
            let id = id.to_ascii_lowercase().replace("%3a", ":");
            let has_id =
                |it: &Value| it["id"].as_str().is_some_and(|it| it.eq_ignore_ascii_case(&id));
            resources.into_iter().find(has_id).ok_or(Error::not_found())
        }
    }
}

fn configuration() -> Value {
    json!({
        "patch": {"supported": true},
        "filter": {"supported": true, "maxResults": MAX_PAGE_SIZE},
        "bulk": {"supported": false, "maxOperations": 0, "maxPayloadSize": 0},
        "changePassword": {"supported": false},
        "sort": {"supported": false},
        "etag": {"supported": false},
        "authenticationSchemes": [{
            "type": "oauthbearertoken",
            "name": "Bearer token",
            "description": "The SCIM token of a directory.",
            "primary": true,
        }],
    })
}

fn resource_type(name: &str, schema: &str) -> Value {
    json!({
        "id": name,
        "name": name,
        "endpoint": format!("/{name}s"),
        "schema": schema,
        "schemaExtensions": [],
    })
}

/// Describes the stored attributes of a user. `externalId` is common to all resources, so no schema lists it.
fn user_schema() -> Value {
    let entries = |name: &str, types: &[&str]| {
        let parts = ENTRY_PARTS.iter().map(|&part| match part {
            "primary" => attribute(part, json!({"type": "boolean"})),
            "type" => attribute(part, json!({"canonicalValues": types})),
            _ => attribute(part, json!({})),
        });
        let parts: Vec<_> = parts.collect();
        attribute(name, json!({"type": "complex", "multiValued": true, "subAttributes": parts}))
    };
    let name_parts: Vec<_> = NAME_PARTS.iter().map(|part| attribute(part, json!({}))).collect();
    let attributes = [
        attribute("userName", json!({"required": true, "uniqueness": "server"})),
        attribute("name", json!({"type": "complex", "subAttributes": name_parts})),
        attribute("displayName", json!({})),
        attribute("preferredLanguage", json!({})),
        attribute("locale", json!({})),
        attribute("timezone", json!({})),
        attribute("active", json!({"type": "boolean"})),
        entries("emails", &["work", "home", "other"]),
        entries("phoneNumbers", &["work", "home", "mobile", "fax", "pager", "other"]),
    ];
    json!({"id": USER_SCHEMA, "name": "User", "description": "User", "attributes": attributes})
}

fn group_schema() -> Value {
    let reference =
        json!({"type": "reference", "referenceTypes": ["User"], "mutability": "immutable"});
    let parts =
        [attribute("value", json!({"mutability": "immutable"})), attribute("$ref", reference)];
    let members = json!({"type": "complex", "multiValued": true, "subAttributes": parts});
    let attributes = [
        attribute("displayName", json!({"required": true, "uniqueness": "server"})),
        attribute("members", members),
    ];
    json!({"id": GROUP_SCHEMA, "name": "Group", "description": "Group", "attributes": attributes})
}

/// Describes an attribute: an optional, writable string, unless `definition` says otherwise.
fn attribute(name: &str, mut definition: Value) -> Value {
    let defaults = [
        ("name", json!(name)),
        ("type", json!("string")),
        ("multiValued", json!(false)),
        ("required", json!(false)),
        ("caseExact", json!(false)),
        ("mutability", json!("readWrite")),
        ("returned", json!("default")),
        ("uniqueness", json!("none")),
    ];
    for (key, value) in defaults {
        if definition.get(key).is_none() {
            definition[key] = value;
        }
    }
    definition
}
