//! The disposal of unused accounts in the example `portals`. It moves the clock, so it cannot run on `usher up`.

use kernel::Duration;
use serde_json::json;
use stories::{Client, PASSWORD, Platform, running_clock};
use testkit::{SmtpSink, eventually, servers};

/// "An email will be sent to the user to tell them that their registration has expired as it has not been
/// activated." "Taking them out of the users table so they can't be matched again."
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn disposal_of_accounts_that_were_never_activated() {
    let sink = SmtpSink::start().await;
    let mut raw = service::RawSettings::default();
    raw.set("organisation_depth", "4");
    raw.set("smtp_url", format!("smtp://{}", sink.address()));
    let broker = servers::rabbitmq().await;
    raw.set("bus_url", &broker.url);
    raw.set("cache_url", servers::redis());
    let mut platform = Platform::embedded_on_postgres(raw, Some(running_clock())).await;
    platform.sink = Some(sink);
    let ids = platform.apply_example("portals").await;
    let school = &ids["organisations.hillside"];
    let owner = platform.owner().await;
    let revoked = owner.invite(school, "eve@example.com", "user").await;
    let expiring = owner.invite(school, "joe@example.com", "user").await;
    platform.link_mailed_to("joe@example.com").await;
    platform.link_mailed_to("eve@example.com").await;
    owner.set_state(&revoked, "revoked").await.expect(200);

    let clock = platform.clock.as_ref().expect("a clock");
    platform.wait_for_deliveries().await;
    clock.advance(Duration::hours(2));
    let owner = platform.owner().await;
    let dispose = async |owner: &Client, dry_run: bool| {
        let body = json!({ "dry_run": dry_run });
        owner.post("/api/users/dispose-unused", &body).await.expect(200)
    };
    let plan = dispose(&owner, true).await;
    assert_eq!(plan["mailed"][0]["email"], "eve@example.com", "{plan}");
    assert_eq!(plan["mailed"].as_array().expect("a list").len(), 1, "Joe has a pending invitation");
    dispose(&owner, false).await;
    let mail = platform.nth_mail_to("eve@example.com", 2).await;
    assert!(
        mail.contains("registration with Hillside School") && mail.contains("expired"),
        "{mail}"
    );
    let accounts = async |owner: &Client, email: &str| {
        let found = owner.get(&format!("/api/users?query={email}")).await.expect(200);
        found["users"].as_array().expect("a list").len()
    };
    eventually("the account is gone", async || {
        (accounts(&owner, "eve@example.com").await == 0).then_some(())
    })
    .await;

    // Joe's link expires. He is told that, and gets no second mail. The account goes a day later.
    clock.advance(Duration::hours(49));
    let expired = platform.nth_mail_to("joe@example.com", 2).await;
    assert!(expired.contains("expired"), "{expired}");
    let owner = platform.owner().await;
    assert_eq!(dispose(&owner, true).await["disposed"], json!([]));
    platform.wait_for_deliveries().await;
    clock.advance(Duration::hours(25));
    let owner = platform.owner().await;
    eventually("the organisation service knows that Joe was told", async || {
        (dispose(&owner, true).await["disposed"] != json!([])).then_some(())
    })
    .await;
    dispose(&owner, false).await;
    assert_eq!(accounts(&owner, "joe@example.com").await, 0);
    assert_eq!(platform.texts_mailed_to("joe@example.com").await.len(), 2);
    // "Service Admin can reissue an expired link": that creates the account again.
    let path = format!("/api/organisation-invitations/{expiring}/reissue");
    owner.post(&path, &json!({})).await.expect(200);
    let link = platform.nth_link_mailed_to("joe@example.com", 3).await;
    let (status, page) = platform.anonymous().enrol(&link, "Joe", PASSWORD).await;
    assert_eq!(status, 200, "{page}");
}
