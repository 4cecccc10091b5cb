//! The administrators of hospital trusts reach an application with exactly their trusts.
//!
//! The browser tests `trusts` and `keycloak::sync` filter records and fill a realm, which needs servers.

use serde_json::json;

use super::example::{Example, SOPHIE, column};

const FLORENCE: &str = "florence@health.example";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn administrators_get_only_their_trusts() {
    let example = Example::start("hospitals", &[]).await;

    // "Only to the data relating to their Trust", "only People and Posts", and not the sensitive data.
    let edith = example.open_as("edith@health.example", "/example").await;
    edith.sees("Trust-admin at North Trust");
    let trusts = edith.claims()["organisations"].take();
    assert_eq!(column(&trusts, "external_id"), ["T1"]);
    let permissions = json!(["people.read", "people.write", "posts.read", "posts.write"]);
    assert_eq!(trusts[0]["permissions"], permissions);

    // The sensitive fields are hidden from national administrators too.
    let mut florence = example.open_as(FLORENCE, "/example").await;
    for trust in ["North", "South", "West"] {
        florence.sees(&format!("National-admin at {trust} Trust"));
    }
    florence.does_not_see("people.sensitive");

    // "A User creation page within" the application, so that the first sign-in is no "awkward 2 step process".
    florence.open_team(Some("Health Service")).await;
    florence.follow("South Trust").await;
    florence.submit("Invite", &[("email", SOPHIE), ("role", "trust-admin")]).await;
    let claims = example.join(SOPHIE).await.claims();
    assert_eq!(column(&claims["organisations"], "external_id"), ["T2"]);
    assert_eq!(claims["roles"], json!(["trust-admin"]));

    // "Initially we will … populate manually using scripts": the file invites Mary to three trusts.
    let mut mary = example.join("mary@health.example").await;
    mary.sees("You have more invitations");
    mary.submit("Accept and continue", &[]).await;
    assert_eq!(column(&mary.claims()["organisations"], "external_id"), ["T1", "T2", "T3"]);

    let access = format!(
        "/api/organisations/{}/applications/{}/access/{}",
        example.id("organisations.north"),
        example.id("applications.staffbook"),
        mary.user_id()
    );
    example.client(FLORENCE).await.delete(&access).await.expect(204);
    mary.open("/example").await;
    assert_eq!(column(&mary.claims()["organisations"], "external_id"), ["T2", "T3"]);
}
