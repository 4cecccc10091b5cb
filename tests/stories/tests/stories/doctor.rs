//! `usher doctor` says what is wrong with a platform, and what to do.

mod servers;

use std::{collections::BTreeMap, fs, path::Path, time::Duration};

use serde_json::Value;
use service::SETTINGS;
use stories::{PASSWORD, Platform, Process, free_address};
use testkit::{eventually, servers::Servers};
use tokio::{net::TcpListener, time::Instant};

type Variables = BTreeMap<String, String>;

/// Returns the settings of a service's process, as variables.
fn settings_of(platform: &mut Platform, service: &str) -> Variables {
    let process = platform.process(service);
    let names = SETTINGS.iter().map(|setting| format!("USHER_{}", setting.name.to_uppercase()));
    names.filter_map(|name| Some((name.clone(), process.variable(&name)?))).collect()
}

/// Runs `usher doctor`. Returns its exit code, and the hint of each failed check.
async fn doctor(words: &str, settings: &Variables) -> (Option<i32>, BTreeMap<String, String>) {
    let words = format!("doctor --output json {words}");
    let words: Vec<_> = words.split(' ').collect();
    let settings: Vec<_> = settings.iter().map(|(name, value)| (&**name, &**value)).collect();
    let ended = Process::run(&words, &settings, "").await;
    let printed = String::from_utf8_lossy(&ended.stdout);
    for secret in [PASSWORD, "one secret of the tests"] {
        assert!(!printed.contains(secret), "{printed}");
    }
    let findings: Vec<Value> = serde_json::from_str(&printed).expect("findings");
    let failed = findings.iter().filter(|finding| finding["ok"] == false);
    let text = |value: &Value| value.as_str().expect("a text").to_owned();
    let hints = failed.map(|it| (text(&it["check"]), text(&it["hint"]))).collect();
    (ended.status.code(), hints)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn the_doctor_finds_nothing_wrong_with_a_healthy_platform() {
    let mut platform = Platform::on_real_servers().await;
    for service in ["identity", "organisation", "notification", "mailer", "gateway"] {
        let settings = settings_of(&mut platform, service);
        // Services tell each other that they are ready up to a second later than `/readyz`.
        eventually(&format!("the doctor finds nothing wrong with {service}"), async || {
            (doctor(service, &settings).await == (Some(0), BTreeMap::new())).then_some(())
        })
        .await;
    }
    let settings = settings_of(&mut platform, "mailer");
    let sink = platform.sink.as_ref().expect("a mail server");
    assert_eq!(sink.offered().len(), 0);
    let (code, _) = doctor("mailer --mail-to ada@example.com", &settings).await;
    assert_eq!((code, sink.recipients()), (Some(0), vec!["ada@example.com".to_owned()]));
}

/// Some servers refuse connections, and others accept them and never answer.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn the_doctor_names_each_server_that_is_away_and_what_to_do() {
    let mut platform = Platform::on_real_servers().await;
    platform.process("organisation").kill();
    let silent = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let mut settings = settings_of(&mut platform, "mailer");
    for address in [free_address(), silent.local_addr().expect("its address").to_string()] {
        for (name, url) in [
            ("USHER_BUS_URL", format!("amqp://{address}")),
            ("USHER_CACHE_URL", format!("redis://{address}")),
            ("USHER_SMTP_URL", format!("smtp://{address}")),
            ("USHER_NOTIFICATION_URL", format!("http://{address}")),
        ] {
            settings.insert(name.to_owned(), url);
        }
        let begun = Instant::now();
        let (code, hints) = doctor("mailer", &settings).await;
        let expected = [
            ("broker", "start the broker, or correct bus_url"),
            ("cache", "start the cache, or correct cache_url"),
            ("mail server", "start the mail server, or correct smtp_url"),
            ("notification service", "start the notification service, or correct notification_url"),
            ("organisation service", "start the organisation service, or correct organisation_url"),
        ];
        let expected = expected.map(|(check, hint)| (check.to_owned(), hint.to_owned()));
        assert_eq!((code, hints), (Some(1), expected.into()));
        assert!(begun.elapsed() < Duration::from_secs(20), "{:?}", begun.elapsed());
    }

    platform.process("mailer").kill();
    let settings = settings_of(&mut platform, "notification");
    eventually("the doctor says that the mailer is missing", async || {
        let (_, hints) = doctor("notification", &settings).await;
        hints.get("mail queues")?.starts_with("start the mailer").then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn the_doctor_says_what_a_database_and_its_tables_need() {
    let database = Servers::of_this_run().empty_postgres().await;
    let mut platform = Platform::on_real_servers().await;
    let mut settings = settings_of(&mut platform, "organisation");
    eventually("no finding", async || {
        doctor("organisation", &settings).await.1.is_empty().then_some(())
    })
    .await;
    for (url, check, hint) in [
        (database.url(), "organisation tables", "run `usher migrate` with these settings"),
        (format!("{}x", database.url()), "database", "create it, or correct database_url"),
    ] {
        settings.insert("USHER_DATABASE_URL".to_owned(), url);
        let (code, hints) = doctor("organisation", &settings).await;
        assert_eq!((code, hints), (Some(1), [(check.to_owned(), hint.to_owned())].into()));
    }
}

/// Connections that close at the same moment leave SQLite's write-ahead log behind. A single one merges and deletes it.
async fn contents_after_checkpoint(data: &Path) -> BTreeMap<String, Vec<u8>> {
    let url = db::DatabaseUrl::Sqlite(data.to_owned());
    for service in ["identity", "organisation", "notification"] {
        db::migration::has_rows(&url, service, "outbox").await.expect("a database");
    }
    contents(data)
}

/// Returns the contents of all files in a folder and its folders.
fn contents(folder: &Path) -> BTreeMap<String, Vec<u8>> {
    let mut found = BTreeMap::new();
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        match path.is_dir() {
            true => found.extend(contents(&path)),
            false => {
                let text = fs::read(&path).expect("a file");
                found.insert(path.display().to_string(), text);
            }
        }
    }
    found
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Redis: cargo xtask test --all"]
async fn the_doctor_changes_nothing_in_the_data_of_usher_up() {
    let mut platform = Platform::up(&[]).await;
    let data = platform.folder().join("data");
    let words = format!("--data-dir {}", data.display());
    let settings = Variables::new();
    assert_eq!(doctor(&words, &settings).await, (Some(0), BTreeMap::new()));
    // It is still running, and people can use it.
    platform.owner().await.create_organisation("ABC Holdings", None).await;

    platform.process("usher").kill();
    let (code, hints) = doctor(&words, &settings).await;
    assert!(code == Some(1) && hints["process"].contains("`usher up` again"), "{hints:?}");
    platform.process("usher").start_again();
    platform.wait_until_ready().await;

    let replica = testkit::OwnRedis::start("replicaof 127.0.0.1 1").await;
    let on_replica = Variables::from([("USHER_CACHE_URL".to_owned(), replica.url())]);
    let (_, hints) = doctor(&words, &on_replica).await;
    assert!(hints["cache"].contains("point cache_url at the primary"), "{hints:?}");

    platform.process("usher").terminate();
    platform.process("usher").exit().await;
    let before = contents_after_checkpoint(&data).await;
    assert_eq!(doctor(&words, &settings).await, (Some(0), BTreeMap::new()));
    assert!(contents_after_checkpoint(&data).await == before);

    fs::remove_file(data.join("secret.key")).expect("a key");
    let (code, hints) = doctor(&words, &settings).await;
    assert_eq!(code, Some(1));
    assert!(hints["settings"].contains("restore the file from a backup"), "{hints:?}");
    assert!(!data.join("secret.key").exists());
}
