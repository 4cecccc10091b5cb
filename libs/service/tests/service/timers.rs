//! Tests of the timers of a module.

use std::sync::Arc;

use service::{Module, Timer};
use testkit::TestInfra;
use tokio::{
    sync::Notify,
    time::{Duration, timeout},
};

#[tokio::test]
async fn a_timer_runs_with_its_module_although_others_fail_or_panic() {
    let test_infra = TestInfra::sqlite().await;
    let ran = Arc::new(Notify::new());
    let timers = vec![
        Timer::hourly("test.fails", (), |()| Box::pin(async { Err(db::DbErr::RecordNotUpdated) })),
        Timer::hourly("test.panics", (), |()| panic!("a bug")),
        Timer::hourly("test.works", ran.clone(), |ran| {
            ran.notify_one();
            Box::pin(async { Ok(()) })
        }),
    ];
    let _served = test_infra.serve(Module { timers, ..Module::new("test") }).await;
    timeout(Duration::from_secs(10), ran.notified()).await.expect("the timer runs");
}
