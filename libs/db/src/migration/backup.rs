//! The backup of an SQLite file that is made before a migration.

use std::{
    fs,
    io::{self, ErrorKind},
    os::unix::fs::OpenOptionsExt as _,
    path::{Path, PathBuf},
};

use kernel::{Duration, Time};
use sea_orm::{ConnectionTrait as _, DbErr, Statement};

use super::MigrationError;
use crate::Database;

/// Retention of the copy that a migration makes of an SQLite file.
const BACKUP_RETENTION: Duration = Duration::days(14);

/// Deletes the copies of a service's file that are older than [`BACKUP_RETENTION`], because no erasure reaches them.
pub fn prune_backups(folder: &Path, service: &str, now: Time) -> Result<(), DbErr> {
    let prune = || -> io::Result<()> {
        for path in copies(folder, service)? {
            if Time::from(fs::metadata(&path)?.modified()?) <= now - BACKUP_RETENTION {
                fs::remove_file(path)?;
            }
        }
        Ok(())
    };
    prune().map_err(|error| DbErr::Custom(format!("{service}-format-*.db is not deleted: {error}")))
}

/// Returns the copies of a service's file, with the logs that SQLite has put beside them.
fn copies(folder: &Path, service: &str) -> io::Result<Vec<PathBuf>> {
    let prefix = format!("{service}-format-");
    let mut copies = Vec::new();
    for entry in fs::read_dir(folder)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        let is_sqlite = [".db", ".db-wal", ".db-shm"].iter().any(|end| name.ends_with(end));
        if name.starts_with(&prefix) && is_sqlite {
            copies.push(folder.join(name));
        }
    }
    Ok(copies)
}

/// A copy of a service's file, in the same folder.
pub(super) struct Backup {
    path: PathBuf,
}

impl Backup {
    /// Copies the file, with everything that is still in its log. Only the owner can read the copy.
    pub(super) async fn make(
        database: &Database,
        folder: &Path,
        service: &str,
        format: i32,
    ) -> Result<Self, MigrationError> {
        let prefix = format!("{service}-format-");
        let mut path = folder.join(format!("{prefix}{format}.db"));
        let mut number = 1;
        // SQLite writes into an empty file, and keeps its mode.
        let mut options = fs::OpenOptions::new();
        options.write(true).create_new(true).mode(0o600);
        let file = loop {
            match options.open(&path) {
                Ok(file) => break file,
                // It belongs to an earlier upgrade, until this one has succeeded, or to a simultaneous one.
                Err(error) if error.kind() == ErrorKind::AlreadyExists => {
                    number += 1;
                    path = folder.join(format!("{prefix}{format}-{number}.db"));
                }
                Err(error) => return Err(MigrationError::Copy { path, cause: error.to_string() }),
            }
        };
        let backup = Self { path };
        match backup.write(database, &file).await {
            Ok(()) => Ok(backup),
            Err(cause) => {
                backup.remove();
                Err(MigrationError::Copy { path: backup.path, cause })
            }
        }
    }

    async fn write(&self, database: &Database, file: &fs::File) -> Result<(), String> {
        self.execute(database, "VACUUM INTO $1", []).await?;
        file.sync_all().map_err(|error| error.to_string())
    }

    /// Makes the copy readable as a schema, on this connection.
    pub(super) async fn attach(
        &self,
        database: &Database,
        schema: &str,
    ) -> Result<(), MigrationError> {
        let attached = self.execute(database, "ATTACH DATABASE $1 AS $2", [schema.into()]).await;
        attached.map_err(|cause| MigrationError::Copy { path: self.path.clone(), cause })
    }

    /// Executes a statement whose first value is the path of the copy.
    async fn execute<const N: usize>(
        &self,
        database: &Database,
        statement: &str,
        values: [sea_orm::Value; N],
    ) -> Result<(), String> {
        let path = self.path.to_str().ok_or("its path is not UTF-8")?;
        let values = std::iter::once(path.into()).chain(values);
        let backend = database.read().get_database_backend();
        let statement = Statement::from_sql_and_values(backend, statement, values);
        let executed = database.write().execute_raw(statement).await;
        executed.map(|_| ()).map_err(|error| error.to_string())
    }

    /// Deletes the copies of earlier upgrades, and returns the path of this one.
    pub(super) fn keep_only(self, folder: &Path, service: &str) -> PathBuf {
        // A copy that stays now is pruned later.
        for path in copies(folder, service).into_iter().flatten().filter(|path| *path != self.path)
        {
            let _ = fs::remove_file(path);
        }
        self.path
    }

    /// Deletes the copy, because nothing has changed.
    pub(super) fn remove(&self) {
        let _ = fs::remove_file(&self.path);
    }
}
