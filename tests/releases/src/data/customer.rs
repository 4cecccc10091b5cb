//! A customer uses a platform application for months. The operator prunes the audit log, and restores a backup.

use std::path::Path;

use anyhow::{Context as _, ensure};
use kernel::Clock;
use serde_json::json;
use stories::{Answer, Client, Platform, Process, ScimClient};
use testkit::{Issuer, Kubernetes, Reply, eventually};

use super::{
    Customer,
    people::{restart, stop},
    text,
};

/// The member whose invitation to the role `chief` has expired, and whose access was then withdrawn.
pub const VERA: &str = "vera@example.com";
/// The person whose invitation email is held since a restore.
pub const WIM: &str = "wim@example.com";
/// The client ID of the platform application.
pub const CLIENT_ID: &str = "invoices-web";
/// The service account that is bound to a workload.
pub const WORKLOAD: &str = "shop";
/// The path of the platform's applications.
pub const PLATFORM_APPLICATIONS: &str =
    "/api/organisations/00000000-0000-0000-0000-000000000000/applications";

/// Returns the settings with which Usher trusts the tokens of a cluster.
pub fn workload_settings(cluster: &Kubernetes) -> [(&'static str, &str); 3] {
    [
        ("USHER_WORKLOAD_ISSUERS", "kubernetes"),
        ("USHER_KUBERNETES_URL", cluster.url.as_str()),
        ("USHER_KUBERNETES_CREDENTIALS", cluster.credentials.path().to_str().expect("a path")),
    ]
}

/// Takes the root Globex from the program's start, 100 days ago, until today. The program is then stopped.
pub(super) async fn create(
    program: &Path,
    platform: &mut Platform,
    settings: &[(&str, &str)],
) -> anyhow::Result<Customer> {
    // The audit records of the first day will be pruned.
    let owner = platform.owner().await;
    let id = owner.create_organisation("Globex", None).await;
    let vera = platform.member(&owner, &id, VERA, "user").await;
    let vera = text(&vera.get("/api/me").await.expect(200)["id"]);
    let removed = owner.post(PLATFORM_APPLICATIONS, &json!({ "display_name": "Fax" })).await;
    let removed_application = text(&removed.expect(201)["application"]["id"]);
    owner.delete(&format!("/api/applications/{removed_application}")).await.expect(204);
    let invoices = json!({
        "display_name": "Invoices",
        "client_id": CLIENT_ID,
        "redirect_urls": ["https://invoices.example/signed-in"],
        "for_organisations_below": true,
        "organisations_claim": true,
    });
    let created = owner.post(PLATFORM_APPLICATIONS, &invoices).await.expect(201);
    let invoices = text(&created["application"]["id"]);
    let chief = json!({ "key": "chief", "given_below": true });
    owner.post(&format!("/api/applications/{invoices}/roles"), &chief).await.expect(201);
    let access = format!("/api/organisations/{id}/applications/{invoices}/access/{vera}");
    owner.put(&access, &json!({})).await.expect(200);

    restart(platform, ("FAKETIME", "-20d")).await?;
    let offer = json!({
        "organisation_id": id,
        "email": VERA,
        "role": "user",
        "application_id": invoices,
        "application_roles": ["chief"],
    });
    let offer = platform.owner().await.post("/api/organisation-invitations", &offer).await;
    let offer = text(&offer.expect(201)["id"]);
    let expired_link = second_invitation_link(platform).await;

    restart(platform, ("FAKETIME", "-1d")).await?;
    let owner = platform.owner().await;
    until_status(&owner, &format!("/api/organisation-invitations/{offer}"), "expired").await;
    owner.delete(&access).await.expect(204);
    hold_email(program, platform, &owner, &id, settings).await?;
    Ok(Customer {
        id,
        invoices,
        client_secret: text(&created["client_secret"]),
        removed_application,
        expired_link,
        ..Customer::default()
    })
}

/// Returns the path of Vera's second invitation link.
async fn second_invitation_link(platform: &Platform) -> String {
    eventually("Vera is invited again", async || {
        let texts = platform.texts_mailed_to(VERA).await;
        let mut links = texts.iter().filter_map(|it| {
            it[it.find("/invitations/")?..].split_whitespace().next().map(str::to_owned)
        });
        links.nth(1)
    })
    .await
}

/// Stops the program while Wim's email waits for a retry, and runs `usher after-restore`.
async fn hold_email(
    program: &Path,
    platform: &mut Platform,
    owner: &Client,
    organisation: &str,
    settings: &[(&str, &str)],
) -> anyhow::Result<()> {
    platform.sink.as_ref().context("a mail server")?.reply_to(WIM, Reply::Delay, 1);
    owner.invite(organisation, WIM, "user").await;
    eventually("the mail server has deferred Wim's email", async || {
        (platform.outbox(owner, "organisation").await.ok()?.refused == 1).then_some(())
    })
    .await;
    stop(platform).await?;
    let arguments = ["after-restore", "--data-dir", "data"];
    let folder = platform.folder();
    let mut process = Process::start_program(program, &folder, "restore", &arguments, settings);
    ensure!(process.exit().await.success(), "{}{}", process.stdout(), process.stderr());
    Ok(())
}

/// Adds what waits for a decision or a date, and the workload. Returns the paths that show the customer's data.
pub(super) async fn complete(
    customer: &mut Customer,
    platform: &Platform,
    owner: &Client,
    scim_token: &str,
) -> Vec<String> {
    let uma = platform.member(owner, &customer.id, "uma@example.com", "user").await;
    customer.uma = text(&uma.get("/api/me").await.expect(200)["id"]);
    let Customer { id, invoices, uma, .. } = &*customer;
    let access = format!("/api/organisations/{id}/applications/{invoices}/access");
    owner.put(&format!("{access}/{uma}"), &json!({ "roles": ["chief"] })).await.expect(200);

    let closed_review = start_review(owner, id).await;
    decide(owner, &closed_review, uma, "keep").await;
    close_review(owner, &closed_review).await;
    customer.open_review = start_review(owner, id).await;

    let scim = ScimClient::new(&owner.url("/scim/v2"), scim_token);
    let leaver = post_xena(&scim, "5b0e4c1a-7d52-4f0b-9a63-2c8e1f6d7a01").await.expect(201);
    scim.delete(&format!("/Users/{}", text(&leaver["id"]))).await.expect(204);
    post_successor(&scim).await.expect(409);

    let draft = json!({
        "display_name": "Globex staff",
        "issuer": Issuer::start(Issuer::ENTRA, Clock::System).await.url,
        "client_id": Issuer::CLIENT_ID,
        "client_secret": Issuer::CLIENT_SECRET,
        "domains": ["globex.example"],
    });
    let draft = text(&owner.post("/api/directory-drafts", &draft).await.expect(201)["id"]);

    let workload = json!({
        "name": WORKLOAD,
        "scopes": ["permissions.check"],
        "workload_issuer": "kubernetes",
        "workload_subject": Kubernetes::SUBJECT,
    });
    owner.post("/api/service-accounts", &workload).await.expect(201);

    customer.deletion = schedule_deletion(owner).await;
    vec![
        format!("/api/applications/{}", customer.invoices),
        access,
        format!("{closed_review}/items"),
        closed_review,
        format!("{}/items", customer.open_review),
        customer.open_review.clone(),
        format!("/api/directories/{draft}"),
        customer.deletion.clone(),
    ]
}

/// Returns the path of a new, open review.
async fn start_review(owner: &Client, organisation: &str) -> String {
    let due_at = api::stamp(&(Clock::System.now() + kernel::Duration::days(14)));
    let path = format!("/api/organisations/{organisation}/access-reviews");
    let started = owner.post(&path, &json!({ "due_at": due_at })).await.expect(201);
    let review = format!("/api/access-reviews/{}", text(&started["id"]));
    until_status(owner, &review, "open").await;
    review
}

/// Decides about a member in the review with this path.
pub async fn decide(owner: &Client, review: &str, user: &str, decision: &str) {
    let listed = owner.get(&format!("{review}/items")).await.expect(200);
    let mut items = listed["items"].as_array().expect("items").iter();
    let item = items.find(|it| it["membership"]["user_id"] == user).expect("an item");
    let choice = json!({ "item_id": item["id"], "etag": item["etag"], "decision": decision });
    let decided = owner.post(&format!("{review}/decisions"), &json!({ "choices": [choice] })).await;
    assert_eq!(decided.expect(200)["refusals"], json!([]));
}

/// Closes the review with this path.
pub async fn close_review(owner: &Client, review: &str) {
    owner.post(&format!("{review}/close"), &json!({})).await.expect(200);
    until_status(owner, review, "closed").await;
}

/// Provisions the new hire who has a leaver's address.
pub async fn post_successor(scim: &ScimClient) -> Answer {
    post_xena(scim, "5b0e4c1a-7d52-4f0b-9a63-2c8e1f6d7a02").await
}

async fn post_xena(scim: &ScimClient, external_id: &str) -> Answer {
    let user = json!({
        "schemas": [ScimClient::USER],
        "userName": "xena@staff.example",
        "externalId": external_id,
    });
    scim.post("/Users", &user).await
}

/// Schedules the deletion of another root, and returns its path.
async fn schedule_deletion(owner: &Client) -> String {
    let root = format!("/api/organisations/{}", owner.create_organisation("Initech", None).await);
    owner.patch(&root, &json!({ "archived": true })).await.expect(200);
    let preview = owner.get(&format!("{root}/deletion-preview")).await.expect(200);
    let order =
        json!({ "display_name": "Initech", "etag": preview["etag"], "erase_accounts": true });
    let deletion = format!("{root}/deletion");
    owner.post(&deletion, &order).await.expect(201);
    deletion
}

/// Waits until the resource with this path has a status.
pub async fn until_status(owner: &Client, path: &str, status: &str) {
    eventually(&format!("{path} is {status}"), async || {
        (owner.get(path).await.expect(200)["status"] == status).then_some(())
    })
    .await;
}
