//! A directory sends people whose accounts are in doubt, until it has an open conflict of each kind.

use std::{collections::BTreeSet, fs, path::Path};

use anyhow::{Context as _, ensure};
use kernel::Clock;
use serde_json::{Value, json};
use stories::{Client, PASSWORD, Platform, ScimClient};
use testkit::{Issuer, Signature, eventually};

use super::{import, sign_in_at_directory, text};

/// Creates the directory for `campus.example`, and returns its identifier. Its people are members of the organisation.
pub(super) async fn create(
    program: &Path,
    platform: &Platform,
    owner: &Client,
    organisation: &str,
    settings: &[(&str, &str)],
) -> anyhow::Result<String> {
    // These accounts are older than the directory.
    for name in ["ann", "bea", "cat", "dot"] {
        platform.member(owner, organisation, &address(name), "user").await;
    }
    dispute_address(platform, owner, organisation).await?;
    let unverified = json!({ "type": "person", "subject": "ida", "email": address("ida"), "email_verified": false });
    fs::write(platform.folder().join("people.jsonl"), format!("{unverified}\n"))?;
    import(program, platform, "data", settings).await?;

    let issuer = Issuer::start("", Clock::System).await;
    let directory = json!({
        "display_name": "Campus",
        "issuer": issuer.url,
        "client_id": Issuer::CLIENT_ID,
        "client_secret": Issuer::CLIENT_SECRET,
        "domains": ["campus.example"],
    });
    let directory = text(&owner.post("/api/directories", &directory).await.expect(201)["id"]);
    let token = owner.post(&format!("/api/directories/{directory}/scim/tokens"), &json!({})).await;
    let scim = ScimClient::new(&owner.url("/scim/v2"), &text(&token.expect(200)["secret"]));
    let refuse = async |user: Value| scim.post("/Users", &user).await.expect(409);

    // Ann is renamed. Somebody signs in with her new address, and somebody else gets her old one.
    let ann = scim.create("/Users", &user("ann", "ann")).await;
    change(&scim, &ann, json!({ "userName": address("anna") })).await;
    let claims = json!({ "sub": "a", "email": address("anna"), "email_verified": true });
    issuer.answer_with(claims, Signature::Genuine);
    let answer = sign_in_at_directory(platform, &issuer, &directory, &address("anna")).await?;
    ensure!(answer.user.is_none(), "the sign-in got Ann's account");
    refuse(user("ann", "alan")).await;

    // Bea's address is a further one of Bob, and Cat's becomes the user name of another user.
    let mut bob = user("bob", "bob");
    bob["emails"] =
        json!([{ "value": address("bob"), "primary": true }, { "value": address("bea") }]);
    refuse(bob).await;
    let twin = json!({ "userName": "kit", "emails": [{ "value": address("kit") }] });
    let twin = scim.create("/Users", &twin).await;
    change(&scim, &twin, json!({ "userName": address("cat") })).await;

    // Another user has Dot's address, and a new hire has a leaver's.
    scim.create("/Users", &user("dot", "dot")).await;
    refuse(json!({ "userName": "dorothy", "emails": [{ "value": address("dot") }] })).await;
    let leaver = scim.create("/Users", &user("lee", "0a21f0f2-8d2a-4f8e-bf98-7363c4aed401")).await;
    scim.delete(&format!("/Users/{leaver}")).await.expect(204);
    refuse(user("lee", "0a21f0f2-8d2a-4f8e-bf98-7363c4aed402")).await;

    // Entra ID renames a deleted user, and sends the `DELETE` after the person was hired again.
    let rehired = user("ray", "0a21f0f2-8d2a-4f8e-bf98-7363c4aed403");
    let ray = scim.create("/Users", &rehired).await;
    let soft_deleted = format!("{}{}", "0f".repeat(16), address("ray"));
    change(&scim, &ray, json!({ "userName": soft_deleted, "active": false })).await;
    scim.create("/Users", &rehired).await;
    scim.delete(&format!("/Users/{ray}")).await.expect(204);

    refuse(user("ida", "ida")).await;
    refuse(user("eli", "eli")).await;

    let listed = owner.get(&format!("/api/directories/{directory}/conflicts")).await.expect(200);
    let conflicts = listed["conflicts"].as_array().context("conflicts")?;
    let kinds = BTreeSet::from_iter(conflicts.iter().map(|conflict| text(&conflict["kind"])));
    ensure!(kinds.len() == 9, "some kinds of conflicts are missing: {kinds:?}");
    Ok(directory)
}

/// Moves an account to Eli's address, and lets the earlier mailbox object.
async fn dispute_address(
    platform: &Platform,
    owner: &Client,
    organisation: &str,
) -> anyhow::Result<()> {
    const EARLIER: &str = "eli@example.com";
    let eli = platform.member(owner, organisation, EARLIER, "user").await;
    let cookie = eli.sign_in_at_the_page(EARLIER, PASSWORD).await;
    let change = json!({ "email": address("eli"), "password": PASSWORD });
    eli.post("/api/me/email", &change).await.expect(204);
    eli.submit_with_cookie(&platform.link_mailed_to(&address("eli")).await, &[], &cookie).await;
    let undo = eventually("the earlier address is told", async || {
        let texts = platform.texts_mailed_to(EARLIER).await.join(" ");
        texts.split_whitespace().find(|word| word.contains("/undo-address/")).map(str::to_owned)
    })
    .await;
    let objected = eli.submit_with_cookie(&undo, &[], "").await;
    ensure!(objected.status < 400, "{}", objected.page);
    Ok(())
}

async fn change(scim: &ScimClient, id: &str, attributes: Value) {
    let operations = json!([{ "op": "replace", "value": attributes }]);
    scim.patch(&format!("/Users/{id}"), operations).await.expect(200);
}

fn user(name: &str, external_id: &str) -> Value {
    json!({ "schemas": [ScimClient::USER], "userName": address(name), "externalId": external_id })
}

fn address(name: &str) -> String {
    format!("{name}@campus.example")
}
