//! The tables, and the conversion of data from earlier formats.

mod from_format_0;

use db::migration::{Format0, Step, Tables};

/// The tables, in all their formats.
pub const TABLES: Tables = Tables {
    steps: &[
        Step::new(2, include_str!("migration/format_2.sql")),
        Step::new(3, include_str!("migration/format_3.sql")),
        Step::new(4, include_str!("migration/format_4.sql")),
        Step {
            postgres: include_str!("migration/format_5_postgres.sql"),
            sqlite: include_str!("migration/format_5_sqlite.sql"),
            ..Step::new(5, include_str!("migration/format_5.sql"))
        },
        Step {
            postgres: include_str!("migration/format_6_postgres.sql"),
            sqlite: include_str!("migration/format_6_sqlite.sql"),
            ..Step::new(6, include_str!("migration/format_6.sql"))
        },
        Step {
            postgres: include_str!("migration/format_7_postgres.sql"),
            sqlite: include_str!("migration/format_7_sqlite.sql"),
            ..Step::new(7, include_str!("migration/format_7.sql"))
        },
    ],
    format_0: Some(Format0 { migrations: 4, fill: from_format_0::fill }),
    ..Tables::new("identity", include_str!("migration/tables.sql"))
};
