//! Runs the manual's onboarding command and its client of the change feed as they stand, against `usher up`.

use std::{fs, path::Path};

use serde_json::{Value, json};
use stories::{Client, PASSWORD, Platform};
use tokio::process::Command;

fn first_block(page: &str) -> String {
    super::code_blocks(&super::read(page)).swap_remove(0).1
}

/// Runs the client once. Returns its copy: the members by organisation and user.
pub async fn follow(folder: &Path, reader: &Client, top: &str, succeeds: bool) -> Value {
    let mut python = Command::new("python3");
    python.arg(super::root().join("deploy/examples/change-feed/follow.py")).current_dir(folder);
    python.env("USHER_API", reader.url("/api")).env("USHER_TOKEN", reader.token());
    let ran = python.env("ORGANISATION", top).env("no_proxy", "*").output().await.unwrap();
    assert_eq!(ran.status.success(), succeeds, "{ran:?}");
    let copy: Value = serde_json::from_slice(&fs::read(folder.join("copy.json")).unwrap()).unwrap();
    copy[1].clone()
}

/// Runs the client until its copy has exactly these addresses and states.
async fn catch_up(folder: &Path, reader: &Client, top: &str, expected: &[&str]) {
    testkit::eventually(&format!("the copy is {expected:?}"), async || {
        let copy = follow(folder, reader, top, !expected.is_empty()).await;
        let organisations = copy.as_object().unwrap().values();
        let members = organisations.flat_map(|it| it.as_object().unwrap().values());
        let show = |it: &Value| {
            format!("{} {}", it["email"].as_str().unwrap(), it["status"].as_str().unwrap())
        };
        let mut members: Vec<_> = members.map(show).collect();
        members.sort();
        (members == expected).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs curl, Python: cargo xtask test"]
async fn a_service_onboards_a_customer_and_keeps_a_copy_of_its_members() {
    let platform = Platform::up(&[]).await;
    let staff = platform.owner().await;
    let token = platform.service_token("billing", &["organisations.onboard"]).await;
    let mut bash = Command::new("bash");
    bash.args(["-euc", &first_block("docs/integrate/onboarding.md")]);
    let answer =
        bash.env("api", staff.url("/api")).env("token", &token).output().await.unwrap().stdout;
    let answer: Value = serde_json::from_slice(&answer).unwrap();
    let root = answer["organisation"]["id"].as_str().expect("a root");
    platform.link_mailed_to("ada@acme.example").await;
    let billing = staff.with_token(&token);
    let invitation = answer["invitation"]["id"].as_str().unwrap();
    let reissue = format!("/api/organisation-invitations/{invitation}/reissue");
    billing.post(&reissue, &json!({})).await.expect(200);
    let other = json!({ "owner": { "email": "ada@example.com" } });
    billing.post(&format!("/api/organisations/{root}/first-owner"), &other).await.expect(201);
    let link = platform.link_mailed_to("ada@example.com").await;
    assert_eq!(platform.anonymous().enrol(&link, "Ada", PASSWORD).await.0, 200);
    let ada = platform.anonymous().sign_in("ada@example.com", PASSWORD).await;
    let found = ada.get("/api/organisations?external_id=C-1042").await.expect(200);
    assert_eq!(found["organisations"][0]["id"], root);

    let folder = tempfile::tempdir().unwrap();
    let reader = platform.program_admin().await;
    let catch_up = async |expected: &[&str]| catch_up(folder.path(), &reader, root, expected).await;
    catch_up(&["ada@example.com active"]).await;

    let shop = ada.create_organisation("Shop", Some(root)).await;
    let bob = platform.member(&ada, &shop, "bob@example.com", "user").await;
    let bob = bob.get("/api/me").await.expect(200)["id"].as_str().unwrap().to_owned();
    catch_up(&["ada@example.com active", "bob@example.com active"]).await;
    staff.patch(&format!("/api/users/{bob}"), &json!({ "status": "suspended" })).await.expect(200);
    catch_up(&["ada@example.com active", "bob@example.com suspended"]).await;
    ada.delete(&format!("/api/organisations/{shop}/members/{bob}")).await.expect(204);
    catch_up(&["ada@example.com active"]).await;

    let expired = json!([format!("0{}", "f".repeat(25)), {}]);
    fs::write(folder.path().join("copy.json"), expired.to_string()).unwrap();
    catch_up(&["ada@example.com active"]).await;

    // The whole platform has its staff too.
    let whole = tempfile::tempdir().unwrap();
    let everybody = [" active", "ada@example.com active", "owner@example.com active"];
    self::catch_up(whole.path(), &reader, &kernel::Uuid::nil().to_string(), &everybody).await;
    // A reader without rights keeps nothing, and fails.
    self::catch_up(folder.path(), &billing, root, &[]).await;
}
