//! Runs while a process of the last release still uses the database.

use sea_orm::ConnectionTrait as _;
use stories::Platform;

use super::{PROVISIONING, Pipeline};

const FILE: &str = "[organisations.acme]\ndisplay_name = 'Acme'\n";
const WARNING: &str = "a process of an earlier release still runs";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_run_with_changes_warns_during_an_upgrade() {
    let mut settings = service::RawSettings::default();
    settings.set("provisioning_secret", PROVISIONING.1);
    let platform = Platform::embedded_on_postgres(settings, None).await;
    let pipeline = Pipeline::new(&platform, FILE);

    let url = db::DatabaseUrl::parse(&platform.database_url()).unwrap();
    let database = db::Database::connect(&url, "identity", 1).await.unwrap();
    let rename = async |version: &str| {
        let rename = format!("SET application_name = 'usher-identity {version}'");
        database.write().execute_unprepared(&rename).await.unwrap();
    };
    rename("0.5.0").await;
    assert!(pipeline.expect(3, &["--dry-run"]).await.contains(WARNING));

    rename(env!("CARGO_PKG_VERSION")).await;
    assert!(!pipeline.expect(0, &[]).await.contains(WARNING));
}
