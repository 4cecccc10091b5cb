//! `PATCH` and `PUT` accept what `GET` has returned.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use stories::{Answer, Client, Platform, add_directory};

/// The path of a resource, and an edit of it: a JSON pointer and its new value.
type Resource = (String, &'static str, Value);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_resource_can_be_sent_back() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let (issuer, directory) = add_directory(&platform).await;
    let mut resources = create_resources(&platform, &owner, &directory).await;
    let provider = json!({ "display_name": "A", "issuer": issuer.url, "client_id": "b", "client_secret": "c" });
    let provider = create(&owner, "/api/social-providers", provider).await;
    resources.push((format!("/api/social-providers/{provider}"), "/display_name", json!("Campus")));
    let document = owner.get("/api/openapi.json").await.expect(200);
    let mut walked = BTreeSet::new();
    for (route, operations) in document["paths"].as_object().expect("paths") {
        let method = ["patch", "put"].into_iter().find(|it| operations.get(it).is_some());
        let Some(method) = method.filter(|_| operations.get("get").is_some()) else { continue };
        for resource in resources.iter().filter(|(path, ..)| fits(route, path)) {
            send_back(&owner, method, resource).await;
            walked.insert(route);
        }
        assert!(walked.contains(route), "add a resource for {route}");
    }
}

fn fits(route: &str, path: &str) -> bool {
    let parts = path.split('?').next().expect("a path").split('/');
    route.split('/').count() == parts.clone().count()
        && route.split('/').zip(parts).all(|(it, part)| it == part || it.starts_with('{'))
}

async fn send_back(owner: &Client, method: &str, (path, pointer, value): &Resource) {
    let send = async |body: &Value, expected: u16| {
        let Answer { status, body } = match method {
            "put" => owner.put(path, body).await,
            _ => owner.patch(path, body).await,
        };
        assert_eq!(status, expected, "{path}: {body}");
    };
    let read = owner.get(path).await.expect(200);
    let with = |name: &str, value: Value| {
        let mut copy = read.clone();
        copy[name] = value;
        copy
    };
    send(&read, 200).await;
    send(&with("misspelt", json!(1)), 400).await;
    send(&with("organisation_id", json!("another")), 400).await;
    if read.get("created_at").is_some() {
        send(&with("created_at", json!(null)), 200).await;
    }
    assert_eq!(owner.get(path).await.expect(200), read, "{path}");
    if method == "patch" {
        assert_eq!(owner.with_token("expired").patch(path, &read).await.status, 401, "{path}");
    }

    let mut edited = read.clone();
    *edited.pointer_mut(pointer).expect(pointer) = value.clone();
    send(&edited, 200).await;
    let changed = owner.get(path).await.expect(200);
    assert_eq!(changed.pointer(pointer), Some(value), "{path}");
    for name in
        ["display_name", "given_name", "family_name", "attributes", "attribute_keys", "apis"]
    {
        assert_eq!(changed[name], edited[name], "{path}: {name}");
    }
    send(&changed, 200).await;
    assert_eq!(owner.get(path).await.expect(200), changed, "{path}");
    // An inherited sender has no version.
    if read.get("etag").is_some_and(|it| it != "") {
        send(&read, 409).await;
    }
}

async fn create(by: &Client, path: &str, body: Value) -> String {
    let created = by.post(path, &body).await.expect(201);
    created.get("application").unwrap_or(&created)["id"].as_str().expect("an id").to_owned()
}

async fn create_resources(platform: &Platform, owner: &Client, directory: &str) -> Vec<Resource> {
    let root = owner.create_organisation("Trust", None).await;
    let at = format!("/api/organisations/{root}");
    let ada = platform.member(owner, &root, "ada@example.com", "user").await;
    let names = json!({ "given_name": "Ada", "family_name": "van Love" });
    let user = ada.patch("/api/me", &names).await.expect(200);
    let user = user["id"].as_str().expect("an id");
    let member = format!("{at}/members/{user}");
    let attributes = json!({ "room": "7" });
    for path in [&at, &member] {
        owner.patch(path, &json!({ "attributes": attributes })).await.expect(200);
    }
    let applications = format!("{at}/applications");
    let api = create(owner, &applications, json!({ "display_name": "API" })).await;
    let studio = json!({
        "display_name": "Studio",
        "redirect_urls": ["https://studio.example/welcome"],
        "jwt_access_tokens": true,
        "api_application_id": api,
        "apis": [{ "application_id": api, "client_permissions": true }],
        "attribute_keys": ["room"],
    });
    let studio = create(owner, &applications, studio).await;
    let role = create(owner, &format!("{at}/roles"), json!({ "key": "nurse" })).await;
    let account = create(owner, "/api/service-accounts", json!({ "name": "job" })).await;
    let mapping = json!({ "group_name": "Staff", "organisation_id": root, "roles": ["user"] });
    let mapping =
        create(owner, &format!("/api/directories/{directory}/group-mappings"), mapping).await;
    let request =
        create(&ada, "/api/access-requests", json!({ "organisation_id": root, "role": "nurse" }))
            .await;
    let joining = format!("/api/directories/{directory}/joining");
    owner.put(&joining, &json!({ "organisation_id": root, "roles": ["user"] })).await.expect(200);
    let review = owner.start_review(&root).await;
    let invitation =
        json!({ "organisation_id": root, "email": "eve@example.com", "attributes": attributes });
    let invitation = create(owner, "/api/organisation-invitations", invitation).await;
    let invitation = format!("/api/organisation-invitations/{invitation}");
    let full = format!("{invitation}?view=full");
    testkit::eventually("the events have arrived", async || {
        let is_sent = owner.get(&full).await.body["delivery_state"] == "sent";
        let is_renamed = owner.get(&member).await.body["display_name"]
            == ada.get("/api/me").await.body["display_name"];
        (is_sent && is_renamed).then_some(())
    })
    .await;
    let template = json!("Subject: Hallo\n\n[Los]({{ link }})\n");
    vec![
        ("/api/me".to_owned(), "/locale", json!("de")),
        (format!("/api/users/{user}"), "/display_name", json!("Countess")),
        (format!("/api/applications/{studio}"), "/api_application_id", json!("")),
        (format!("/api/roles/{role}"), "/display_name", json!("Matron")),
        (format!("/api/service-accounts/{account}"), "/scopes", json!(["users.read"])),
        (format!("/api/directories/{directory}"), "/display_name", json!("Staff")),
        (format!("/api/group-mappings/{mapping}"), "/roles", json!(["nurse"])),
        (joining, "/roles", json!(["nurse"])),
        (format!("/api/access-requests/{request}"), "/status", json!("approved")),
        (format!("/api/access-reviews/{review}"), "/repeat_months", json!(12)),
        (format!("{at}/mail-sender"), "/display_name", json!("Office")),
        (format!("{at}/mail-sender"), "/reply_to", json!("office@example.com")),
        (format!("{at}/mail-templates/invitation-new-user?language=de"), "/source", template),
        (full, "/role", json!("nurse")),
        (invitation, "/status", json!("revoked")),
        (member, "/attributes/room", json!("8")),
        (at, "/invitation_policy/life_hours", json!(72)),
    ]
}
