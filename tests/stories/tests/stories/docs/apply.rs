//! Applies the manual's file for `usher apply` as it stands.

use std::fs;

use serde_json::json;
use stories::{Client, OWNER, PASSWORD};
use testkit::eventually;

use super::{code_blocks, read, up};

const SECRET: &str = "a-secret-of-the-manual-0123456789abcdef";

/// An invitation that names only the application must end at its sign-in, with access.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_file_that_introduces_usher_apply_admits_invitees() {
    let blocks = code_blocks(&read("docs/setup/apply.md"));
    let (_, file) = blocks.iter().find(|(language, _)| language == "toml").expect("a TOML block");
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("file.toml"), file).unwrap();
    let variables = [
        ("SHOP_SECRET", SECRET),
        ("BILLING_SECRET", SECRET),
        ("USHER_OWNER_EMAIL", OWNER),
        ("USHER_OWNER_PASSWORD", PASSWORD),
    ];
    let (_usher, ready) = up(folder.path(), &["--apply", "file.toml"], &variables).await;
    assert!(ready["ids"]["invitations.first-owner"].is_string(), "{ready}");

    let visitor = Client::anonymous(ready["url"].as_str().unwrap());
    let shop = ready["ids"]["applications.shop"].as_str().unwrap();
    invite_and_enrol(&visitor, shop, "ada@example.com").await;
}

async fn invite_and_enrol(visitor: &Client, application_id: &str, email: &str) {
    let owner = visitor.sign_in(OWNER, PASSWORD).await;
    let path = format!("/api/applications/{application_id}");
    let application = owner.get(&path).await.expect(200);
    assert_eq!(application["id_token_claims"], true, "{application}");
    let invitation = json!({
        "organisation_id": application["organisation_id"],
        "email": email,
        "application_id": application_id,
    });
    owner.post("/api/organisation-invitations", &invitation).await.expect(201);
    let link = eventually("the email arrives", async || {
        let emails = visitor.get(&format!("/api/mailbox?to={email}")).await.expect(200);
        emails[0]["text"]
            .as_str()?
            .split_whitespace()
            .find(|it| it.starts_with("http"))
            .map(str::to_owned)
    })
    .await;

    let location = visitor.submit_form(&link, "Ada Lovelace").await.location.expect("a redirect");

    assert!(location.contains("/sign-in"), "{location}");
    let invitee = visitor.sign_in(email, PASSWORD).await.get("/api/me").await.expect(200);
    let access = owner.get(&format!("{path}/access/{}", invitee["id"].as_str().unwrap())).await;
    assert_eq!(access.expect(200)["roles"], json!(["user"]), "{email}");
}
