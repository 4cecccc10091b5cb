//! The connection pool for PostgreSQL, in which every wait has a time limit.
//!
//! sqlx's pool pings each returned connection without a time limit. A primary that goes silent then holds every
//! slot until TCP gives up, a quarter of an hour later. The ping also doubles the round trips of a single statement.

use std::{
    io, mem,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use futures::future::{BoxFuture, join_all};
use sea_orm::{ConnAcquireErr, DbErr, RuntimeErr};
use sqlx::{Connection as _, Executor as _, PgConnection};
use tokio::{
    runtime::Handle,
    sync::{OwnedSemaphorePermit, Semaphore},
    time::{Instant, timeout, timeout_at},
};

use crate::hosts::Hosts;

/// Time to get a free or new connection to PostgreSQL.
const ACQUIRE_TIMEOUT: Duration = Duration::from_secs(5);
/// Time for PostgreSQL to respond before it counts as unavailable. A working server cancels the statement earlier.
pub(crate) const ANSWER_TIMEOUT: Duration = Duration::from_secs(12);
const CLOSE_WAIT: Duration = Duration::from_secs(1);
/// Internal: lifetime of a connection to PostgreSQL. Its process on the server grows with time.
const CONNECTION_LIFETIME: Duration = Duration::from_secs(30 * 60);
/// Internal: idle time after which a surplus connection to PostgreSQL is closed. A firewall might otherwise forget it.
const IDLE_TIMEOUT: Duration = Duration::from_secs(120);
/// Idle time after which a connection is pinged before its next use. A load balancer may have closed it.
const PING_AFTER: Duration = Duration::from_secs(5);
/// Internal: time for an idle connection to PostgreSQL to answer a ping, before it is replaced.
const PING_TIMEOUT: Duration = Duration::from_secs(1);
/// The shortest time between two refused writes that retire connections. A server can be read-only for long.
const REFUSAL_INTERVAL: Duration = Duration::from_secs(5);

/// The connections of one service.
pub(crate) struct Pool {
    hosts: Hosts,
    size: u32,
    slots: Arc<Semaphore>,
    answer_timeout: Duration,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// The most recently used connection is last, and is taken first.
    idle: Vec<Pooled>,
    /// Connections that were opened until then may lead to a former primary.
    retired_until: Option<Instant>,
    last_refusal: Option<Instant>,
    /// True after an unanswered statement, until the server shows that no commit waits for a standby.
    may_be_stalled: bool,
}

struct Pooled {
    connection: PgConnection,
    opened_at: Instant,
    used_at: Instant,
}

impl Pool {
    /// Creates a pool that connects on first use.
    pub(crate) fn new(hosts: Hosts, size: u32, answer_timeout: Duration) -> Arc<Self> {
        let slots = Arc::new(Semaphore::new(size as usize));
        Arc::new(Self { hosts, size, slots, answer_timeout, state: Mutex::default() })
    }

    /// Takes an idle connection, or opens one.
    pub(crate) async fn acquire(self: &Arc<Self>) -> Result<Lease, DbErr> {
        let deadline = Instant::now() + ACQUIRE_TIMEOUT;
        let slot = timeout_at(deadline, self.slots.clone().acquire_owned())
            .await
            .map_err(|_| DbErr::ConnectionAcquire(ConnAcquireErr::Timeout))?
            .map_err(|_| DbErr::ConnectionAcquire(ConnAcquireErr::ConnectionClosed))?;
        let pooled = match self.take_idle(deadline).await {
            Some(pooled) => pooled,
            None => {
                let now = Instant::now();
                let connection = Box::pin(self.connect(deadline)).await?;
                Pooled { connection, opened_at: now, used_at: now }
            }
        };
        let held = Some((pooled, slot));
        Ok(Lease { pool: self.clone(), held, unfinished_since: None, in_transaction: false })
    }

    /// Takes the most recently used connection, unless it was lost while idle.
    async fn take_idle(&self, deadline: Instant) -> Option<Pooled> {
        let mut pooled = self.state().idle.pop()?;
        if pooled.used_at.elapsed() < PING_AFTER {
            return Some(pooled);
        }
        let deadline = deadline.min(Instant::now() + PING_TIMEOUT);
        if let Ok(Ok(())) = Box::pin(timeout_at(deadline, pooled.connection.ping())).await {
            return Some(pooled);
        }
        // Those that were idle for longer are lost, too.
        self.state().idle.retain(|it| it.used_at > pooled.used_at);
        None
    }

    /// Opens a connection, unless the server's commits wait for a synchronous standby that is gone.
    ///
    /// The process of such a commit outlives its connection. Each new connection would leave one more behind, until
    /// the server lets nobody in. Ending them would make commits visible that no standby has.
    async fn connect(&self, deadline: Instant) -> Result<PgConnection, DbErr> {
        const STALLED: &str = "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep' \
            AND usename = current_user AND query_start < now() - interval '10 s'";
        let mut connection = self.hosts.connect(deadline).await?;
        if !self.state().may_be_stalled {
            return Ok(connection);
        }
        let failure = match timeout_at(deadline, connection.fetch_optional(STALLED)).await {
            Ok(Ok(Some(_))) => "commits wait for a synchronous standby that does not answer",
            Err(_) => "PostgreSQL did not answer in time",
            // A user who may not read the view gets no such protection.
            Ok(Ok(None) | Err(_)) => {
                self.state().may_be_stalled = false;
                return Ok(connection);
            }
        };
        let _ = timeout(CLOSE_WAIT, connection.close()).await;
        Err(DbErr::Conn(RuntimeErr::Internal(failure.to_owned())))
    }

    /// Returns how many connections are in use, and how many there can be.
    pub(crate) fn connections(&self) -> [u32; 2] {
        [self.size - self.slots.available_permits() as u32, self.size]
    }

    /// Closes the idle connections, and the others when they return.
    pub(crate) async fn close(&self) {
        self.slots.close();
        let idle = mem::take(&mut self.state().idle);
        join_all(idle.into_iter().map(close)).await;
    }

    fn release(&self, pooled: Pooled) {
        let mut state = self.state();
        state.idle.push(Pooled { used_at: Instant::now(), ..pooled });
        self.close_outdated(&mut state);
    }

    /// Stops using the connections that were opened until `time`.
    fn retire(&self, time: Instant) {
        let mut state = self.state();
        state.retired_until = state.retired_until.max(Some(time));
        self.close_outdated(&mut state);
    }

    /// Retires all connections, because the server refuses writes. A former primary keeps its connections open.
    fn note_read_only(&self) {
        let (now, mut state) = (Instant::now(), self.state());
        if state.last_refusal.is_none_or(|last| now - last >= REFUSAL_INTERVAL) {
            state.last_refusal = Some(now);
            drop(state);
            self.retire(now);
        }
    }

    fn note_unanswered(&self, sent_at: Instant) {
        tracing::warn!("PostgreSQL did not answer in time, so its older connections are retired");
        self.state().may_be_stalled = true;
        self.retire(sent_at);
    }

    fn close_outdated(&self, state: &mut State) {
        let (now, retired_until) = (Instant::now(), state.retired_until);
        let is_outdated = |it: &mut Pooled| {
            self.slots.is_closed()
                || Some(it.opened_at) <= retired_until
                || now - it.opened_at >= CONNECTION_LIFETIME
                || now - it.used_at >= IDLE_TIMEOUT
        };
        state.idle.extract_if(.., is_outdated).for_each(|pooled| spawn(close(pooled)));
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A connection that is in use. When it is dropped, an open transaction is rolled back, and it returns to its pool.
pub(crate) struct Lease {
    pool: Arc<Pool>,
    /// `None` after the server did not answer.
    held: Option<(Pooled, OwnedSemaphorePermit)>,
    /// When the last statement was sent, unless it has succeeded.
    unfinished_since: Option<Instant>,
    in_transaction: bool,
}

impl Lease {
    /// Sends a statement, and waits for its answer.
    pub(crate) async fn run<T>(
        &mut self,
        send: impl FnOnce(&mut PgConnection) -> BoxFuture<'_, sqlx::Result<T>>,
    ) -> sqlx::Result<T> {
        let (pooled, _) = self.held.as_mut().ok_or_else(unanswered)?;
        let sent_at = *self.unfinished_since.insert(Instant::now());
        let Ok(answer) = timeout(self.pool.answer_timeout, send(&mut pooled.connection)).await
        else {
            self.pool.note_unanswered(sent_at);
            self.held = None;
            return Err(unanswered());
        };
        match &answer {
            Ok(_) => self.unfinished_since = None,
            Err(sqlx::Error::Database(error)) if error.code().as_deref() == Some("25006") => {
                self.pool.note_read_only();
            }
            Err(_) => {}
        }
        answer
    }

    /// Begins a transaction with `BEGIN`, and any further statements in the same message.
    pub(crate) async fn begin(&mut self, sql: &'static str) -> sqlx::Result<()> {
        // If the caller goes away now, the server may begin the transaction all the same.
        self.in_transaction = true;
        self.run(|connection| connection.execute(sql)).await.map(drop)
    }

    pub(crate) async fn commit(mut self) -> sqlx::Result<()> {
        self.run(|connection| connection.execute("COMMIT")).await?;
        self.in_transaction = false;
        Ok(())
    }
}

impl Drop for Lease {
    fn drop(&mut self) {
        let Some((mut pooled, slot)) = self.held.take() else { return };
        if self.unfinished_since.is_none() && !self.in_transaction {
            return self.pool.release(pooled);
        }
        // The server may still work on a statement, so the slot stays taken until it has answered.
        let (pool, in_transaction) = (self.pool.clone(), self.in_transaction);
        let sent_at = self.unfinished_since.unwrap_or_else(Instant::now);
        let limit = pool.answer_timeout.saturating_sub(sent_at.elapsed()).max(ACQUIRE_TIMEOUT);
        spawn(async move {
            let reset = async {
                match in_transaction {
                    true => pooled.connection.execute("ROLLBACK").await.map(drop),
                    false => pooled.connection.ping().await,
                }
            };
            match timeout(limit, reset).await {
                Ok(Ok(())) => pool.release(pooled),
                // This is the error of the abandoned statement, or the end of the connection.
                Ok(Err(sqlx::Error::Database(_))) => close(pooled).await,
                // A failover or a restart has probably closed the older connections, too.
                Ok(Err(_)) => pool.retire(sent_at),
                Err(_) => pool.note_unanswered(sent_at),
            }
            drop(slot);
        });
    }
}

fn unanswered() -> sqlx::Error {
    io::Error::new(io::ErrorKind::TimedOut, "PostgreSQL did not answer in time").into()
}

async fn close(pooled: Pooled) {
    let _ = timeout(CLOSE_WAIT, pooled.connection.close()).await;
}

/// Without a runtime, the work is dropped, which closes its connection.
fn spawn(work: impl Future<Output = ()> + Send + 'static) {
    if let Ok(runtime) = Handle::try_current() {
        runtime.spawn(work);
    }
}
