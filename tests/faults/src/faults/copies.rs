//! Faults of the events that keep the organisation service's copies of accounts current.

mod random;
mod tenant;

use std::time::Duration;

use stories::Provisioning;
use testkit::{
    eventually,
    proxy::Mode,
    servers::{Servers, run_postgres_program},
};
use tokio::time::Instant;

pub use self::random::disturb_events;
use self::tenant::{Step, Tenant};
use crate::scene::{Layout, Scene};

/// Changes accounts while the organisation service cannot reach RabbitMQ, which then loses its data.
///
/// The rights become right without the broker; the function returns how long that took. Webhooks follow when the
/// broker is back, and each change has one audit record.
pub async fn lose_account_events() -> Duration {
    let mut scene = start_scene().await;
    let (proxy, url) = scene.proxy("organisation", "USHER_BUS_URL").await;
    scene.restart("organisation", &[("USHER_BUS_URL", &url)]).await;
    let staff = Provisioning::at(&scene.platform).await;
    let mut tenant = Tenant::new(&scene.platform, &staff, "lost", 5).await;
    tenant.apply(Step::Suspend, 1).await;
    tenant.until_allowed(&[0, 2, 3, 4]).await;
    assert!(scene.becomes_idle().await, "the earlier webhooks have arrived");
    let webhooks = tenant.webhooks.got().len();

    proxy.set(Mode::Close);
    // A process becomes ready without the broker, if that address has worked before.
    scene.restart("organisation", &[("USHER_BUS_URL", &url)]).await;
    let steps = [Step::Suspend, Step::Resume, Step::Deactivate, Step::Erase, Step::Rename];
    for (person, step) in steps.into_iter().enumerate() {
        assert!(tenant.apply(step, person).await, "{step:?}");
    }
    tenant.join().await;
    let start = Instant::now();
    tenant.until_allowed(&[1, 4, 5]).await;
    let recovery = start.elapsed();
    let is_renamed = async || tenant.rights().await[4].contains("renamed").then_some(());
    eventually("the copy has the new name and address", is_renamed).await;

    until_published(&scene).await;
    Servers::of_this_run().empty_rabbitmq(&scene.platform.bus).await;
    proxy.set(Mode::Pass);
    for person in &tenant.people {
        eventually("the application hears of each person", async || {
            tenant.webhooks.got().drain(webhooks..).find(|it| it.body.contains(person))
        })
        .await;
    }
    let actions = tenant.audit_actions().await;
    assert_eq!(actions[0], ["users.provision", "users.suspend"]);
    recovery
}

/// Restores a dump that was taken while only RabbitMQ had the event of a deactivation.
///
/// Returns the time from the services' readiness until the leaver has no rights.
pub async fn restore_dump_in_flight() -> Duration {
    let mut scene = start_scene().await;
    let staff = Provisioning::at(&scene.platform).await;
    let mut tenant = Tenant::new(&scene.platform, &staff, "dump", 2).await;
    scene.platform.process("organisation").kill();
    assert!(tenant.apply(Step::Deactivate, 0).await);
    until_published(&scene).await;
    let url = scene.platform.database_url();
    let file = scene.platform.folder().join("usher.dump").display().to_string();
    run_postgres_program(&url, "pg_dump", &["--format=custom", "--file", &file, &url]).await;
    scene.restart("organisation", &[]).await;
    assert!(scene.becomes_idle().await, "the broker no longer has the event");

    scene.platform.processes.iter_mut().for_each(|(_, process)| process.kill());
    let restore = ["--clean", "--exit-on-error", "--dbname", &url, &file];
    run_postgres_program(&url, "pg_restore", &restore).await;
    scene.platform.processes.iter_mut().for_each(|(_, process)| process.start_again());
    scene.platform.wait_until_ready().await;
    let start = Instant::now();
    tenant.until_allowed(&[1]).await;
    start.elapsed()
}

/// Starts the services so that they accept the mocks of an identity provider and an application.
async fn start_scene() -> Scene {
    let settings =
        [("USHER_ENVIRONMENT", "development"), ("USHER_CALLBACK_PRIVATE_NETWORKS", "true")];
    let scene = Scene::start_as(Layout::Services, &settings).await;
    scene.until_bound("organisation.users").await;
    scene
}

/// Waits until the outbox of the identity service is empty.
async fn until_published(scene: &Scene) {
    let url = db::DatabaseUrl::parse(&scene.platform.database_url()).expect("a URL");
    let database = db::Database::connect(&url, "identity", 1).await.expect("the database");
    eventually("RabbitMQ has all events", async || {
        (db::outbox::backlog(&database).await.expect("the outbox").waiting == 0).then_some(())
    })
    .await;
    database.close().await;
}
