//! The requests that reach a mock of Keycloak's Admin API.

use std::sync::{Arc, Mutex};

use axum::{Json, Router};
use http::{StatusCode, Uri};
use kernel::Clock;
use service::{ProcessKind, RawSettings, Settings};
use tokio::net::TcpListener;

use super::*;
use crate::realm::Profile;

const ID: &str = "7c1f1d5e-0b7a-4c55-9d5e-2f4f1b0c6a11";

/// The requests that turn a new user with the default group `old` and role `admin` into the desired one.
const REQUESTS: [&str; 15] = [
    "GET users",
    "POST users",
    "GET users",
    "GET users/ada/groups",
    "GET users/ada/role-mappings/clients/ID/available",
    "POST users/ada/logout",
    "DELETE users/ada/groups/old",
    "DELETE users/ada/role-mappings/clients/ID",
    "POST users/ada/logout",
    "GET groups/trusts/children",
    "POST groups/trusts/children",
    "GET groups/trusts/children",
    "PUT users/ada/groups/new",
    "POST users/ada/role-mappings/clients/ID",
    "PUT users/ada",
];

/// Syncs one person with a Keycloak that fails the request at an index. Returns the requests, the logged
/// differences and the outcome.
async fn sync(failing: usize) -> (Vec<String>, Vec<String>, anyhow::Result<()>) {
    let group = |id: &str| json!({"id": id, "name": id, "path": format!("/trusts/{id}"), "parentId": "trusts"});
    let requests = Arc::new(Mutex::new(Vec::new()));
    let seen = requests.clone();
    let keycloak = Router::new().fallback(async move |method: Method, uri: Uri| {
        let Some(path) = uri.path().strip_prefix("/admin/realms/staff/") else {
            return Ok(Json(json!({"access_token": "token", "expires_in": 600})));
        };
        let mut seen = seen.lock().unwrap();
        seen.push(format!("{method} {}", path.replace(ID, "ID")));
        Ok(Json(match seen.len() - 1 {
            index if index == failing => return Err(StatusCode::INTERNAL_SERVER_ERROR),
            2 => json!([{"id": "ada", "username": format!("usher-{}", Uuid::nil())}]),
            3 => json!([group("old")]),
            4 => json!([{"id": "user", "name": "user"}]),
            11 => json!([group("new")]),
            _ => json!([]),
        }))
    });
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, keycloak).into_future());

    let mut raw = RawSettings::default();
    raw.set("environment", "development");
    raw.set("keycloak_url", format!("{url}/realms/staff"));
    raw.set("keycloak_group", "/trusts");
    for (names, value) in [
        (&["identity_url", "organisation_url"][..], url),
        (&["keycloak_application", "keycloak_role_client"], ID.to_owned()),
        (&["service_secret", "keycloak_client_secret", "keycloak_callback_secret"], "s".repeat(40)),
    ] {
        names.iter().for_each(|name| raw.set(name, &value));
    }
    let settings = Settings::parse(&raw, ProcessKind::Keycloak).unwrap();
    let parent = json!({"id": "trusts", "name": "trusts", "path": "/trusts"});
    let reconciler = Reconciler {
        realm: &Realm::new(Arc::new(settings), Clock::System),
        scope: Scope {
            parent: serde_json::from_value(parent).unwrap(),
            roles: ["admin", "user"].map(|it| Role { id: it.into(), name: it.into() }).into(),
        },
        prefix: "usher-".to_owned(),
        client: ID.to_owned(),
    };
    let desired = DesiredUser {
        profile: Profile { enabled: true, ..Profile::default() },
        groups: ["new".to_owned()].into(),
        roles: ["user".to_owned()].into(),
    };
    let mut changed = Vec::new();
    let outcome = reconciler.apply(Uuid::nil(), &desired, &mut changed).await;
    (requests.lock().unwrap().clone(), changed, outcome)
}

#[tokio::test]
async fn changes_are_made_in_order_and_only_at_the_role_client() {
    let (requests, changed, outcome) = sync(usize::MAX).await;
    outcome.unwrap();
    assert_eq!(requests, REQUESTS);
    assert_eq!(
        changed.join(", "),
        "created, -group /trusts/old, -role admin, +group /trusts/new, +role user, profile"
    );
}

#[tokio::test]
async fn the_first_failure_stops_the_rest_and_only_finished_changes_are_logged() {
    for failing in 0..REQUESTS.len() {
        let (requests, changed, outcome) = sync(failing).await;
        assert!(outcome.is_err());
        assert_eq!(requests, REQUESTS[..=failing]);
        // The requests that complete a change.
        assert_eq!(changed.len(), [2, 6, 7, 12, 13].iter().filter(|it| **it < failing).count());
    }
}
