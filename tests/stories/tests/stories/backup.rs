//! An operator restores a dump of the database, and people go on.

use stories::{PASSWORD, Platform, binary};
use testkit::{
    eventually,
    servers::{Servers, run_postgres_program},
};

/// The broker and the cache are new, as after the loss of all servers.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn after_a_restore_mails_that_were_sent_stay_sent() {
    let mut lost = Platform::on_real_servers().await;
    let owner = lost.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let ada = owner.invite(&root, "ada@example.com", "user").await;
    let link = lost.link_mailed_to("ada@example.com").await;
    eventually("the invitation shows that its mail was sent", async || {
        let path = format!("/api/organisation-invitations/{ada}?view=full");
        (owner.get(&path).await.expect(200)["delivery_state"] == "sent").then_some(())
    })
    .await;
    // Her mail waits in the broker, which is not in the dump.
    lost.process("mailer").kill();
    let eve = owner.invite(&root, "eve@example.com", "user").await;
    eventually("the invitation has left the database", async || {
        let outbox = lost.outbox(&owner, "organisation").await.ok()?;
        (outbox.waiting == 0).then_some(())
    })
    .await;
    let file = lost.folder().join("usher.dump");
    let file = file.to_str().expect("a path");
    let url = lost.database_url();
    run_postgres_program(&url, "pg_dump", &["--format=custom", "--file", file, &url]).await;

    let servers = Servers::of_this_run();
    let database = servers.empty_postgres().await;
    let url = database.url();
    run_postgres_program(&url, "pg_restore", &["--exit-on-error", "--dbname", &url, file]).await;
    let restored = Platform::on_with_program(&binary(), &servers, database, &[]).await;
    let owner = restored.owner().await;
    owner.invite(&root, "grace@example.com", "user").await;
    restored.link_mailed_to("grace@example.com").await;
    let reissue = format!("/api/organisation-invitations/{eve}/reissue");
    owner.post(&reissue, &serde_json::json!({})).await.expect(200);
    restored.link_mailed_to("eve@example.com").await;
    let sink = restored.sink.as_ref().expect("a mail server");
    assert_eq!(sink.recipients(), ["grace@example.com", "eve@example.com"]);

    // The link in the old mail works, because the keys are the same.
    let link = link.replace(&lost.http, &restored.http);
    let (status, page) = restored.anonymous().enrol(&link, "Ada", PASSWORD).await;
    assert_eq!(status, 200, "{page}");
}
