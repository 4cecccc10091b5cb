//! `usher backup`: copies the SQLite databases and the secret key of `usher up`, which may be running.

use std::{
    ffi::OsStr,
    fs::{self, File, Metadata, Permissions},
    io::{self, ErrorKind},
    os::unix::fs::{MetadataExt as _, PermissionsExt as _, fchown},
    path::{self, Path, PathBuf},
};

use anyhow::{Context as _, bail, ensure};
use clap::Args;
use db::{DatabaseUrl, Snapshot};
use rustix::fs::{Mode, OFlags};
use service::RawSettings;
use tokio_util::sync::CancellationToken;

use crate::{all_in_one::KEY_FILE, example, lock, migrate::TABLES, up::DEFAULT_DATA_DIR};

/// The options of `usher backup`.
#[derive(Args)]
pub struct BackupOptions {
    /// Folder for the copy. It must not exist yet, but its parent must.
    copy: PathBuf,
    /// Data folder of `usher up`, which may be running.
    #[arg(long, default_value = DEFAULT_DATA_DIR)]
    data_dir: PathBuf,
    /// TOML settings file. Environment variables override it.
    #[arg(long, env = "USHER_CONFIG")]
    config: Option<PathBuf>,
}

pub(crate) async fn run(options: BackupOptions, stop: CancellationToken) -> anyhow::Result<()> {
    let BackupOptions { copy, data_dir, config } = options;
    let raw = RawSettings::load(config.as_deref())?;
    let databases = find_databases(&data_dir, raw.text("database_url"))?;
    let name = copy.display();
    ensure!(copy.symlink_metadata().is_err(), "{name} exists already: name a new folder");
    let outcome =
        stop.run_until_cancelled(Box::pin(write_copy(&data_dir, &databases, &copy))).await;
    outcome.context("the backup was interrupted")?.context("the backup has failed")?;
    println!("The backup is in {name}.");
    if !raw.text("secret_key").is_empty() || !copy.join(KEY_FILE).exists() {
        eprintln!(
            "usher: the backup lacks the secret key: a restore also needs the setting secret_key"
        );
    }
    Ok(())
}

/// Returns the files of the databases that the installation uses.
fn find_databases(data_dir: &Path, database_url: &str) -> anyhow::Result<Vec<PathBuf>> {
    let advice = format!(
        "Back up PostgreSQL with `pg_dump --format=custom --file=usher.dump DATABASE_URL`, and keep {} or the \
         setting secret_key",
        data_dir.join(KEY_FILE).display()
    );
    let folder = match database_url {
        "" if lock::was_on_postgres(data_dir) => {
            let folder = data_dir.display();
            bail!(
                "this installation uses PostgreSQL. {advice}. To copy earlier SQLite files, set \
                 USHER_DATABASE_URL=sqlite:{folder}"
            )
        }
        "" => data_dir.to_owned(),
        url => match DatabaseUrl::parse(url).context("database_url")? {
            DatabaseUrl::Sqlite(folder) => folder,
            DatabaseUrl::Postgres(_) => bail!("this command copies only SQLite. {advice}"),
        },
    };
    let is_running = lock::lock_to_read(data_dir).is_err();
    let mut paths = Vec::new();
    for tables in TABLES {
        let path = folder.join(format!("{}.db", tables.service));
        let name = path.display();
        let Some(file) = open_if_present(&path)? else {
            bail!("{name} is missing: check --data-dir, if Usher uses SQLite. {advice}");
        };
        ensure!(file.metadata()?.len() > 0, "{name} is empty: restore it from a backup");
        // A move to PostgreSQL leaves the old files in the folder.
        ensure!(
            !is_running || lock::is_database_open(&file),
            "Usher is not using {name}: it is still starting, or has another database. {advice}"
        );
        paths.push(path);
    }
    Ok(paths)
}

/// Fills a hidden folder, which gets its name only when it is complete, checked and on the disk.
async fn write_copy(data_dir: &Path, databases: &[PathBuf], copy: &Path) -> anyhow::Result<()> {
    let copy = path::absolute(copy)?;
    let parent = copy.parent().context("the copy needs a parent folder")?;
    let parent_folder = File::open(parent).with_context(|| parent.display().to_string())?;
    let mut draft = tempfile::Builder::new()
        .prefix(".usher-incomplete-")
        .permissions(Permissions::from_mode(0o700))
        .tempdir_in(parent)?;
    // The parent's owner could swap the folder for a link, so root writes only through this handle.
    let flags = OFlags::RDONLY | OFlags::DIRECTORY | OFlags::NOFOLLOW;
    let folder = File::from(rustix::fs::open(draft.path(), flags, Mode::empty())?);
    let names: Vec<_> = databases.iter().filter_map(|path| path.file_name()).collect();

    let snapshot = Snapshot::take(databases).await?;
    let outcome = snapshot
        .files()
        .iter()
        .zip(&names)
        .try_for_each(|(file, name)| copy_file(file, &folder, name));
    snapshot.close().await;
    outcome?;
    for name in names {
        Snapshot::check_copy(&draft.path().join(name)).await?;
    }
    // The example's file keeps `usher up` from serving its public passwords to others.
    for name in [example::FILE_NAME, KEY_FILE] {
        if let Some(file) = open_if_present(&data_dir.join(name))? {
            copy_file(&file, &folder, OsStr::new(name))?;
        }
    }
    // The data folder itself may belong to root, as a volume does.
    keep_owner(&folder, &databases[0].metadata()?)?;
    folder.sync_all()?;
    fs::rename(draft.path(), &copy).with_context(|| copy.display().to_string())?;
    draft.disable_cleanup(true);
    Ok(parent_folder.sync_all()?)
}

