//! The OpenAPI document describes what the router does.

use std::collections::BTreeSet;

use serde_json::{Map, json};

use super::{double::Double, mailbox::embedded, *};

/// Returns a router with all routes, those of the mailbox included, and its OpenAPI document.
async fn document() -> (Router, Value) {
    let directory = tempfile::tempdir().unwrap();
    let router = crate::build(&embedded(directory.path()), languages::Languages::built_in())
        .unwrap()
        .http
        .unwrap();
    let answer = call(&router, "GET", "/api/openapi.json", "").await;
    assert_eq!(answer.status, StatusCode::OK);
    assert_eq!(answer.header("content-type"), "application/json");
    (router, answer.json())
}

/// Lists all operations as method, path and description.
fn operations(document: &Value) -> Vec<(String, String, Value)> {
    let paths = document["paths"].as_object().unwrap();
    let operations = paths.iter().flat_map(|(path, item)| {
        let item = item.as_object().unwrap().iter();
        item.map(move |(method, operation)| {
            (method.to_uppercase(), path.clone(), operation.clone())
        })
    });
    operations.collect()
}

/// Replaces the variable parts of a path with a value.
fn filled(path: &str) -> String {
    let parts = path.split('/').map(|part| if part.starts_with('{') { "x1" } else { part });
    parts.collect::<Vec<_>>().join("/")
}

async fn with_header(router: &Router, method: &str, path: &str, header: (&str, &str)) -> Answer {
    let request = Request::builder().method(method).uri(filled(path)).header(header.0, header.1);
    let request =
        request.header("authorization", "Bearer t").header(CONTENT_TYPE, "application/json");
    send(router, request.body(Body::from("{}")).unwrap()).await
}

fn wrong_fields(answer: &Answer) -> BTreeSet<String> {
    let json = answer.json();
    let errors = json["errors"].as_array().expect("a problem").iter();
    errors.map(|error| error["field"].as_str().unwrap().to_owned()).collect()
}

fn parameters(operation: &Value, place: &str) -> BTreeSet<String> {
    let listed = operation["parameters"].as_array().into_iter().flatten();
    let of_place = listed.filter(|parameter| parameter["in"] == place);
    of_place.map(|parameter| parameter["name"].as_str().unwrap().to_owned()).collect()
}

#[tokio::test]
async fn the_document_is_complete() {
    let (_, document) = document().await;
    assert_eq!(document["openapi"], "3.1.0");
    assert_eq!(document["info"]["version"], env!("CARGO_PKG_VERSION"));
    let operations = operations(&document);
    assert!(operations.len() > 45, "{}", operations.len());
    for (method, path, operation) in &operations {
        let name = format!("{method} {path}");
        assert!(!operation["summary"].as_str().unwrap().is_empty(), "{name}");
        assert!(!operation["tags"][0].as_str().unwrap().is_empty(), "{name}");
        assert_eq!(operation["security"].as_array().unwrap().len(), 1, "{name}");
        let responses = operation["responses"].as_object().unwrap();
        assert!(responses.keys().any(|status| status.starts_with('2')), "{name}");
        for (status, response) in responses {
            let is_success = status.starts_with('2');
            let Some(contents) = response["content"].as_object() else {
                assert_eq!(status, "204", "{name}");
                continue;
            };
            for (kind, content) in contents {
                assert_eq!(kind == "application/problem+json", !is_success, "{name} {status}");
                assert!(!content["example"].is_null(), "{name} {status}");
            }
        }
        let body = operation["requestBody"]["content"].as_object();
        for content in body.into_iter().flat_map(Map::values) {
            assert!(content["example"].is_object(), "{name}");
        }
    }
}

/// Without it, openapi-generator refuses the document.
#[tokio::test]
async fn a_client_id_need_not_be_a_uuid() {
    let (_, document) = document().await;
    let operations = operations(&document);
    let field = "/requestBody/content/application~1json/schema/properties/client_id";
    let fields = Vec::from_iter(operations.iter().filter_map(|(_, _, it)| it.pointer(field)));
    assert!(!fields.is_empty() && fields.iter().all(|it| it["format"].is_null()), "{fields:?}");
}

#[tokio::test]
async fn the_licence_has_an_identifier() {
    let (_, document) = document().await;
    assert_eq!(document["info"]["license"]["identifier"], "Apache-2.0");
}

/// A generated client names its methods after `operationId`.
#[tokio::test]
async fn every_operation_has_an_identifier_of_its_own() {
    let (_, document) = document().await;
    let mut ids = BTreeSet::new();
    for (method, path, operation) in operations(&document) {
        let id = operation["operationId"].as_str().unwrap_or_default();
        assert!(!id.is_empty(), "{method} {path} has no operationId");
        assert!(id.starts_with(|it: char| it.is_ascii_lowercase()), "{id}");
        assert!(id.chars().all(|it| it.is_ascii_alphabetic()), "{id}");
        assert!(ids.insert(id.to_lowercase()), "{id} names two operations");
    }
}

