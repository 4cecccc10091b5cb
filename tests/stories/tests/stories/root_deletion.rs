//! A customer leaves: its root is archived and deleted, and another tenant notices nothing.

use std::collections::{BTreeMap, BTreeSet};

use db::{Database, DatabaseUrl};
use kernel::Duration;
use sea_orm::{ConnectionTrait as _, Statement};
use serde_json::{Value, json};
use stories::{OWNER, PASSWORD, Platform};
use testkit::{
    columns::{Dump, SERVICES},
    eventually,
};

/// The word in every text of the tenant that leaves.
const LEAVER: &str = "quillfeather";
/// A member of that tenant, whom the other tenant invites.
const SAM: &str = "sam@example.com";
const REDIRECT_URL: &str = "https://shop.example/back";

/// The tables that keep identifiers of a deleted tree: the audit log, facts, tombstones, recent events and a cursor.
const LOGS: [&str; 9] = [
    "audit_records",
    "facts",
    "feed_entries",
    "feed_queue",
    "root_deletions",
    "outbox",
    "event_log",
    "sent_events",
    "mail_progress",
];

stories::on_both_databases!(
    #[long]
    a_deleted_root_leaves_only_its_audit_log_and_tombstones
);

async fn a_deleted_root_leaves_only_its_audit_log_and_tombstones(platform: Platform) {
    let clock = platform.clock.as_ref().expect("a clock");
    let url = platform.data_url();
    let gone = furnish(&platform, LEAVER, SAM, &format!("eve@{LEAVER}.example")).await;
    let planted = Dump::read(&url).await.find(&[LEAVER]);
    for name in ["users", "service_accounts", "client_sessions", "senders", "template_versions"] {
        assert!(planted.iter().any(|it| table(it) == name), "{name}: {planted:#?}");
    }
    schedule_on_the_pages(&platform, &gone[0]).await;

    // The other tenant comes last, so that no reminder or expiry changes its rows.
    clock.advance(Duration::days(7) - Duration::hours(1));
    let kept = furnish(&platform, "marrowgate", "kim@example.com", SAM).await;
    let before = rows_naming(&url, &kept).await;
    assert!(before.len() > 15, "{before:#?}");
    let deletion = format!("/api/organisations/{}/deletion", gone[0]);
    assert_eq!(platform.owner().await.get(&deletion).await.expect(200)["status"], "scheduled");

    clock.advance(Duration::hours(1));
    let owner = platform.owner().await;
    eventually("the deletion is done", async || {
        (owner.get(&deletion).await.expect(200)["status"] == "done").then_some(())
    })
    .await;
    assert_eq!(owner.delete(&deletion).await.reason(), "DELETION_STARTED");
    // The erasure of an account has a second pass.
    clock.advance(Duration::hours(2));
    eventually("nothing is left of the tenant", async || {
        clock.advance(Duration::minutes(1));
        let dump = Dump::read(&url).await;
        let mut left = dump.find(&Vec::from_iter(gone.iter().map(String::as_str)));
        left.retain(|it| !LOGS.contains(&table(it)));
        left.extend(dump.find(&[LEAVER]).into_iter().filter(|it| table(it) != "audit_records"));
        println!("left: {left:?}");
        left.is_empty().then_some(())
    })
    .await;
    assert_eq!(rows_naming(&url, &kept).await, before);
    platform.anonymous().sign_in(SAM, PASSWORD).await;
}

/// Archives a root and schedules its deletion, after a wrong name and a change of mind.
async fn schedule_on_the_pages(platform: &Platform, root: &str) {
    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page(OWNER, PASSWORD).await;
    let settings = format!("/organisations/{root}/settings");
    let delete = format!("{settings}/delete");
    let open = async |path: &str| browser.open_with_cookie(path, &cookie).await;
    let press = async |action: &str| {
        let form = [("action", action)];
        browser.submit_with_cookie(&browser.url(&settings), &form, &cookie).await.status
    };
    let confirm = async |name: &str| {
        let page = open(&delete).await;
        assert!(page.contains(&format!("{LEAVER}@example.com")), "{page}");
        let etag = page.split("name=\"etag\" value=\"").nth(1).and_then(|it| it.split('"').next());
        let form =
            [("etag", etag.expect("an etag")), ("display_name", name), ("erase_accounts", "true")];
        browser.submit_with_cookie(&browser.url(&delete), &form, &cookie).await
    };
    assert!(!open(&settings).await.contains(&delete));
    assert_eq!(press("archive").await, 303);
    assert!(open(&settings).await.contains(&delete));
    assert!(confirm("another").await.page.contains("Type the name exactly"));
    assert_eq!(confirm(LEAVER).await.status, 303);
    assert!(open(&settings).await.contains("Scheduled for deletion"));
    assert_eq!(press("restore").await, 422);
    assert_eq!(press("cancel-deletion").await, 303);
    assert!(open(&settings).await.contains("value=\"restore\""));
    assert_eq!(confirm(LEAVER).await.status, 303);
}

