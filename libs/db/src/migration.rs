//! Schema migrations: the tables of a service, from the first format to the newest.
//!
//! The numbers of formats are the same for all services. Format 1 is what Usher 0.1.0 created. Its SQL never changes.
//! Each later format is a [`Step`] of SQL. The database stores the steps that were applied, so that a process knows
//! whether it can work on the data.
//!
//! # How to change tables
//!
//! Add a step to the service, or to [`SHARED_STEPS`] for the tables of every service. Until it is released,
//! rewrite it in place. After that, it never changes.
//!
//! During a rolling upgrade, processes of the last release work on the new tables. So a step only adds: a column with a
//! default, a table, an index. It may also relax a rule, or drop an index that only made things faster. What the last
//! release cannot read, such as a new state or a new kind of event, belongs in a new column or table. The old column
//! keeps the nearest old value. Remove what nothing uses one release later. The shared step sets
//! [`Step::oldest_reader`] to the last release's format, so that earlier releases refuse to start.
//!
//! The SQL is written for PostgreSQL, and SQLite understands it too: it accepts any name for a type. On
//! PostgreSQL, create indexes without `CONCURRENTLY`, which cannot run in a transaction.

mod backup;
mod copy;
mod encoding;
mod format_0;
mod in_use;
mod login;
mod older;
mod outcome;
mod run;
mod stored;

use std::pin::Pin;

use sea_orm::DbErr;

use crate::Engine;
pub use backup::prune_backups;
pub use copy::copy;
pub use encoding::encoding_warning;
pub use in_use::is_in_use;
pub use older::{Feature, heartbeat, is_blocked};
pub use outcome::{BackupLocation, Migration, MigrationError, Plan};
pub use run::{check, has_rows, migrate, plan};

/// The SQL of the tables that every service has in format 1: `outbox`, `inbox`, `attempts` and `requests`.
const SHARED: &str = include_str!("migration/shared.sql");

/// The steps of the tables that every service has.
const SHARED_STEPS: &[Step] = &[
    Step {
        postgres: include_str!("migration/format_4_postgres.sql"),
        ..Step::new(4, include_str!("migration/format_4.sql"))
    },
    Step {
        postgres: include_str!("migration/format_5_postgres.sql"),
        ..Step::new(5, include_str!("migration/format_5.sql"))
    },
    Step {
        oldest_reader: 5,
        postgres: include_str!("migration/format_6_postgres.sql"),
        ..Step::new(6, include_str!("migration/format_6.sql"))
    },
    Step {
        oldest_reader: 6,
        postgres: include_str!("migration/format_7_postgres.sql"),
        ..Step::new(7, "")
    },
];

/// The tables of one service.
#[derive(Clone, Copy)]
pub struct Tables {
    /// The name of the service. Its schema or file has the same name.
    pub service: &'static str,
    /// The SQL that creates the tables of format 1.
    pub first: &'static str,
    /// The steps to the later formats, oldest first. A service without a change has no step for a format.
    pub steps: &'static [Step],
    /// The steps of the tables that every service has.
    pub shared_steps: &'static [Step],
    /// Code that changes the rows of data from before a format. It runs after all steps, so it may use the entities.
    pub conversions: &'static [(i32, Fill)],
    /// The conversion from format 0, if the service had tables then.
    pub format_0: Option<Format0>,
}

/// The SQL that changes the tables of one format into those of a later one.
#[derive(Clone, Copy, Debug)]
pub struct Step {
    /// The format that the step leads to, from 2 on.
    pub format: i32,
    /// The oldest format whose releases can still work on the tables.
    pub oldest_reader: i32,
    /// The SQL for both engines.
    pub sql: &'static str,
    /// The SQL that follows on PostgreSQL.
    pub postgres: &'static str,
    /// The SQL that follows on SQLite.
    pub sqlite: &'static str,
}

impl Step {
    /// Returns a step with the same SQL for both engines, which locks out no release.
    pub const fn new(format: i32, sql: &'static str) -> Self {
        Self { format, oldest_reader: 1, sql, postgres: "", sqlite: "" }
    }
}

/// The tables of format 0. They were made by many migrations, which the table `seaql_migrations` lists.
#[derive(Clone, Copy)]
pub struct Format0 {
    /// The number of migrations. Earlier versions had fewer, and cannot be upgraded.
    pub migrations: i64,
    /// Fills the empty tables of format 1. The old ones are in the schema that [`Tables::schema_of_format_0`] names.
    pub fill: Fill,
}

/// Code that writes rows in the transaction of a migration.
pub type Fill = for<'a> fn(&'a crate::Transaction) -> Filling<'a>;

/// The future of a [`Fill`].
pub type Filling<'a> = Pin<Box<dyn Future<Output = Result<(), DbErr>> + Send + 'a>>;

impl Tables {
    /// Describes the tables of a service that has no steps of its own.
    pub const fn new(service: &'static str, first: &'static str) -> Self {
        Self {
            service,
            first,
            steps: &[],
            shared_steps: SHARED_STEPS,
            conversions: &[],
            format_0: None,
        }
    }

    /// Returns the newest format that this version knows.
    pub fn newest(&self) -> i32 {
        self.shared_steps.iter().chain(self.steps).map(|step| step.format).max().unwrap_or(1)
    }

    /// Returns the oldest format whose releases can work on the tables of the newest.
    pub fn oldest_reader(&self) -> i32 {
        let steps = self.shared_steps.iter().chain(self.steps);
        steps.map(|step| step.oldest_reader).max().unwrap_or(1)
    }

    /// Returns the name of the schema from which [`Format0::fill`] reads.
    pub fn schema_of_format_0(&self) -> String {
        format!("{}_0", self.service)
    }

    /// Returns the SQL that creates format 1.
    fn first(&self, engine: Engine) -> String {
        let of_engine = match engine {
            Engine::Postgres => include_str!("migration/postgres.sql"),
            Engine::Sqlite => include_str!("migration/sqlite.sql"),
        };
        [SHARED, of_engine, self.first].join("\n")
    }

    /// Returns the SQL of the step to a format, and the oldest format that can still read the result.
    fn step(&self, format: i32, engine: Engine) -> (String, i32) {
        // The shared step comes last, so that it does not lock the outbox while a service's indexes are built.
        let steps: Vec<_> = self
            .steps
            .iter()
            .chain(self.shared_steps)
            .filter(|step| step.format == format)
            .collect();
        let sql = steps.iter().flat_map(|step| match engine {
            Engine::Postgres => [step.sql, step.postgres],
            Engine::Sqlite => [step.sql, step.sqlite],
        });
        let sql: Vec<_> = sql.filter(|sql| !sql.is_empty()).collect();
        let oldest = steps.iter().map(|step| step.oldest_reader).max().unwrap_or(1);
        (sql.join("\n"), oldest)
    }
}
