//! What a person with the role `helpdesk` can do, and what they cannot.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use stories::{PASSWORD, Platform};
use testkit::eventually;
use tonic::{Code, Status};
use tonic_types::StatusExt as _;

use super::{ANY_TOKEN, PUBLIC, call, methods, name, plausible_request};

const PLATFORM: &str = "00000000-0000-0000-0000-000000000000";

/// The only changes that the help desk can make.
const HELPS: [&str; 3] = ["ResendInvitation", "SendPasswordReset", "UnlockUser"];

/// The beginnings of the names of RPCs that change nothing.
const READS: &[&str] = &[
    "BatchCheck",
    "BatchGet",
    "Check",
    "Count",
    "Explain",
    "Export",
    "Find",
    "Get",
    "List",
    "Preview",
    "Watch",
];

fn id_of(value: &Value) -> String {
    value["id"].as_str().expect("an id").to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t06_the_help_desk_sees_no_link_changes_nothing_and_grants_nothing() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let ada = platform.member(&owner, &root, "ada@example.com", "user").await;
    let hal = platform.member(&owner, PLATFORM, "hal@example.com", "helpdesk").await;
    let user = id_of(&ada.get("/api/me").await.expect(200));
    let invitation = owner.invite(&root, "eve@example.com", "user").await;
    platform.link_mailed_to("eve@example.com").await;
    let path = format!("/api/organisations/{root}");
    let portal = json!({ "display_name": "Portal", "redirect_urls": ["https://portal.example/"] });
    let portal = owner.post(&format!("{path}/applications"), &portal).await.expect(201);
    let clerk = json!({ "key": "clerk", "permissions": ["organisations.read"] });
    let clerk = owner.post(&format!("{path}/roles"), &clerk).await.expect(201);
    let wish = json!({ "organisation_id": root, "role": "approver" });
    let wish = ada.post("/api/access-requests", &wish).await.expect(201);
    let application = id_of(&portal["application"]);
    let role = id_of(&clerk);
    let request = id_of(&wish);
    let delivery = delivery_to(&platform, hal.token(), "eve@example.com").await;
    // Each RPC is tried with every kind of thing as its target.
    let targets: [(&str, &str); 9] = [
        (&root, &invitation),
        (&root, &user),
        (&root, &application),
        (PLATFORM, &user),
        (&user, &user),
        (&application, &user),
        (&role, &role),
        (&request, &request),
        (&delivery, &delivery),
    ];

    let (reads, changes): (Vec<_>, Vec<_>) = methods()
        .into_iter()
        .filter(|it| !PUBLIC.contains(&name(it).as_str()))
        .partition(|it| READS.iter().any(|verb| it.name().starts_with(verb)));
    let mut answers = Vec::new();
    let mut done = BTreeSet::new();
    let mut odd = BTreeSet::new();
    // The others change only the caller's own account.
    for method in changes.iter().filter(|it| !ANY_TOKEN.contains(&name(it).as_str())) {
        for (place, thing) in targets {
            let body = plausible_request(method, place, thing);
            match call(&platform, method, body, Some(hal.token())).await {
                Ok(answer) => {
                    done.insert(method.name());
                    answers.push(answer);
                }
                Err(_) if HELPS.contains(&method.name()) => {}
                Err(refusal) if is_for_lack_of_rights(&refusal) => {}
                Err(other) => drop(odd.insert(format!("{}: {}", method.name(), other.message()))),
            }
        }
    }
    assert_eq!(Vec::from_iter(done), HELPS);
    assert!(odd.is_empty(), "not refused for lack of rights: {odd:?}");
    platform.anonymous().sign_in("ada@example.com", PASSWORD).await;

    // The tokens of both links to Eve, and of Ada's invitation and password reset.
    let secrets = eventually("the emails arrive", async || {
        let mut texts = platform.texts_mailed_to("eve@example.com").await;
        texts.extend(platform.texts_mailed_to("ada@example.com").await);
        let links = texts.iter().flat_map(|text| text.split_whitespace());
        let ends = links.filter(|it| it.starts_with("http")).filter_map(|it| it.rsplit('/').next());
        let tokens: BTreeSet<_> = ends.filter(|it| it.len() > 40).map(str::to_owned).collect();
        (tokens.len() >= 4).then_some(tokens)
    })
    .await;
    for method in &reads {
        for (place, thing) in targets {
            let body = plausible_request(method, place, thing);
            answers.extend(call(&platform, method, body, Some(hal.token())).await);
        }
    }
    let seen = String::from_utf8_lossy(&answers.concat()).into_owned();
    assert!(seen.contains("eve@example.com") && seen.contains("ada@example.com"));
    for secret in secrets {
        assert!(!seen.contains(&secret), "an answer has the token of a link");
    }
}

fn is_for_lack_of_rights(refusal: &Status) -> bool {
    [Code::PermissionDenied, Code::NotFound].contains(&refusal.code())
        || refusal.get_details_error_info().is_some_and(|it| it.reason == "MEMBER_REQUIRED")
}

/// Returns the identifier of the first delivery to an address.
async fn delivery_to(platform: &Platform, token: &str, recipient: &str) -> String {
    use api::notification::v1::{
        ListDeliveriesRequest, delivery_service_client::DeliveryServiceClient,
    };
    let request = ListDeliveriesRequest { recipient: recipient.to_owned(), ..Default::default() };
    let mut service = DeliveryServiceClient::new(platform.notification());
    let listed = service.list_deliveries(testkit::with_token(token, request)).await;
    listed.expect("the deliveries").into_inner().deliveries.remove(0).id
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_search_leads_the_help_desk_to_the_page_of_a_person() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let hal = platform.member(&owner, PLATFORM, "hal@example.com", "helpdesk").await;
    let invitation = json!({ "email": "eve@example.com", "display_name": "Eve Moneypenny" });
    // Eve is invited twice. Bob belongs nowhere.
    for organisation in ["ABC Holdings", "XYZ"] {
        let root = owner.create_organisation(organisation, None).await;
        let path = format!("/api/organisation-invitations?organisation_id={root}");
        owner.post(&path, &invitation).await.expect(201);
        let revoked = owner.invite(&root, "bob@example.com", "user").await;
        owner.set_state(&revoked, "revoked").await.expect(200);
    }
    let cookie = hal.sign_in_at_the_page("hal@example.com", PASSWORD).await;
    let browser = testkit::http::builder().redirect(reqwest::redirect::Policy::none());
    let browser = browser.build().expect("a browser");
    for (query, email, invitations) in [
        ("eve@example.com", "eve@example.com", "pending"),
        ("moneypenny", "eve@example.com", "pending"),
        ("bob@example.com", "bob@example.com", "revoked"),
    ] {
        let id =
            id_of(&hal.get(&format!("/api/users?query={email}")).await.expect(200)["users"][0]);
        let search = browser.get(hal.url(&format!("/search?query={query}")));
        let answer = search.header("cookie", &cookie).send().await.expect("an answer");
        assert_eq!(answer.headers()["location"], format!("/platform/users/{id}"), "{query}");
        let path = format!("/api/users/{id}/invitations?status={invitations}");
        let listed = hal.get(&path).await.expect(200);
        assert_eq!(listed["invitations"].as_array().expect("invitations").len(), 2);
    }
}
