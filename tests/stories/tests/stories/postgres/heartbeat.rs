//! The signal by which later releases see that this one runs.

use stories::{Process, free_address};
use testkit::{eventually, servers::postgres};

use super::{connect, run, select, settings};

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_service_has_a_heartbeat_while_it_waits_for_the_broker() {
    let server = postgres().await;
    let url = server.url();
    let (is_ok, output) = run(&["migrate"], &url).await;
    assert!(is_ok, "{output}");
    let database = connect(&url, "test").await;
    let beat = "schemaname FROM pg_sequences WHERE sequencename ~ '^heartbeat' AND last_value > 0";
    assert_eq!(select(database.read(), beat).await, None);

    let no_broker = format!("amqp://{}", free_address());
    let variables = [&settings(&url)[..], &[("USHER_BUS_URL", no_broker.as_str())]].concat();
    let folder = tempfile::tempdir().unwrap();
    let _serve = Process::start(folder.path(), "serve", &["serve", "notification"], &variables);
    let service = eventually("the first heartbeat", || select(database.read(), beat)).await;
    assert_eq!(service, "notification");
}