/// A generated Java client sends `[]` for a list that nobody has set, unless the list may be `null`. Then
/// renaming a role would remove its permissions.
#[tokio::test]
async fn an_optional_list_in_a_request_may_be_null() {
    let (_, document) = document().await;
    let mut count = 0;
    for (method, path, operation) in operations(&document) {
        let mut objects = vec![&operation["requestBody"]["content"]["application/json"]["schema"]];
        while let Some(object) = objects.pop() {
            let required = object["required"].as_array().cloned().unwrap_or_default();
            for (name, field) in object["properties"].as_object().into_iter().flatten() {
                objects.push(field);
                if field["items"].is_object() && !required.contains(&json!(name)) {
                    assert_eq!(field["type"], json!(["array", "null"]), "{method} {path}: {name}");
                    count += 1;
                }
            }
        }
    }
    assert!(count > 10, "{count}");
}

/// Generated Java and Go clients refuse an answer with an unknown field, unless its schema allows one.
#[tokio::test]
async fn every_answer_may_get_more_fields_in_a_later_version() {
    let (_, document) = document().await;
    let schemas = document["components"]["schemas"].as_object().unwrap();
    for (name, schema) in schemas.iter().filter(|(_, it)| it["properties"].is_object()) {
        assert_eq!(schema["additionalProperties"], true, "{name}");
    }
}

/// A generated client takes the first view that fits, and the basic view fits a full invitation too.
#[tokio::test]
async fn the_full_view_of_an_invitation_is_the_first_choice() {
    let (_, document) = document().await;
    let views = &document["components"]["schemas"]["InvitationView"]["anyOf"];
    assert_eq!(views[0]["$ref"], "#/components/schemas/FullInvitation");
}

#[tokio::test]
async fn the_example_of_an_invitation_is_that_of_the_source() {
    let (_, document) = document().await;
    let create = &document["paths"]["/api/organisation-invitations"]["post"];
    let asked = &create["requestBody"]["content"]["application/json"]["example"];
    let source = json!({
        "organisation_id": "2e8ccd2b-f83f-4fe8-b845-c54ab7808715",
        "email": "invitee@example.com",
        "role": "user"
    });
    assert_eq!(*asked, source);
    let answered = json!({
        "id": "4703c390-b36e-433a-95b1-d794b9f59b9c",
        "organisation_id": "2e8ccd2b-f83f-4fe8-b845-c54ab7808715",
        "email": "invitee@example.com",
        "role": "user",
        "status": "pending",
        "created_at": "2024-05-28T16:12:10.831Z",
        "updated_at": "2024-05-28T16:12:10.831Z",
        "deleted_at": "2024-05-28T16:12:10.831Z"
    });
    let response = &create["responses"]["201"];
    assert_eq!(response["content"]["application/json"]["example"], answered);
}

/// A generated example has all fields. If some of them cannot be combined, the route must set its own example
/// with `Operation::body_example`.
#[tokio::test]
async fn every_example_body_is_accepted() {
    let double = Double::start().await;
    let (_, document) = document().await;
    for (method, path, operation) in operations(&document) {
        let body = &operation["requestBody"]["content"]["application/json"]["example"];
        if body.is_null() || path == "/api/sessions/refresh" {
            continue;
        }
        let answer = call(&double.gateway, &method, &filled(&path), &body.to_string()).await;
        assert!(answer.status.is_success(), "{method} {path}: {}", answer.text);
    }
}

#[tokio::test]
async fn every_response_has_the_fields_of_its_schema() {
    let double = Double::start().await;
    let (_, document) = document().await;
    let schemas = &document["components"]["schemas"];
    for (method, path, operation) in operations(&document) {
        let response = &operation["responses"]["200"]["content"]["application/json"];
        let Some(component) = response["schema"]["$ref"].as_str() else { continue };
        if method != "GET" || path == "/api/me" {
            continue;
        }
        let answer = call(&double.gateway, &method, &filled(&path), "").await;
        assert_eq!(answer.status, StatusCode::OK, "{path}: {}", answer.text);
        let schema = &schemas[component.rsplit('/').next().unwrap()];
        let answered: BTreeSet<_> = answer.json().as_object().unwrap().keys().cloned().collect();
        let example: BTreeSet<_> =
            response["example"].as_object().unwrap().keys().cloned().collect();
        assert_eq!(answered, example, "{path}");
        if let Some(required) = schema["required"].as_array() {
            assert_eq!(required.len(), answered.len(), "{path}");
        }
    }
}