fn open_if_present(path: &Path) -> anyhow::Result<Option<File>> {
    match File::open(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        outcome => outcome.map(Some).with_context(|| path.display().to_string()),
    }
}

/// Copies a file into a folder, with its mode and its owner.
fn copy_file(mut source: &File, folder: &File, name: &OsStr) -> anyhow::Result<()> {
    let original = source.metadata()?;
    let flags = OFlags::WRONLY | OFlags::CREATE | OFlags::EXCL;
    let created = rustix::fs::openat(folder, name, flags, Mode::RUSR | Mode::WUSR);
    let outcome = created.map(File::from).map_err(io::Error::from).and_then(|mut target| {
        target.set_permissions(Permissions::from_mode(original.mode() & 0o666))?;
        io::copy(&mut source, &mut target)?;
        keep_owner(&target, &original)?;
        target.sync_all()
    });
    outcome.with_context(|| format!("copying {}", name.display()))
}

/// Gives root's copy to the owner of the original, so that the service can open it after a restore.
fn keep_owner(copy: &File, original: &Metadata) -> io::Result<()> {
    match fchown(copy, Some(original.uid()), Some(original.gid())) {
        // Only root may give files away, and not on every file system.
        Err(error) if error.kind() == ErrorKind::PermissionDenied => Ok(()),
        outcome => outcome,
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::chown;

    use db::Database;
    use tempfile::TempDir;
    use testkit::eventually;

    use super::*;

    async fn installation() -> TempDir {
        let folder = tempfile::tempdir().unwrap();
        let url = DatabaseUrl::Sqlite(folder.path().to_owned());
        for tables in TABLES {
            Database::connect_to_migrate(&url, tables.service).await.unwrap().close().await;
        }
        folder
    }

    async fn back_up(data_dir: &Path, copy: &Path) -> Result<(), String> {
        let options = BackupOptions { copy: copy.into(), data_dir: data_dir.into(), config: None };
        run(options, CancellationToken::new()).await.map_err(|error| format!("{error:#}"))
    }

    fn files(folder: &Path) -> Vec<PathBuf> {
        fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect()
    }

    #[tokio::test]
    async fn the_copy_is_private_and_keeps_its_owner() {
        let data = installation().await;
        for name in [KEY_FILE, example::FILE_NAME] {
            fs::write(data.path().join(name), name).unwrap();
        }
        for path in files(data.path()) {
            // This succeeds only if root runs the test.
            let _ = chown(path, Some(65534), None);
        }
        let owner = data.path().join(KEY_FILE).metadata().unwrap().uid();
        let copy = data.path().join("copy");
        back_up(data.path(), &copy).await.unwrap();

        assert_eq!(copy.metadata().unwrap().mode() & 0o777, 0o700);
        assert_eq!(files(&copy).len(), 5);
        for path in [files(data.path()), files(&copy)].concat() {
            assert_eq!(path.metadata().unwrap().uid(), owner, "{path:?}");
        }
        let error = back_up(data.path(), &copy).await.unwrap_err();
        assert!(error.contains("exists already"), "{error}");
    }

    #[tokio::test]
    async fn a_failed_backup_leaves_nothing() {
        let data = installation().await;
        // The key is copied last, and a folder cannot be read as a file.
        fs::create_dir(data.path().join(KEY_FILE)).unwrap();
        let backups = tempfile::tempdir().unwrap();
        let error = back_up(data.path(), &backups.path().join("copy")).await.unwrap_err();
        assert!(error.contains(KEY_FILE), "{error}");
        assert!(files(backups.path()).is_empty());
    }

    #[tokio::test]
    async fn an_interrupted_backup_leaves_nothing() {
        let data = installation().await;
        let url = DatabaseUrl::Sqlite(data.path().to_owned());
        let database = Database::connect(&url, "identity", 1).await.unwrap();
        // The backup waits for this transaction.
        let _transaction = database.begin().await.unwrap();
        let backups = tempfile::tempdir().unwrap();
        let copy = backups.path().join("copy");
        let options = BackupOptions { copy, data_dir: data.path().into(), config: None };
        let stop = CancellationToken::new();
        let interrupt = async {
            eventually("the backup has begun", async || files(backups.path()).pop()).await;
            stop.cancel();
        };
        let (outcome, ()) = tokio::join!(run(options, stop.clone()), interrupt);
        assert_eq!(outcome.unwrap_err().to_string(), "the backup was interrupted");
        assert!(files(backups.path()).is_empty());
    }

    #[tokio::test]
    async fn postgres_is_left_to_pg_dump() {
        let data = installation().await;
        let assert_refused = |url: &str, reason: &str| {
            let error = find_databases(data.path(), url).unwrap_err().to_string();
            assert!(error.contains(reason) && error.contains("pg_dump"), "{error}");
        };
        assert_refused("postgres://usher@127.0.0.1/usher", "only SQLite");
        let address = "127.0.0.1:0".parse().unwrap();
        lock::lock(data.path(), address, address).unwrap().note_postgres().unwrap();
        assert!(!lock::was_abandoned(data.path()));
        assert_refused("", "uses PostgreSQL");
        drop(lock::lock(data.path(), address, address).unwrap());
        find_databases(data.path(), "").unwrap();
        lock::note_copy_to_postgres(data.path()).unwrap();
        assert_refused("", "uses PostgreSQL");
        find_databases(data.path(), &format!("sqlite:{}", data.path().display())).unwrap();
        let _lock = lock::lock(data.path(), address, address).unwrap();
        assert_refused("", "is not using");
        fs::remove_dir_all(data.path()).unwrap();
        assert_refused("", "is missing");
    }
}
