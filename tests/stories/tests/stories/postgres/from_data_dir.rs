//! A trial with `usher up` moves to five services.

use std::{
    collections::BTreeMap,
    fs,
    os::unix::fs::MetadataExt as _,
    path::{Path, PathBuf},
};

use sea_orm::{ConnectionTrait as _, Statement};
use serde_json::{Value, json};
use stories::{Client, OWNER, PASSWORD, Platform, Process, binary};
use testkit::{eventually, servers::Servers};

use super::{connect, run, settings, until_logged};

const UP: &str = "up --data-dir data --http 127.0.0.1:0 --grpc-port 0 --management 127.0.0.1:0";

fn contents(folder: &Path) -> BTreeMap<PathBuf, Option<Vec<u8>>> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.map(|path| (path.clone(), fs::read(path).ok())).collect()
}

/// Starts `usher up`. Returns it with the contents of its ready file.
async fn up(
    folder: &Path,
    name: &str,
    option: &str,
    variables: &[(&str, &str)],
) -> (Process, Value) {
    let words = format!("{UP} --ready-file {name}.json {option}");
    let words: Vec<_> = words.split_whitespace().collect();
    let mut process = Process::start(folder, name, &words, variables);
    let ready = eventually("Usher is ready", || {
        process.expect_running();
        std::future::ready(fs::read(folder.join(format!("{name}.json"))).ok())
    })
    .await;
    (process, serde_json::from_slice(&ready).unwrap())
}

/// The tests of the releases check factors, client secrets, feed cursors and the audit chain after a copy.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn the_example_moves_to_five_services() {
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    let data = folder.join("data");
    let credentials = [("USHER_OWNER_EMAIL", OWNER), ("USHER_OWNER_PASSWORD", PASSWORD)];
    let (mut trial, ready) = up(folder, "trial", "--example", &credentials).await;
    let old_url = ready["url"].as_str().unwrap();
    let anybody = Client::anonymous(old_url);
    let link = eventually("Dorothy's link", async || {
        let mails = anybody.get("/api/mailbox?to=dorothy@northfield.example").await.expect(200);
        let mut words = mails[0]["text"].as_str()?.split_whitespace();
        words.find(|word| word.starts_with("http")).map(str::to_owned)
    })
    .await;
    let session = anybody.try_sign_in(OWNER, PASSWORD).await.expect(201);

    let servers = Servers::of_this_run();
    let database = servers.empty_postgres().await;
    let url = database.url();
    let copy = ["migrate", "--from-data-dir", data.to_str().unwrap()];
    let (is_ok, output) = run(&copy, &url).await;
    assert!(!is_ok && output.contains("data is in use"), "{output}");
    fs::remove_file(data.join("usher.lock")).unwrap();
    let (is_ok, output) = run(&copy, &url).await;
    assert!(!is_ok && output.contains("identity.db is in use"), "{output}");
    trial.terminate();
    trial.exit().await;

    // Setting database_url is not enough.
    let other = servers.postgres().await;
    let (empty, _) = up(folder, "empty", "", &[("USHER_DATABASE_URL", &other.url())]).await;
    assert!(empty.stderr().contains("usher migrate --from-data-dir data"), "{}", empty.stderr());
    drop(empty);
    let (is_ok, output) = run(&copy, &other.url()).await;
    assert!(!is_ok && output.contains("is not empty"), "{output}");

    // A crash leaves Eve's invitation in the write-ahead log, and its event with a consumer that waits for a lock.
    let (mut trial, ready) = up(folder, "crash", "", &[]).await;
    let owner = Client::anonymous(ready["url"].as_str().unwrap()).sign_in(OWNER, PASSWORD).await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let embedded = format!("sqlite:{}", data.display());
    let notification = connect(&embedded, "notification").await;
    let lock = notification.begin().await.unwrap();
    owner.invite(&root, "eve@example.com", "user").await;
    let organisation = connect(&embedded, "organisation").await;
    eventually("the relay has claimed the event", async || {
        let claimed = "SELECT 1 FROM outbox WHERE available_at > created_at AND routing_key LIKE '%invitation%'";
        let claimed = Statement::from_string(organisation.read().get_database_backend(), claimed);
        organisation.read().query_one_raw(claimed).await.unwrap()
    })
    .await;
    organisation.close().await;
    trial.kill();
    lock.commit().await.unwrap();
    notification.close().await;
    assert!(fs::metadata(data.join("organisation.db-wal")).unwrap().len() > 0);
    let mut before = contents(&data);

    let source = data.metadata().unwrap();
    let leftover = folder.join(format!("usher-copy-{}-{}", source.dev(), source.ino()));
    fs::create_dir(&leftover).unwrap();
    fs::write(leftover.join("identity.db"), "half a copy").unwrap();
    let fault = [
        ("TMPDIR", folder.to_str().unwrap()),
        ("USHER_DATABASE_URL", url.as_str()),
        ("FAULT_ABORT", "after-service-copy:3"),
    ];
    let crashed = Process::run(&copy, &fault, "").await;
    assert_eq!(crashed.status.code(), None, "{crashed:?}");
    assert!(!leftover.exists());
    let (is_ok, output) = run(&[&copy[..], &["--dry-run"]].concat(), &url).await;
    assert!(is_ok && output.contains("would be copied"), "{output}");
    let mut early = Process::start(folder, "early", &["serve", "notification"], &settings(&url));
    until_logged(&mut early, "not up to date").await;
    drop(early);
    let (is_ok, output) = run(&["migrate"], &url).await;
    assert!(is_ok, "{output}");

    assert!(contents(&data) == before, "a failed copy or a dry run has changed the source");

    let key = fs::read_to_string(data.join("secret.key")).unwrap();
    for _ in 0..2 {
        let (is_ok, output) = run(&copy, &url).await;
        assert!(is_ok && output.contains("secret.key") && !output.contains(&key), "{output}");
        assert!(output.contains("public passwords"), "{output}");
    }
    let lock_file = data.join("usher.lock");
    before.insert(lock_file.clone(), fs::read(lock_file).ok());
    assert!(contents(&data) == before, "the source has changed");
    let target = folder.join("backup");
    let backup = ["backup", target.to_str().unwrap(), "--data-dir", data.to_str().unwrap()];
    let refused = Process::run(&backup, &[], "").await;
    assert!(String::from_utf8_lossy(&refused.stderr).contains("uses PostgreSQL"), "{refused:?}");

    let secrets = [("USHER_SECRET_KEY", key.as_str())];
    let platform = Platform::on_with_program(&binary(), &servers, database, &secrets).await;
    let anybody = platform.anonymous();
    anybody.sign_in("mary@northfield.example", "a brass difference engine").await;
    let refresh = json!({ "refresh_token": session["refresh_token"] });
    anybody.post("/api/sessions/refresh", &refresh).await.expect(200);
    // The redirect leads to the example's application, which has stopped with `usher up`.
    let enrolled = anybody.submit_form(&link.replace(old_url, &platform.http), "Dorothy").await;
    assert!(enrolled.status == 303 && enrolled.cookie.is_some(), "{}", enrolled.page);
    anybody.sign_in("dorothy@northfield.example", PASSWORD).await;
    platform.link_mailed_to("eve@example.com").await;
}
