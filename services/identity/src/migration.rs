//! The tables, and the conversion of data from earlier formats.

mod from_format_0;

use db::migration::{Format0, Step, Tables};

/// The tables, in all their formats.
pub const TABLES: Tables = Tables {
    steps: &[
        Step {
            format: 2,
            oldest_reader: 1,
            sql: include_str!("migration/format_2.sql"),
            postgres: "",
            sqlite: "",
        },
        Step {
            format: 3,
            oldest_reader: 1,
            sql: include_str!("migration/format_3.sql"),
            postgres: "",
            sqlite: "",
        },
        Step {
            format: 4,
            oldest_reader: 1,
            sql: include_str!("migration/format_4.sql"),
            postgres: "",
            sqlite: "",
        },
        Step {
            format: 5,
            oldest_reader: 1,
            sql: include_str!("migration/format_5.sql"),
            postgres: include_str!("migration/format_5_postgres.sql"),
            sqlite: include_str!("migration/format_5_sqlite.sql"),
        },
        Step {
            format: 6,
            oldest_reader: 5,
            sql: include_str!("migration/format_6.sql"),
            postgres: include_str!("migration/format_6_postgres.sql"),
            sqlite: include_str!("migration/format_6_sqlite.sql"),
        },
    ],
    format_0: Some(Format0 { migrations: 4, fill: from_format_0::fill }),
    ..Tables::new("identity", include_str!("migration/tables.sql"))
};
