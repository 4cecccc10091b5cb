//! An operator applies a file and imports people, a directory provisions more, and a webhook fails.

use std::{collections::BTreeMap, fs, path::Path};

use anyhow::ensure;
use serde_json::{Value, json};
use stories::{Client, Platform, Process, ScimClient};
use testkit::{HttpSink, eventually};

use super::{Company, run_command, text};

/// The imported person who has a former subject.
pub const MIA: &str = "mia@example.com";
/// Mia's `sub` in the system that she comes from.
pub const MIA_SUBJECT: &str = "auth0|17";
/// The imported person whose address is unverified.
pub const NOAH: &str = "noah@example.com";
/// The password of Mia and Noah. Neither has signed in, so it still has Django's hash.
pub const IMPORTED_PASSWORD: &str = "Grüße 1";
const HASH: &str =
    "pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=";

/// Creates the root Acme with its people. `settings` name the database, unless it is in the data folder.
pub(super) async fn create(
    program: &Path,
    platform: &Platform,
    owner: &Client,
    directory: &str,
    settings: &[(&str, &str)],
) -> anyhow::Result<Company> {
    let files = files(directory);
    for (name, text) in &files {
        fs::write(platform.folder().join(name), text)?;
    }
    let credentials = ("USHER_TOKEN", owner.token());
    let applied = run_command(program, platform, credentials, "apply company.toml").await?;
    let [id, wiki] = ["organisations.acme", "applications.wiki"].map(|name| {
        let mut resources = applied["resources"].as_array().into_iter().flatten();
        text(&resources.find(|it| it["name"] == name).expect(name)["id"])
    });

    let feed = owner.get(&format!("/api/changes?organisation_id={id}")).await.expect(200);
    import(program, platform, "data", settings).await?;
    let user_id = async |email: &str| {
        text(&owner.get(&format!("/api/users?query={email}")).await.expect(200)["users"][0]["id"])
    };
    let mia = user_id(MIA).await;
    let noah = user_id(NOAH).await;
    let feed = follow_feed(owner, &id, &text(&feed["cursor"]), |it| it["user_id"] == noah).await;
    let cursor = text(&feed["cursor"]);

    let token = owner.post(&format!("/api/directories/{directory}/scim/tokens"), &json!({})).await;
    let scim = ScimClient::new(&owner.url("/scim/v2"), &text(&token.expect(200)["secret"]));
    let olga = scim.create_user("olga@staff.example", "Olga Taussky").await;
    let paul = scim.create_user("paul@staff.example", "Paul Baran").await;
    scim.set_active(&paul, false).await;
    let group = scim.create_group("Clerks", &[&olga, &paul]).await;
    follow_feed(owner, &id, &cursor, |it| it["user_id"] == olga).await;

    // The first webhook is about the new URL, and the second about Mia.
    let (webhooks, url) = HttpSink::start(&["200 OK\r\nconnection: close", "410 Gone"]).await;
    send_webhooks_to(owner, &wiki, &url).await;
    webhooks.first().await;
    let access = format!("/api/organisations/{id}/applications/{wiki}/access/{mia}");
    owner.put(&access, &json!({ "roles": ["editor"] })).await.expect(200);
    eventually("the webhook about Mia has failed", async || {
        let listed = owner.get(&format!("/api/applications/{wiki}/failed-callbacks")).await;
        (listed.expect(200)["failed_callbacks"][0]["user_id"] == mia).then_some(())
    })
    .await;
    Ok(Company { id, files, wiki, mia, noah, cursor, scim_token: scim.token, group, olga, paul })
}

/// Imports `people.jsonl` from the platform's folder, and returns the report.
pub async fn import(
    program: &Path,
    platform: &Platform,
    data_dir: &str,
    settings: &[(&str, &str)],
) -> anyhow::Result<String> {
    let arguments = ["users", "import", "people.jsonl", "--source", "old", "--data-dir", data_dir];
    let folder = platform.folder();
    let mut process = Process::start_program(program, &folder, "import", &arguments, settings);
    ensure!(process.exit().await.success(), "{}{}", process.stdout(), process.stderr());
    Ok(process.stdout())
}

/// Returns the page of an organisation's changes after a cursor, as soon as it has the awaited change.
pub async fn follow_feed(
    owner: &Client,
    organisation: &str,
    cursor: &str,
    is_awaited: impl Fn(&Value) -> bool,
) -> Value {
    let path = format!("/api/changes?organisation_id={organisation}&after={cursor}");
    eventually("the feed has the change", async || {
        let page = owner.get(&path).await.expect(200);
        page["changes"].as_array()?.iter().any(&is_awaited).then_some(page)
    })
    .await
}

/// Sets the URL of an application's access webhook.
pub async fn send_webhooks_to(owner: &Client, application: &str, url: &str) {
    let settings = json!({ "callback_hosts": [url.split('/').nth(2)], "access_url": url });
    owner.patch(&format!("/api/applications/{application}"), &settings).await.expect(200);
}

/// Returns the operator's files, by name.
fn files(directory: &str) -> BTreeMap<String, String> {
    let person = |subject: &str, email: &str| {
        json!({
            "type": "person",
            "subject": subject,
            "email": email,
            "email_verified": email != NOAH,
            "password_hash": HASH,
            "memberships": [{ "organisation": "acme", "roles": ["clerk"] }],
        })
    };
    let people = format!("{}\n{}\n", person(MIA_SUBJECT, MIA), person("auth0|18", NOAH));
    let resources =
        include_str!("company.toml").replace("\"DIRECTORY\"", &format!("{directory:?}"));
    let files = [
        ("company.toml", resources.as_str()),
        ("people.jsonl", &people),
        ("client.secret", "the-client-secret-that-the-operator-chose"),
        ("billing.secret", "the-account-secret-that-the-operator-chose"),
        ("callback.secret", "whsec_MDEyMzQ1Njc4OWFiY2RlZmdoaWprbG1ub3BxcnN0dXY="),
    ];
    files.map(|(name, text)| (name.to_owned(), text.to_owned())).into()
}
