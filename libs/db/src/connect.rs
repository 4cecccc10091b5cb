//! Connects to the database of a service, on PostgreSQL or SQLite.

use std::{
    collections::BTreeMap,
    fmt,
    path::{Path, PathBuf},
    sync::{Arc, PoisonError},
    time::Duration,
};

use futures::future::BoxFuture;
use kernel::{Malformed, Time};
use sea_orm::{
    ConnectOptions, ConnectionTrait as _, DatabaseConnection, DbBackend, DbErr, Statement,
};
use sqlx::sqlite::{SqliteJournalMode, SqliteSynchronous};
use tokio::sync::Notify;

use crate::{
    Connection, Executed, Transaction,
    connection::{Observer, Target},
    hosts::{Hosts, postgres_url::PostgresUrl},
    pool::{ANSWER_TIMEOUT, Pool},
    refused::LastRefusal,
    transaction::Published,
};

const EXPECTED: &str = "postgres://USER:PASSWORD@HOST[,HOST…]/DATABASE or sqlite:DIRECTORY";

/// The location of the services' tables.
#[derive(Clone, PartialEq, Eq)]
pub enum DatabaseUrl {
    /// `postgres://user:password@host:port/database`. Each service uses the schema that has its name.
    ///
    /// With several hosts, separated by commas, the one that accepts writes is used.
    Postgres(String),
    /// `sqlite:DIRECTORY`, embedded. Each service uses the file in it that has its name.
    Sqlite(PathBuf),
}

impl DatabaseUrl {
    /// Parses the setting `database_url`.
    pub fn parse(text: &str) -> Result<Self, Malformed> {
        match text.split_once(':') {
            Some(("postgres" | "postgresql", _)) if Hosts::parse(text, "").is_some() => {
                Ok(Self::Postgres(text.to_owned()))
            }
            Some(("sqlite", directory)) if !directory.is_empty() => {
                Ok(Self::Sqlite(PathBuf::from(directory)))
            }
            _ => Err(Malformed(EXPECTED)),
        }
    }

    /// Returns a warning for each parameter that does not do what it says. None has a value in it.
    pub fn warnings(&self) -> Vec<String> {
        let Self::Postgres(url) = self else { return Vec::new() };
        PostgresUrl::parse(url).map(|url| url.warnings()).unwrap_or_default()
    }

    /// Returns the password, unless all hosts are on this machine.
    pub fn remote_password(&self) -> Option<String> {
        let Self::Postgres(url) = self else { return None };
        PostgresUrl::parse(url)?.remote_password().map(Into::into)
    }

    /// Returns the file of a service, if the database is embedded.
    pub(crate) fn file(&self, service: &str) -> Option<PathBuf> {
        match self {
            Self::Postgres(_) => None,
            Self::Sqlite(directory) => Some(file(directory, service)),
        }
    }
}

/// Hides the URL of PostgreSQL, which holds passwords.
impl fmt::Debug for DatabaseUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Postgres(_) => f.write_str("Postgres(..)"),
            Self::Sqlite(directory) => write!(f, "Sqlite({directory:?})"),
        }
    }
}

/// The database engine. Only this crate distinguishes engines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    /// A PostgreSQL server.
    Postgres,
    /// A file, in this process.
    Sqlite,
}

/// The database of one service. Clones share the connections.
#[derive(Clone)]
pub struct Database {
    pools: Pools,
    reader: Arc<Connection>,
    custom_reader: Arc<Connection>,
    writer: Arc<Connection>,
    published: Arc<Published>,
}

#[derive(Clone)]
enum Pools {
    Postgres(Arc<Pool>),
    /// `writer` is a single connection, for which callers queue: SQLite has one writer at a time, and lets others
    /// only try again after a pause. Some would never get their turn.
    Sqlite {
        reader: DatabaseConnection,
        writer: DatabaseConnection,
    },
}

impl Database {
    fn new(
        pools: Pools,
        observer: Option<Observer>,
        published: Arc<Published>,
        last_refusal: Arc<LastRefusal>,
    ) -> Self {
        let connection =
            |target| Arc::new(Connection::new(target, observer.clone(), last_refusal.clone()));
        let targets = match &pools {
            Pools::Postgres(pool) => [pool, pool].map(|pool| Target::Postgres(pool.clone())),
            Pools::Sqlite { reader, writer } => {
                [reader, writer].map(|pool| Target::Sqlite(pool.clone()))
            }
        };
        let [reader, writer] = targets.map(connection);
        let custom_reader = match &pools {
            Pools::Postgres(pool) => connection(Target::PostgresCustomPlans(pool.clone())),
            Pools::Sqlite { .. } => reader.clone(),
        };
        Self { pools, reader, custom_reader, writer, published }
    }

