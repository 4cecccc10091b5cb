//! The plans, results and errors of migrations.

use std::{fmt, path::PathBuf};

use sea_orm::{DbErr, RuntimeErr};

/// The result of a dry run of a migration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The service whose tables they are.
    pub service: &'static str,
    /// The format of the tables; `None` if there are none.
    pub from: Option<i32>,
    /// The format after the migration.
    pub to: i32,
}

/// The outcome of a migration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Migration {
    /// The service whose tables they are.
    pub service: &'static str,
    /// The format before; `None` if there were no tables.
    pub from: Option<i32>,
    /// The format after the migration.
    pub to: i32,
    /// The backup from before the migration, if there is one.
    pub kept: Option<BackupLocation>,
}

/// The location of the backup from before a migration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BackupLocation {
    /// A copy of the SQLite file.
    File(PathBuf),
    /// A PostgreSQL schema.
    Schema(String),
}

/// The reason why a service's tables could not be used or changed. Nothing was changed.
#[derive(Debug, thiserror::Error)]
pub enum MigrationError {
    /// There are no tables, or they have an older format.
    #[error("the tables of the {0} service are not up to date: run `usher migrate` first")]
    Outdated(&'static str),
    /// A later version has changed the tables, and this one cannot work on them.
    #[error(
        "Usher {version} has changed the tables of the {service} service, and this older version cannot \
         use them: install Usher {version} or later"
    )]
    Newer {
        /// The service.
        service: &'static str,
        /// The version that changed the tables.
        version: String,
    },
    /// The tables were changed by a version that was never released.
    #[error(
        "the tables of the {service} service were made by {version}, which was never released, and no other \
         version can use them: keep using that version, or set another database_url"
    )]
    Unreleased {
        /// The service.
        service: &'static str,
        /// The version that made the tables, or a description of it.
        version: String,
    },
    /// Data of format 0 cannot be converted while an old process may write to them.
    #[error(
        "the tables of the {service} service must be converted, but other processes use them{programs}: stop \
         all processes of Usher first"
    )]
    InUse {
        /// The service.
        service: &'static str,
        /// The names of the programs in parentheses, if they are known.
        programs: String,
    },
    /// A file cannot be copied.
    #[error("{}: the backup before the upgrade failed: {cause}", path.display())]
    Copy {
        /// The copy.
        path: PathBuf,
        /// The cause.
        cause: String,
    },
    /// A row refers to another one that does not exist.
    #[error("after the upgrade, rows of the table {table} would refer to missing rows of {parent}")]
    BrokenReference {
        /// The table with the reference.
        table: String,
        /// The table that it refers to.
        parent: String,
    },
    /// An SQLite file cannot be used.
    #[error("{}: {cause}", path.display())]
    File {
        /// The file.
        path: PathBuf,
        /// The cause.
        cause: String,
    },
    /// PostgreSQL cannot be used with these settings. The text says why, and what to do.
    #[error("{0}")]
    Refused(String),
    /// The database did not answer, or it reported an error.
    // The text has that of the source. With a source, it would be printed twice.
    #[error("{0}")]
    Database(DbErr),
}

impl From<DbErr> for MigrationError {
    fn from(error: DbErr) -> Self {
        Self::Database(error)
    }
}

impl MigrationError {
    /// Names the file of an embedded database in an error of SQLite, which does not.
    pub(super) fn naming(self, file: Option<PathBuf>) -> Self {
        use DbErr::{Conn, Custom, Exec, Query};
        match (self, file) {
            (Self::Database(error), Some(path)) => {
                let cause = match &error {
                    Conn(RuntimeErr::SqlxError(inner))
                    | Exec(RuntimeErr::SqlxError(inner))
                    | Query(RuntimeErr::SqlxError(inner)) => inner
                        .as_database_error()
                        .map_or_else(|| inner.to_string(), |error| error.message().to_owned()),
                    Custom(text) => text.clone(),
                    _ => error.to_string(),
                };
                Self::File { path, cause }
            }
            (error, _) => error,
        }
    }
}

impl fmt::Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { service, from, to } = self;
        write!(f, "{service}: ")?;
        match from {
            None => write!(f, "the tables would be created, in format {to}"),
            Some(from) if from == to => write!(f, "up to date, in format {to}"),
            Some(from) => write!(f, "the tables would be upgraded from format {from} to {to}"),
        }
    }
}

impl fmt::Display for Migration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { service, from, to, kept } = self;
        write!(f, "{service}: ")?;
        match from {
            None => f.write_str("tables created")?,
            Some(from) if from == to => f.write_str("up to date")?,
            Some(from) => write!(f, "upgraded from format {from} to {to}")?,
        }
        match kept {
            None => Ok(()),
            Some(BackupLocation::File(path)) => {
                write!(f, "; for 14 days, the old data are in {}", path.display())
            }
            Some(BackupLocation::Schema(name)) => write!(
                f,
                "; the old data are in the schema {name}. To delete them, execute: \
                 `DROP SCHEMA \"{name}\" CASCADE`"
            ),
        }
    }
}