#[tokio::test]
async fn every_schema_reference_can_be_resolved() {
    let (_, document) = document().await;
    let text = document.to_string();
    let mut references = text.split("\"$ref\":\"#/components/schemas/").skip(1).peekable();
    assert!(references.peek().is_some());
    for reference in references {
        let name = reference.split('"').next().unwrap();
        assert!(document["components"]["schemas"][name].is_object(), "{name}");
    }
}

#[tokio::test]
async fn every_operation_of_the_document_has_a_route() {
    let (router, document) = document().await;
    for (method, path, operation) in operations(&document) {
        let request = Request::builder().method(&*method).uri(filled(&path));
        let answer = send(&router, request.body(Body::empty()).unwrap()).await;
        // Operations that need a token refuse a request without one. The others give another answer.
        let needs_token = operation["security"][0].as_object().is_some_and(|one| !one.is_empty());
        let refused = answer.status == StatusCode::UNAUTHORIZED;
        assert_eq!(refused, needs_token, "{method} {path}: {}", answer.text);
        assert_ne!(answer.status, StatusCode::METHOD_NOT_ALLOWED, "{method} {path}");
        assert_ne!(answer.status, StatusCode::NOT_FOUND, "{method} {path}");
    }
}

/// A route that is added directly to the router would be missing in the document.
#[test]
fn every_route_for_programs_is_in_the_document() {
    let mut routes = Vec::new();
    let mut folders = vec![std::path::PathBuf::from(env!("CARGO_MANIFEST_DIR"))];
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() && !path.ends_with("src/tests") {
                folders.push(path);
            } else if path.extension().is_some_and(|it| it == "rs") {
                let source = std::fs::read_to_string(&path).unwrap();
                let code = source.split("#[cfg(test)]").next().unwrap();
                let calls = code.split(".route(").skip(1);
                let literals =
                    calls.filter_map(|it| it.trim_start().strip_prefix('"')?.split('"').next());
                routes.extend(literals.map(str::to_owned));
            }
        }
    }
    for of_each_crate in ["/assets/usher.css", "/account", "/oauth2/token"] {
        assert!(routes.iter().any(|it| it == of_each_crate), "{of_each_crate} was not read");
    }
    for route in routes {
        let is_for_programs = route.starts_with("/api") || route.starts_with("/.well-known");
        let is_the_document = route == "/api/openapi.json" || route.starts_with("/api/docs");
        assert!(!is_for_programs || is_the_document, "{route}");
    }
}

#[tokio::test]
async fn every_described_parameter_and_field_is_read() {
    let double = Double::start().await;
    let (_, document) = document().await;
    for (method, path, operation) in operations(&document) {
        let name = format!("{method} {path}");
        let query = parameters(&operation, "query");
        let schema = &operation["requestBody"]["content"]["application/json"]["schema"];
        let members: BTreeSet<String> =
            schema["properties"].as_object().into_iter().flat_map(Map::keys).cloned().collect();
        if path == "/api/mailbox" || (query.is_empty() && members.is_empty()) {
            continue;
        }
        // Fields that cannot be combined with others are sent alone. All others get a value of the wrong
        // type.
        let (alone, rest): (Vec<_>, Vec<_>) = members.iter().partition(|member| {
            let is_alone = ["status", "archived", "email", "disabled"].contains(&member.as_str());
            method == "PATCH" && is_alone
        });
        // A problem names at most 20 fields.
        let parts =
            if rest.len() > 15 { rest.chunks(10).map(<[_]>::to_vec).collect() } else { vec![rest] };
        for chosen in parts.into_iter().chain(alone.into_iter().map(|member| vec![member])) {
            let body: Map<_, _> =
                chosen.iter().map(|member| ((*member).clone(), json!({"wrong": {}}))).collect();
            if body.is_empty() && !members.is_empty() {
                continue;
            }
            let body = Value::Object(body).to_string();
            let query = Vec::from_iter(&query);
            for query in query.chunks(10).chain(query.is_empty().then_some(&[][..])) {
                // A parameter that occurs twice is a violation, if the gateway reads it.
                let pairs: Vec<_> = query.iter().map(|name| format!("{name}=x&{name}=y")).collect();
                let uri = format!("{}?{}", filled(&path), pairs.join("&"));
                let answer = call(&double.gateway, &method, &uri, &body).await;
                answer.is_problem(StatusCode::BAD_REQUEST, "INVALID_ARGUMENT");
                let wrong = wrong_fields(&answer);
                for &expected in chosen.iter().chain(query) {
                    // An object without known fields is still an object, so its type is not wrong.
                    let is_nested = schema["properties"][expected]["properties"].is_object();
                    assert!(
                        is_nested || wrong.contains(expected),
                        "{name}: {expected} of {wrong:?}"
                    );
                }
            }
        }
    }
}

