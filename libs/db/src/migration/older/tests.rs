use testkit::servers::{PostgresDatabase, postgres};

use super::*;
use crate::{
    DatabaseUrl,
    migration::{Tables, check, migrate, plan},
};

/// Returns one connection to the tables of a service.
async fn connect(server: &PostgresDatabase, service: &'static str) -> Database {
    let url = DatabaseUrl::parse(&server.url()).unwrap();
    migrate(&url, &Tables::new(service, ""), "0.0.0").await.unwrap();
    Database::connect(&url, service, 1).await.unwrap()
}

async fn execute(database: &Database, sql: &str) {
    database.write().execute_unprepared(sql).await.unwrap();
}

/// Returns the first minor version whose features wait.
async fn first_blocked(database: &Database) -> Option<u16> {
    for minor in 3..=20 {
        if has_process_before(database.write(), Version(0, minor)).await.unwrap() {
            return Some(minor);
        }
    }
    None
}

async fn age_signals(database: &Database, seconds: u32) {
    let age = format!(
        "SELECT setval(format('other.%I', sequencename), last_value - {seconds})
        FROM pg_sequences WHERE schemaname = 'other' AND last_value IS NOT NULL"
    );
    execute(database, &age).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_connected_process_blocks_only_the_features_of_later_versions() {
    let server = postgres().await;
    let other = connect(&server, "other").await;
    let database = connect(&server, "test").await;
    for (name, expected) in [
        ("usher-identity", Some(3)),
        ("usher-organisation 0.3.0", Some(4)),
        ("usher-notification 0.4.0", Some(5)),
        ("usher-identity 0.4.1", Some(5)),
        ("usher-identity 0.10.0", Some(11)),
        ("usher-identity 1.0.0", None),
        ("psql 0.1.0", None),
    ] {
        execute(&other, &format!("SET application_name = '{name}'")).await;
        assert_eq!(first_blocked(&database).await, expected, "{name}");
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn behind_a_pooler_an_older_process_counts_for_a_minute_after_its_poll() {
    let server = postgres().await;
    let direct = connect(&server, "other").await;
    let pooled = connect(&server, "test").await;
    // As behind a pooler, this setting is not from the start-up, and a client's name lasts for one transaction.
    execute(&pooled, "SET default_transaction_isolation = 'read committed'").await;
    for (version, expected) in [("0.5.0", None), ("0.4.0", Some(5)), ("0.3.0", Some(4))] {
        let poll = format!(
            "BEGIN; SET LOCAL application_name = 'usher-identity {version}';
            UPDATE other.outbox SET available_at = now(); COMMIT"
        );
        execute(&pooled, &poll).await;
        assert_eq!(first_blocked(&pooled).await, expected, "{version}");
    }
    assert_eq!(first_blocked(&direct).await, None);
    age_signals(&direct, 61).await;
    assert_eq!(first_blocked(&pooled).await, None);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn the_next_version_sees_a_heartbeat_for_a_minute_without_any_connection() {
    let server = postgres().await;
    let other = connect(&server, "other").await;
    let database = connect(&server, "test").await;
    assert_eq!(first_blocked(&database).await, None);
    heartbeat(&other).await.unwrap();
    other.close().await;
    assert_eq!(first_blocked(&database).await, Some(THIS_VERSION.1 + 1));
    age_signals(&database, 61).await;
    assert_eq!(first_blocked(&database).await, None);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn migrating_and_starting_refuse_beside_any_release_but_the_last() {
    let server = postgres().await;
    let url = DatabaseUrl::parse(&server.url()).unwrap();
    let other = connect(&server, "other").await;
    let database = connect(&server, "test").await;
    let existing = Tables::new("test", "");
    let new = Tables::new("new", "");
    let name = |minor: u16| format!("usher-organisation 0.{minor}.0");
    for name in ["usher-identity".to_owned(), name(LAST_RELEASE.1 - 1)] {
        execute(&other, &format!("SET application_name = '{name}'")).await;
        for error in [
            migrate(&url, &new, "0.0.0").await.unwrap_err(),
            plan(&url, &new).await.unwrap_err(),
            check(&database, &existing).await.unwrap_err(),
        ] {
            assert!(error.to_string().contains("stop all processes"), "{name}: {error}");
        }
    }
    execute(&other, &format!("SET application_name = '{}'", name(LAST_RELEASE.1))).await;
    check(&database, &existing).await.unwrap();
    assert_eq!(migrate(&url, &new, "0.0.0").await.unwrap().from, None, "a refusal changes nothing");
}

#[test]
fn the_tables_lock_out_all_releases_but_the_last() {
    let tables = Tables::new("test", "");
    assert_eq!(tables.oldest_reader(), tables.newest() - 1);
}
