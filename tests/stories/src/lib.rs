//! The platform and the clients of the end-to-end tests.
//!
//! The platform runs embedded in the test process, or on real servers with one process for each service.

mod client;
mod crowd;
mod example;
mod log_pipe;
mod platform;
mod process;
mod prometheus;
mod provisioning;
mod scim_client;
mod seats;

pub use client::{Answer, Client, FormResponse};
pub use crowd::Crowd;
pub use example::{CALLBACK_SECRET, CLIENT_SECRET};
pub use log_pipe::LogPipe;
pub use platform::{
    OWNER, PASSWORD, Platform, Replica, free_address, running_clock, stopped_clock,
};
pub use process::{Process, binary, faketime_library};
pub use prometheus::{Prometheus, panel_queries};
pub use provisioning::{Provisioning, add_directory, vouch_for};
pub use scim_client::ScimClient;

/// Runs each test twice: with all services in one process on SQLite, and the same on PostgreSQL.
///
/// It takes the marks of [`testkit::on_both_databases`].
#[macro_export]
macro_rules! on_both_databases {
    ($($tests:tt)*) => {
        testkit::on_both_databases!(
            with $crate::Platform::on_sqlite, $crate::Platform::on_postgres; $($tests)*
        );
    };
}
