//! Platform applications, workloads, reviews, conflicts, held emails and deletions still work after an upgrade.

use releases::data::{
    Customer, Notes,
    customer::{
        CLIENT_ID, PLATFORM_APPLICATIONS, WIM, WORKLOAD, close_review, decide, post_successor,
        until_status,
    },
    run_command,
};
use serde_json::{Value, json};
use stories::{Client, Platform, ScimClient, binary};
use testkit::Kubernetes;

pub async fn the_text_client_id_authenticates(platform: &Platform, customer: &Customer) {
    let visitor = platform.anonymous();
    let form = [
        ("token", "unknown"),
        ("client_id", CLIENT_ID),
        ("client_secret", &customer.client_secret),
    ];
    let (status, body) = visitor.submit(&visitor.url("/oauth2/introspect"), &form).await;
    assert_eq!(status, 200, "{body}");
}

pub async fn the_workload_signs_in(platform: &Platform, cluster: &Kubernetes) {
    let assertion = cluster.token(&platform.http, &Value::Null);
    let request = json!({ "name": WORKLOAD, "assertion": assertion });
    platform.anonymous().post("/api/service-accounts/token", &request).await.expect(200);
}

pub async fn a_client_id_from_pruned_records_stays_taken(owner: &Client, customer: &Customer) {
    let application = json!({ "display_name": "Fax", "client_id": customer.removed_application });
    let refusal = owner.post(PLATFORM_APPLICATIONS, &application).await.expect(400);
    assert!(refusal.to_string().contains("client_id"), "{refusal}");
}

pub async fn an_expired_link_does_not_undo_the_withdrawal(
    platform: &Platform,
    customer: &Customer,
) {
    let visitor = platform.anonymous();
    let renewal = visitor.url(&format!("{}/renew", customer.expired_link));
    let (status, page) = visitor.submit(&renewal, &[]).await;
    assert_eq!(status, 410, "{page}");
}

pub async fn the_open_review_removes_a_member_and_closes(owner: &Client, customer: &Customer) {
    let Customer { id, open_review, uma, .. } = customer;
    decide(owner, open_review, uma, "remove").await;
    owner.get(&format!("/api/organisations/{id}/members/{uma}")).await.expect(404);
    close_review(owner, open_review).await;
}

pub async fn the_conflict_is_resolved(owner: &Client, notes: &Notes) {
    let directory = &notes.school.as_ref().expect("a school").directory;
    let listed = &notes.responses[&format!("/api/directories/{directory}/conflicts")];
    let id = listed["conflicts"][0]["id"].as_str().expect("a conflict");
    let decision = json!({ "decision": "different_person" });
    owner.post(&format!("/api/directory-conflicts/{id}/resolve"), &decision).await.expect(204);
    let token = &notes.company.as_ref().expect("a company").scim_token;
    post_successor(&ScimClient::new(&owner.url("/scim/v2"), token)).await.expect(201);
}

pub async fn the_held_email_waits_for_the_operator(platform: &Platform, owner: &Client) {
    let run = async |command: &str| {
        let credentials = ("USHER_TOKEN", owner.token());
        run_command(&binary(), platform, credentials, command).await.expect("an output")
    };
    assert_eq!(platform.texts_mailed_to(WIM).await.len(), 0);
    let held = run("deliveries list --state suppressed").await[0].take();
    assert_eq!(held["reason"], "restore_held");
    run(&format!("deliveries resend {}", held["id"].as_str().expect("an id"))).await;
    platform.link_mailed_to(WIM).await;
}

pub async fn the_scheduled_deletion_runs(platform: &Platform, customer: &Customer) {
    platform.clock.as_ref().expect("a clock").advance(kernel::Duration::days(7));
    until_status(&platform.owner().await, &customer.deletion, "done").await;
}
