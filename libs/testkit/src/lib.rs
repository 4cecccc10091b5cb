//! Tools for tests: a service with its own database, private servers, and a mail server that keeps all mails.
//!
//! `cargo xtask test` starts the private servers.

mod authenticator;
pub mod certificates;
pub mod columns;
mod costs;
mod dead_letters;
pub mod dns;
pub mod docs;
pub mod http;
mod http_sink;
mod infra;
mod issuer;
mod kubernetes;
mod ldap;
mod mutations;
pub mod proxy;
mod rabbitmq_user;
mod race;
mod redis;
pub mod saml;
pub mod servers;
mod sink;
mod wait;

pub use authenticator::Authenticator;
pub use costs::{guards_off, prepare_for_services, run_as_in_production, size, use_real_hashes};
pub use dead_letters::DeadLetters;
pub use http_sink::{HttpRequest, HttpSink};
pub use infra::{Bearer, Connection, Served, TestInfra, with_token};
pub use issuer::{Issuer, Signature};
pub use kubernetes::Kubernetes;
pub use ldap::{LdapPerson, LdapServer};
pub use mutations::mutations;
pub use rabbitmq_user::RabbitMqUser;
pub use race::{begin_blocking, race, until_waiting};
pub use redis::OwnRedis;
pub use sink::{Mail, MailProvider, Reply, SmtpSink};
pub use wait::{eventually, settled};

/// Declares each test twice: once on SQLite and once on PostgreSQL.
///
/// The test on PostgreSQL is marked as needing it. `#[long]` before a name makes both tests long, and
/// `#[long_on_sqlite]` or `#[long_on_postgres]` only that one. `with SQLITE, POSTGRES;` first names other functions
/// that make the argument.
///
/// Each test runs on two threads, so that concurrent calls really compete.
#[macro_export]
macro_rules! on_both_databases {
    (with $sqlite:path, $postgres:path; $($(#[$length:ident])? $name:ident),* $(,)?) => {
        mod on_sqlite {
            $($crate::on_both_databases!(@sqlite [$($length)?] $name $sqlite);)*
        }
        mod on_postgres {
            $($crate::on_both_databases!(@postgres [$($length)?] $name $postgres);)*
        }
    };
    (@sqlite [$(long_on_postgres)?] $($test:tt)*) => {
        $crate::on_both_databases!(@test $($test)*);
    };
    (@sqlite [$length:ident] $($test:tt)*) => {
        $crate::on_both_databases!(@test #[ignore = "long: cargo xtask test --all"] $($test)*);
    };
    (@postgres [$(long_on_sqlite)?] $($test:tt)*) => {
        $crate::on_both_databases!(@test #[ignore = "needs PostgreSQL: cargo xtask test"] $($test)*);
    };
    (@postgres [$length:ident] $($test:tt)*) => {
        $crate::on_both_databases!(@test #[ignore = "long, needs PostgreSQL: cargo xtask test --all"] $($test)*);
    };
    (@test $(#[$mark:meta])? $name:ident $start:path) => {
        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        $(#[$mark])?
        async fn $name() {
            super::$name($start().await).await;
        }
    };
    ($($(#[$length:ident])? $name:ident),* $(,)?) => {
        $crate::on_both_databases!(
            with $crate::TestInfra::sqlite, $crate::TestInfra::postgres; $($(#[$length])? $name),*
        );
    };
}

/// A workbook with the columns `Email` and `membership_expires_at`.
///
/// Sheet `2025` has `old@example.com`. Sheet `2026` has `ada@example.com` until 31 July 2099, and
/// `hidden@example.com` in a hidden row.
pub const TWO_SHEETS: &[u8] = include_bytes!("two_sheets.xlsx");