    /// Returns this connection with an observer that is called after each statement.
    pub fn observed(self, observer: impl Fn(&Executed<'_>) + Send + Sync + 'static) -> Self {
        let last_refusal = self.writer.last_refusal.clone();
        Self::new(self.pools, Some(Arc::new(observer)), self.published, last_refusal)
    }

    /// Opens a pool of at most `pool` connections.
    ///
    /// PostgreSQL is connected on first use, and again after a connection is lost. The server ends a statement
    /// after 10 s, and the client gives up after 12 s. The wait for a free connection ends after 5 s, and for
    /// SQLite's only writer after 60 s.
    pub async fn connect(url: &DatabaseUrl, service: &str, pool: u32) -> Result<Self, DbErr> {
        let pools = match url {
            DatabaseUrl::Postgres(url) => postgres(url, service, pool, ANSWER_TIMEOUT)?,
            DatabaseUrl::Sqlite(directory) => {
                let writer = open_sqlite(sqlite(directory, service, &[])?).await?;
                let mut reader = sqlite(directory, service, &[("query_only", "ON")])?;
                // Each reader has a thread and its own caches. It never waits for a network, so two for each core are
                // enough, and more would only take memory.
                let cores =
                    std::thread::available_parallelism().map_or(2, |cores| cores.get().max(2));
                let readers = pool.min(u32::try_from(2 * cores).unwrap_or(pool));
                reader.max_connections(readers).acquire_timeout(Duration::from_secs(5));
                Pools::Sqlite { reader: open_sqlite(reader).await?, writer }
            }
        };
        Ok(Self::new(pools, None, Arc::default(), Arc::default()))
    }

    /// Opens one connection for a migration or other long work. The client waits for answers without a limit.
    ///
    /// On SQLite it does not check the references between tables. Otherwise replacing a table would delete all
    /// rows that refer to it, and this cannot be changed within a transaction.
    pub async fn connect_to_migrate(url: &DatabaseUrl, service: &str) -> Result<Self, DbErr> {
        let pools = match url {
            DatabaseUrl::Postgres(url) => postgres(url, service, 1, Duration::MAX)?,
            DatabaseUrl::Sqlite(directory) => {
                let options = sqlite(directory, service, &[("foreign_keys", "OFF")])?;
                let writer = open_sqlite(options).await?;
                Pools::Sqlite { reader: writer.clone(), writer }
            }
        };
        Ok(Self::new(pools, None, Arc::default(), Arc::default()))
    }

    /// The connections for reads outside a transaction. On SQLite, they refuse to write.
    pub fn read(&self) -> &Connection {
        &self.reader
    }

    /// The connections for reads whose best plan depends on their values, such as a filter by a role that may be rare.
    ///
    /// After five runs, PostgreSQL would keep a generic plan for an average organisation. Here it plans each statement
    /// again, which also costs two more round trips.
    pub fn read_with_custom_plans(&self) -> &Connection {
        &self.custom_reader
    }

    /// True if one statement can write several tables, with [`crate::cte`].
    pub fn has_writable_ctes(&self) -> bool {
        self.engine() == Engine::Postgres
    }

    /// The connections for a single statement that writes.
    pub fn write(&self) -> &Connection {
        &self.writer
    }

    /// Begins a transaction for writing.
    ///
    /// SQLite takes its only write lock here, because it ignores row locks. PostgreSQL runs at READ
    /// COMMITTED: a row can change after it was read. So lock the row, or repeat the condition in the update.
    pub async fn begin(&self) -> Result<Transaction, DbErr> {
        self.begin_for(1).await
    }

    /// Begins a transaction that serves a number of calls.
    ///
    /// If there are several, a statement fails after it has waited 100 ms for a lock. So a lock that concerns one
    /// call does not hold up the others.
    pub async fn begin_for(&self, calls: usize) -> Result<Transaction, DbErr> {
        let sql = if calls > 1 { "BEGIN; SET LOCAL lock_timeout = '100ms'" } else { "BEGIN" };
        Ok(Transaction::new(self.writer.begin(sql).await?, self.published.clone()))
    }

    /// Succeeds if the database answers.
    pub async fn ping(&self) -> Result<(), DbErr> {
        self.reader.execute_unprepared("SELECT 1").await.map(|_| ())
    }

    /// Returns the time on PostgreSQL's clock. SQLite has no clock of its own, so it returns `None`.
    pub async fn server_time(&self) -> Result<Option<Time>, DbErr> {
        if self.engine() == Engine::Sqlite {
            return Ok(None);
        }
        let select = Statement::from_string(DbBackend::Postgres, "SELECT clock_timestamp()");
        let row = self.reader.query_one_raw(select).await?;
        row.map(|row| row.try_get_by_index(0)).transpose()
    }

    /// Closes the connections.
    pub async fn close(&self) {
        match &self.pools {
            Pools::Postgres(pool) => pool.close().await,
            Pools::Sqlite { reader, writer } => {
                let _ = reader.close_by_ref().await;
                let _ = writer.close_by_ref().await;
            }
        }
    }

    /// The signal that a transaction with published events has committed.
    pub fn committed(&self) -> &Notify {
        &self.published.signal
    }

    /// Returns the number of events that were published since the process started, by routing key.
    pub fn published(&self) -> BTreeMap<String, u64> {
        self.published.counts.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Returns how many connections are in use, and how many there can be.
    pub fn connections(&self) -> [u32; 2] {
        match &self.pools {
            Pools::Postgres(pool) => pool.connections(),
            Pools::Sqlite { reader, .. } => {
                let pool = reader.get_sqlite_connection_pool();
                let idle = u32::try_from(pool.num_idle()).unwrap_or(u32::MAX);
                [pool.size().saturating_sub(idle), pool.options().get_max_connections()]
            }
        }
    }

    /// Returns true if other processes may run on this database. SQLite has only one.
    pub fn may_be_shared(&self) -> bool {
        self.engine() == Engine::Postgres
    }

    pub(crate) fn engine(&self) -> Engine {
        match self.pools {
            Pools::Postgres(_) => Engine::Postgres,
            Pools::Sqlite { .. } => Engine::Sqlite,
        }
    }
}

/// Returns the file of a service's embedded database.
fn file(directory: &Path, service: &str) -> PathBuf {
    directory.join(format!("{service}.db"))
}

fn open_sqlite(options: ConnectOptions) -> BoxFuture<'static, Result<DatabaseConnection, DbErr>> {
    Box::pin(sea_orm::Database::connect(options))
}

fn postgres(url: &str, service: &str, size: u32, timeout: Duration) -> Result<Pools, DbErr> {
    let malformed = || DbErr::Custom(format!("expected {EXPECTED}"));
    let hosts = Hosts::parse(url, service).ok_or_else(malformed)?;
    let timeout = if fault::is_off("answer-timeout") { Duration::MAX } else { timeout };
    Ok(Pools::Postgres(Pool::new(hosts, size, timeout)))
}

/// Returns the options for one connection, and creates the folder.
fn sqlite(
    directory: &Path,
    service: &str,
    pragmas: &'static [(&str, &str)],
) -> Result<ConnectOptions, DbErr> {
    std::fs::create_dir_all(directory)
        .map_err(|error| DbErr::Custom(format!("{}: {error}", directory.display())))?;
    let file = file(directory, service);
    // A change that was confirmed to a caller must survive a power cut.
    let synchronous = match fault::is_off("fsync") {
        false => SqliteSynchronous::Full,
        true => SqliteSynchronous::Off,
    };
    let mut options = ConnectOptions::new("sqlite:");
    options.map_sqlx_sqlite_opts(move |options| {
        let options = options
            .filename(&file)
            .create_if_missing(true)
            .journal_mode(SqliteJournalMode::Wal)
            .synchronous(synchronous)
            // Otherwise erased personal data stays readable in the file's free space.
            .pragma("secure_delete", "ON")
            .busy_timeout(Duration::from_secs(5));
        pragmas.iter().fold(options, |options, (name, value)| options.pragma(*name, *value))
    });
    options
        .max_connections(1)
        .min_connections(1)
        .acquire_timeout(Duration::from_secs(60))
        .test_before_acquire(false)
        .sqlx_logging(false)
        // A connection to a file needs no renewal.
        .idle_timeout(None)
        .max_lifetime(None);
    Ok(options)
}
