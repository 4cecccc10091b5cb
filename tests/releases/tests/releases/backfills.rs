//! Timers complete the rows that an earlier release has stored.

use db::{Database, DatabaseUrl};
use sea_orm::{ConnectionTrait as _, Statement};
use testkit::eventually;

/// The rows that still wait, with their service.
const WAITING: [(&str, &str); 10] = [
    ("identity", "users WHERE name_version = 0 AND provisioned_by IS NOT NULL"),
    ("identity", "user_words WHERE is_stale"),
    ("identity", "directories WHERE indexed_version <> version"),
    ("identity", "directory_domains WHERE domain NOT IN (SELECT domain FROM domain_claims)"),
    ("organisation", "organisation_words WHERE is_stale"),
    ("organisation", "person_words WHERE is_stale"),
    ("organisation", "invitation_words WHERE is_stale"),
    ("organisation", "applications WHERE indexed_name <> display_name"),
    ("organisation", "memberships WHERE length(last_name_key) = 0 AND length(search_name) > 0"),
    ("organisation", "invitations WHERE length(last_name_key) = 0 AND length(search_name) > 0"),
];

pub async fn are_done(database_url: &str) {
    let url = DatabaseUrl::parse(database_url).expect("a URL");
    for (service, rows) in WAITING {
        let database = Database::connect(&url, service, 1).await.expect("a connection");
        let backend = database.read().get_database_backend();
        let select = Statement::from_string(backend, format!("SELECT 1 FROM {rows}"));
        eventually(&format!("there are no {rows}"), async || {
            let found = database.read().query_one_raw(select.clone()).await.expect(rows);
            found.is_none().then_some(())
        })
        .await;
        database.close().await;
    }
}