#[tokio::test]
async fn every_operation_refuses_an_unknown_parameter() {
    let double = Double::start().await;
    let (_, document) = document().await;
    // This gateway has no mailbox.
    let operations =
        operations(&document).into_iter().filter(|(_, path, _)| path != "/api/mailbox");
    for (method, path, _) in operations {
        let uri = format!("{}?nonsense=1", filled(&path));
        let answer = call(&double.gateway, &method, &uri, "{}").await;
        answer.is_problem(StatusCode::BAD_REQUEST, "INVALID_ARGUMENT");
        assert!(wrong_fields(&answer).contains("nonsense"), "{method} {path}");
    }
}

#[tokio::test]
async fn every_change_documents_its_request_headers() {
    let double = Double::start().await;
    let (_, document) = document().await;
    for (method, path, operation) in operations(&document) {
        // These calls change nothing, or can be repeated as they are.
        let unchanging = [
            "/api/sessions",
            "/api/permission-checks",
            "/api/users",
            "/api/me",
            "/api/directories",
            "/api/directory-conflicts",
            "/api/work-domains",
            "/api/social-providers",
            "/api/group-mapping",
            // A secret is shown once and never stored, so no answer can be replayed.
            "/api/service-accounts",
            "/api/organisations/{id}/api-credentials",
            // A stored answer would hold the link, unsealed.
            "/api/organisations/{id}/join-links",
            "/api/forgotten-password",
            "/api/organisations/{id}/mail-",
            "/api/factor-challenges",
            "/api/verification-codes/check",
        ];
        if method == "GET" || unchanging.iter().any(|start| path.starts_with(start)) {
            continue;
        }
        let headers = parameters(&operation, "header");
        assert!(headers.contains("Idempotency-Key"), "{method} {path}");
        let answer = with_header(&double.gateway, &method, &path, ("idempotency-key", "7")).await;
        answer.is_problem(StatusCode::BAD_REQUEST, "INVALID_ARGUMENT");
        assert!(wrong_fields(&answer).contains("Idempotency-Key"), "{method} {path}");

        let malformed = with_header(&double.gateway, &method, &path, ("if-match", "3")).await;
        assert!(wrong_fields(&malformed).contains("If-Match"), "{method} {path}");
        if !headers.contains("If-Match") {
            let answer = with_header(&double.gateway, &method, &path, ("if-match", "\"3\"")).await;
            answer.is_problem(StatusCode::BAD_REQUEST, "INVALID_ARGUMENT");
            assert!(wrong_fields(&answer).contains("If-Match"), "{method} {path}");
        }
    }
}

#[tokio::test]
async fn each_field_of_a_request_is_declared_once() {
    let (_, document) = document().await;
    for (path, operations) in document["paths"].as_object().unwrap() {
        for operation in operations.as_object().unwrap().values() {
            let body =
                &operation["requestBody"]["content"]["application/json"]["schema"]["properties"];
            for parameter in operation["parameters"].as_array().into_iter().flatten() {
                let name = parameter["name"].as_str().unwrap();
                assert!(body[name].is_null(), "{path}: {name}");
            }
        }
    }
}

#[tokio::test]
async fn api_docs_show_every_operation_and_schema_on_small_pages() {
    let (router, document) = document().await;
    let open = async |path: &str| {
        let page = super::browse(&router, path).await;
        page.is_page(StatusCode::OK);
        assert!(page.text.len() < 100_000, "{path} has {} bytes", page.text.len());
        page
    };
    let index = open("/api/docs").await;
    let mut tags = std::collections::BTreeMap::new();
    for (method, path, operation) in operations(&document) {
        let id = operation["operationId"].as_str().unwrap();
        let url = format!("/api/docs/{}", operation["tags"][0].as_str().unwrap().replace(' ', "-"));
        index.says(&format!("href=\"{url}#{id}\""));
        if !tags.contains_key(&url) {
            tags.insert(url.clone(), open(&url).await);
        }
        tags[&url].says(&format!("id=\"{id}\""));
        tags[&url].says(&format!("{method} {path}<"));
    }
    for name in document["components"]["schemas"].as_object().unwrap().keys() {
        open(&format!("/api/docs/schemas/{name}")).await;
    }

    for told in [
        "<code>Idempotency-Key</code>",
        "as in <code>If-Match</code>",
        "string[] | null",
        "<a href=\"/api/docs/schemas/Role\">Role</a>",
        "ETAG_MISMATCH",
        "Example response",
    ] {
        tags["/api/docs/roles"].says(told);
    }
    tags["/api/docs/organisations"].says("<code>invitation_policy.allowed_domains</code>");
    tags["/api/docs/about"].says("Needs no access token");
    open("/api/docs/schemas/Role?language=de").await.says("<code>given_below</code>");
    for unknown in ["/api/docs/nothing", "/api/docs/schemas/Nothing"] {
        super::browse(&router, unknown).await.is_page(StatusCode::NOT_FOUND);
    }
}
