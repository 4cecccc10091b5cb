//! Processes of older releases behind a pooler.

use db::{
    Database, DatabaseUrl,
    migration::{Tables, has_process_without_log, migrate},
};
use sea_orm::ConnectionTrait as _;
use testkit::servers::postgres;

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn behind_a_pooler_an_older_process_counts_for_a_minute_after_its_poll() {
    let server = postgres().await;
    let url = DatabaseUrl::parse(&server.url()).unwrap();
    migrate(&url, &Tables::new("other", ""), "0.0.0").await.unwrap();
    let direct = Database::connect(&url, "test", 1).await.unwrap();
    let pooled = Database::connect(&url, "test", 1).await.unwrap();
    let is_seen_after = async |sql: &str| {
        pooled.write().execute_unprepared(sql).await.unwrap();
        has_process_without_log(&pooled).await.unwrap()
    };
    // As behind a pooler, this setting is not from the start-up, and a client's name lasts for one transaction.
    assert!(!is_seen_after("SET default_transaction_isolation = 'read committed'").await);
    for (version, expected) in [("0.4.0", false), ("0.3.0", true)] {
        let poll = format!(
            "BEGIN; SET LOCAL application_name = 'usher-identity {version}';
            UPDATE other.outbox SET available_at = now(); COMMIT"
        );
        assert_eq!(is_seen_after(&poll).await, expected, "{version}");
    }
    assert!(!has_process_without_log(&direct).await.unwrap());
    let age = "SELECT setval('other.older_process_seen_at', last_value - 61) FROM other.older_process_seen_at";
    assert!(!is_seen_after(age).await);
}