/// Creates a tenant with data in all three services. Returns the identifiers of its resources, the root first.
async fn furnish(platform: &Platform, name: &str, member: &str, invitee: &str) -> Vec<String> {
    let id_of = |value: &Value| value["id"].as_str().expect("an id").to_owned();
    let owner = platform.owner().await;
    let root = owner.create_organisation(name, None).await;
    let office = owner.create_organisation(&format!("{name} office"), Some(&root)).await;
    let path = format!("/api/organisations/{root}");
    platform.member(&owner, &office, &format!("{name}@example.com"), "user").await;
    let person = platform.member(&owner, &root, member, "user").await;
    let role = json!({ "key": name, "permissions": ["organisations.read"] });
    let role = id_of(&owner.post(&format!("{path}/roles"), &role).await.expect(201));
    let request = json!({ "organisation_id": root, "role": "approver", "reason": name });
    let request = id_of(&person.post("/api/access-requests", &request).await.expect(201));
    let account = json!({ "name": name, "organisation_id": root });
    owner.post("/api/service-accounts", &account).await.expect(201);
    owner.put(&format!("{path}/mail-sender"), &json!({ "display_name": name })).await.expect(200);
    let template = format!("{path}/mail-templates/invitation-reminder?language=en");
    let built_in = owner.get(&template).await.expect(200);
    let source = format!("{}\n{name}\n", built_in["source"].as_str().expect("a source"));
    owner.put(&template, &json!({ "source": source })).await.expect(200);

    let shop = json!({ "display_name": name, "redirect_urls": [REDIRECT_URL] });
    let shop = owner.post(&format!("{path}/applications"), &shop).await.expect(201);
    let shop = id_of(&shop["application"]);
    let user = id_of(&person.get("/api/me").await.expect(200));
    owner.put(&format!("{path}/applications/{shop}/access/{user}"), &json!({})).await.expect(200);
    let cookie = person.sign_in_at_the_page(member, PASSWORD).await;
    let form = [
        ("response_type", "code"),
        ("scope", "openid"),
        ("client_id", shop.as_str()),
        ("redirect_uri", REDIRECT_URL),
        ("confirmed", "yes"),
    ];
    person.submit_with_cookie(&person.url("/oauth2/authorize"), &form, &cookie).await;
    eventually("the sign-in is recorded", async || {
        person.get("/api/me/sign-ins").await.expect(200).to_string().contains(&shop).then_some(())
    })
    .await;

    let invitation = owner.invite(&office, invitee, "user").await;
    eventually("the invitation is sent", async || {
        let found =
            owner.get(&format!("/api/organisation-invitations/{invitation}?view=full")).await;
        (found.expect(200)["delivery_state"] == "sent").then_some(())
    })
    .await;
    platform.wait_for_deliveries().await;
    vec![root, office, role, request, shop, invitation]
}

/// Returns the table of `service.table.column`.
fn table(column: &str) -> &str {
    column.split('.').nth(1).expect("a table")
}

/// Returns the whole rows that have one of the identifiers, except those of [`LOGS`].
async fn rows_naming(url: &str, ids: &[String]) -> BTreeSet<String> {
    let dump = Dump::read(url).await;
    let url = DatabaseUrl::parse(url).expect("a URL");
    let digits = |text: &str| text.to_lowercase().replace('-', "");
    let mut found = BTreeSet::new();
    for service in SERVICES {
        let mut tables = BTreeMap::<_, Vec<_>>::new();
        for name in dump.columns.keys().filter(|it| it.starts_with(service)) {
            let column = name.rsplit('.').next().expect("a column");
            tables.entry(table(name)).or_default().push(format!("quote(\"{column}\")"));
        }
        let database = Database::connect(&url, service, 1).await.expect("a connection");
        for (name, columns) in tables.iter().filter(|(name, _)| !LOGS.contains(name)) {
            let row = match url {
                DatabaseUrl::Postgres(_) => "whole::text".to_owned(),
                DatabaseUrl::Sqlite(_) => columns.join(" || ',' || "),
            };
            let select = format!("SELECT {row} FROM \"{name}\" whole");
            let select = Statement::from_string(database.read().get_database_backend(), select);
            for row in database.read().query_all_raw(select).await.expect("the rows") {
                let row: String = row.try_get_by_index(0).expect("a text");
                if ids.iter().any(|id| digits(&row).contains(&digits(id))) {
                    found.insert(format!("{service}.{name}: {row}"));
                }
            }
        }
        database.close().await;
    }
    found
}
