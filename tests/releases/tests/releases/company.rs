//! Applied files, imported people, SCIM, the change feed and failed webhooks still work after an upgrade.

use std::fs;

use releases::data::{
    Company, IMPORTED_PASSWORD, MIA, MIA_SUBJECT, NOAH, follow_feed, import, run_command,
    send_webhooks_to,
};
use serde_json::{Value, json};
use stories::{Client, Platform, ScimClient, binary, vouch_for};
use testkit::{HttpSink, eventually};

use crate::data::assert_signed;

pub async fn the_failed_webhook_is_resent(owner: &Client, company: &Company) {
    let (wiki, url) = HttpSink::start(&["200 OK\r\nconnection: close"; 2]).await;
    send_webhooks_to(owner, &company.wiki, &url).await;
    let path = format!("/api/applications/{}/failed-callbacks", company.wiki);
    let failed = async || owner.get(&path).await.expect(200)["failed_callbacks"].take();
    let id = failed().await[0]["id"].take();
    owner.post(&format!("{path}/resend"), &json!({ "ids": [id] })).await.expect(200);
    let resent = async || wiki.got().into_iter().find(|it| id == it.header("webhook-id"));
    let resent = eventually("the webhook arrives", resent).await;
    assert_signed(&resent, &company.files["callback.secret"]);
    let body: Value = serde_json::from_str(&resent.body).expect("JSON");
    assert_eq!(body["data"]["subject"], MIA_SUBJECT);
    eventually("it leaves the list", async || (failed().await == json!([])).then_some(())).await;
}

pub async fn the_same_files_change_nothing(
    platform: &Platform,
    owner: &Client,
    company: &Company,
    database_url: &str,
) {
    for (name, text) in &company.files {
        fs::write(platform.folder().join(name), text).expect(name);
    }
    let credentials = ("USHER_TOKEN", owner.token());
    let applied = run_command(&binary(), platform, credentials, "apply company.toml").await;
    let applied = applied.expect("a plan");
    let resources = applied["resources"].as_array().expect("resources");
    assert!(resources.iter().any(|it| it["id"] == company.id), "{applied:#}");
    assert!(resources.iter().all(|it| it["action"] == "unchanged"), "{applied:#}");

    let settings = [("USHER_DATABASE_URL", database_url)];
    let report = import(&binary(), platform, ".", &settings).await.expect("a report");
    assert!(report.contains(" 2 unchanged"), "{report}");
}

pub async fn the_chosen_secrets_work(platform: &Platform, company: &Company) {
    let credentials = ("USHER_ACCOUNT_SECRET", company.files["billing.secret"].as_str());
    let command = format!("applications list --organisation {} --account billing", company.id);
    let listed = run_command(&binary(), platform, credentials, &command).await.expect("a list");
    assert_eq!(listed[0]["id"], company.wiki);

    let visitor = platform.anonymous();
    let wiki = [
        ("token", "unknown"),
        ("client_id", &company.wiki),
        ("client_secret", &company.files["client.secret"]),
    ];
    let (status, body) = visitor.submit(&visitor.url("/oauth2/introspect"), &wiki).await;
    assert_eq!(status, 200, "{body}");
}

/// Paul is reactivated, Quinn joins the group, and Olga leaves it.
pub async fn the_group_still_gives_its_role(
    platform: &Platform,
    owner: &Client,
    company: &Company,
) {
    let Company { id, group, olga, paul, .. } = company;
    let member =
        async |user: &str| owner.get(&format!("/api/organisations/{id}/members/{user}")).await;
    member(paul).await.expect(404);
    let scim = ScimClient::new(&owner.url("/scim/v2"), &company.scim_token);
    scim.set_active(paul, true).await;
    // His user has no stable identifier, so it waits.
    let account = owner.get(&format!("/api/users/{paul}")).await.expect(200);
    assert_eq!(account["status"], "suspended");
    vouch_for(platform, account["provisioned_by_id"].as_str().expect("a directory"), paul).await;
    let quinn = scim.create_user("quinn@staff.example", "Quinn Norton").await;
    let operations = json!([
        { "op": "add", "path": "members", "value": [{ "value": quinn }] },
        { "op": "remove", "path": "members", "value": [{ "value": olga }] },
    ]);
    scim.patch(&format!("/Groups/{group}"), operations).await.expect(204);
    for user in [paul, &quinn] {
        let is_clerk =
            async || (member(user).await.body["roles"] == json!(["clerk"])).then_some(());
        eventually("the group gives its role", is_clerk).await;
    }
    eventually("Olga has left", async || (member(olga).await.status == 404).then_some(())).await;
}

/// Noah came before the cursor. Olga came after it, and has left since the upgrade.
pub async fn the_feed_continues(owner: &Client, company: &Company) {
    let is_olga_gone = |it: &Value| it["user_id"] == company.olga && it["is_gone"] == true;
    let page = follow_feed(owner, &company.id, &company.cursor, is_olga_gone).await;
    let changes = page["changes"].as_array().expect("changes");
    let first_about = |user: &str| changes.iter().find(|it| it["user_id"] == user);
    assert_eq!(first_about(&company.noah), None);
    assert_eq!(first_about(&company.olga).expect("a change")["is_gone"], false);
}

pub async fn mia_keeps_her_password_and_subject(
    platform: &Platform,
    owner: &Client,
    company: &Company,
) {
    platform.anonymous().try_sign_in(MIA, IMPORTED_PASSWORD).await.expect(201);
    let path = format!("/api/applications/{}/access/{}", company.wiki, company.mia);
    assert_eq!(owner.get(&path).await.expect(200)["subject"], MIA_SUBJECT);
}

pub async fn noah_must_verify_his_address(platform: &Platform, owner: &Client, company: &Company) {
    let visitor = platform.anonymous();
    let call = async |verb: &str, body: Value| {
        visitor.post(&format!("/api/factor-challenges/{verb}"), &body).await.expect(200)
    };
    let path = format!("/api/users/{}", company.noah);
    let refusal = visitor.try_sign_in(NOAH, IMPORTED_PASSWORD).await;
    assert_eq!(refusal.reason(), "SECOND_FACTOR_REQUIRED");
    assert_eq!(owner.get(&path).await.expect(200)["email_unverified"], true);

    let token = &refusal.body["metadata"]["challenge"];
    call("send-code", json!({ "challenge_token": token })).await;
    let code = platform.nth_code_to(NOAH, 1).await;
    call("answer", json!({ "challenge_token": token, "code": code })).await;
    call("complete", json!({ "challenge_token": token })).await;
    assert_eq!(owner.get(&path).await.expect(200)["email_unverified"], false);
}
