//! Opens connections to PostgreSQL. Among several hosts, it finds the primary, also after a failover.

pub(crate) mod postgres_url;

use std::{
    io::ErrorKind,
    sync::atomic::{AtomicUsize, Ordering},
    time::Duration,
};

use futures::{StreamExt as _, stream::FuturesUnordered};
use sea_orm::{ConnAcquireErr, DbErr, RuntimeErr};
use sqlx::{
    ConnectOptions as _, Connection as _, Executor as _, PgConnection, postgres::PgConnectOptions,
};
use tokio::time::{Instant, sleep, timeout_at};

use self::postgres_url::PostgresUrl;

/// The head start of each host over the next one, and the delay before a host is retried.
const RETRY_DELAY: Duration = Duration::from_millis(250);
/// Time after which PostgreSQL cancels a statement.
const STATEMENT_TIMEOUT: Duration = Duration::from_secs(10);
/// The settings that end slow statements and abandoned transactions, with the seconds that each connection asks for.
pub const TIME_LIMITS: [(&str, u64); 2] = [
    ("statement_timeout", STATEMENT_TIMEOUT.as_secs()),
    ("idle_in_transaction_session_timeout", 30),
];
/// The number of statements that a connection keeps prepared. The five most used pages alone have about 90.
const PREPARED_STATEMENTS: usize = 250;
/// With the default cost, which is for hard disks, a few keys make PostgreSQL read thousands of rows. JIT compilation
/// takes longer than Usher's statements run. These are no startup options, because PgBouncer refuses unknown ones.
const PLANNER_SETTINGS: &str = "SET random_page_cost = 1.1; SET jit = off";

/// The hosts in `database_url`.
pub(crate) struct Hosts {
    url: PostgresUrl,
    options: Vec<PgConnectOptions>,
    /// The index of the host that accepted the last connection. It is tried first.
    primary: AtomicUsize,
}

impl Hosts {
    /// Parses a URL. The connections use the schema of `service`.
    pub(crate) fn parse(url: &str, service: &str) -> Option<Self> {
        let url = PostgresUrl::parse(url)?;
        let for_service = |options: PgConnectOptions| {
            let options =
                options.disable_statement_logging().statement_cache_capacity(PREPARED_STATEMENTS);
            // The upgrade gate of later releases reads this name.
            let name = format!("usher-{service} {}", env!("CARGO_PKG_VERSION"));
            options
                .application_name(&name)
                .options([
                    ("search_path", service),
                    ("default_transaction_isolation", "read committed"),
                ])
                .options(TIME_LIMITS.map(|(setting, seconds)| (setting, format!("{seconds}s"))))
        };
        let options = url.options()?.into_iter().map(for_service).collect();
        Some(Self { url, options, primary: AtomicUsize::new(0) })
    }

    /// Opens a connection. Hosts that are down, starting or standbys are tried again until the deadline.
    pub(crate) async fn connect(&self, deadline: Instant) -> Result<PgConnection, DbErr> {
        let attempt = |index: usize, delay: Duration| async move {
            if !delay.is_zero() {
                sleep(delay).await;
            }
            (index, self.connect_to(index).await)
        };
        let (first, count) = (self.primary.load(Ordering::Relaxed), self.options.len());
        let order = (0..count).map(|step| (first + step) % count);
        let mut attempts: FuturesUnordered<_> =
            order.zip(0..).map(|(index, turn)| attempt(index, RETRY_DELAY * turn)).collect();
        let (mut refusal, mut has_standby) = (None, false);
        while let Ok(Some((index, outcome))) = timeout_at(deadline, attempts.next()).await {
            match outcome {
                Ok(Some(connection)) => {
                    self.primary.store(index, Ordering::Relaxed);
                    return Ok(connection);
                }
                Ok(None) => has_standby = true,
                Err(error) if is_transient(&error) => {}
                Err(error) => {
                    refusal = Some(error);
                    continue;
                }
            }
            attempts.push(attempt(index, RETRY_DELAY));
        }
        Err(match refusal {
            Some(error) => DbErr::Conn(RuntimeErr::SqlxError(error.into())),
            None if has_standby => DbErr::Conn(RuntimeErr::Internal(
                "only read-only standbys answer, and no primary".to_owned(),
            )),
            None => DbErr::ConnectionAcquire(ConnAcquireErr::Timeout),
        })
    }

    /// Returns `None` if the host is read-only, and there are others.
    async fn connect_to(&self, index: usize) -> sqlx::Result<Option<PgConnection>> {
        let options = self.url.with_tls(self.options[index].clone(), index).await?;
        let mut connection = options.connect().await?;
        connection.execute(PLANNER_SETTINGS).await?;
        if self.options.len() > 1 {
            let read_only = sqlx::query_scalar::<_, String>("SHOW transaction_read_only");
            if read_only.fetch_one(&mut connection).await? == "on" {
                return connection.close().await.map(|()| None);
            }
        }
        Ok(Some(connection))
    }
}

/// Returns true if the server is not running, is starting, or has too many connections.
///
/// A load balancer without a primary accepts the connection, and then closes it.
fn is_transient(error: &sqlx::Error) -> bool {
    use ErrorKind::{
        BrokenPipe, ConnectionAborted, ConnectionRefused, ConnectionReset, UnexpectedEof,
    };
    match error {
        sqlx::Error::Io(error) => matches!(
            error.kind(),
            ConnectionRefused | ConnectionReset | ConnectionAborted | BrokenPipe | UnexpectedEof
        ),
        sqlx::Error::Database(error) => error.is_transient_in_connect_phase(),
        _ => false,
    }
}
