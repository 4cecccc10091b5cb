//! The connection to Redis. It is replaced when the server is gone, silent, or no longer the primary.
//!
//! Besides the commands for counters and marks, an ACL must allow `SELECT` for a database other than 0, `ROLE` with
//! Sentinel, and `CLUSTER SLOTS` in a cluster. `INFO` and `CLUSTER INFO` only check the eviction policy and the shards.

use std::{
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::{Duration, Instant},
};

use futures::future::BoxFuture;
use redis::{
    Arg, AsyncConnectionConfig, Client, ErrorKind, FromRedisValue, Pipeline, RedisError,
    RedisResult, ServerErrorKind, aio::MultiplexedConnection,
};

use crate::primary::Primary;

/// Time to connect to Redis, and for each of its responses.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(1);
/// The shortest time between two connection attempts. Without a connection, commands fail at once meanwhile.
const RECONNECT_INTERVAL: Duration = Duration::from_millis(500);
/// Internal: keys of a failed Redis request that the health check tries again.
const MAX_FAILED_KEYS: usize = 16;

pub(crate) struct Connection {
    /// Its lock is held during a connection attempt.
    primary: tokio::sync::Mutex<Primary>,
    state: Mutex<State>,
    /// The keys of the last request that failed, until the server accepts them.
    failed_keys: Mutex<Vec<Vec<u8>>>,
}

enum State {
    New,
    Open { connection: Arc<MultiplexedConnection>, since: Instant },
    Lost { error: RedisError, retry_at: Instant },
    Unreachable { error: RedisError, retry_at: Instant },
}

impl Connection {
    pub(crate) fn new(primary: Primary) -> Self {
        Self {
            primary: primary.into(),
            state: Mutex::new(State::New),
            failed_keys: Mutex::default(),
        }
    }

    /// Sends commands in one request.
    pub(crate) async fn query<T: FromRedisValue>(&self, commands: &Pipeline) -> RedisResult<T> {
        let used = match self.current() {
            Some(connection) => connection?,
            None => self.connect().await?,
        };
        let answer = commands.query_async(&mut (*used).clone()).await;
        if let Err(error) = &answer
            && needs_reconnect(error)
            && let mut state = self.state()
            && let State::Open { connection, since } = &*state
            && Arc::ptr_eq(connection, &used)
        {
            *state = State::Lost { error: error.clone(), retry_at: *since + RECONNECT_INTERVAL };
        }
        if answer.is_err() {
            *self.failed_keys() = keys_of(commands);
        }
        answer
    }

    /// Tries the keys of the last failed request again, without changing them.
    pub(crate) async fn retry_failed_keys(&self) -> RedisResult<()> {
        // A script needs the permission to write its keys, even if it only reads them.
        const SCRIPT: &str = "redis.call('GET', KEYS[1])";
        let keys = self.failed_keys().clone();
        if keys.is_empty() {
            return Ok(());
        }
        let mut calls = redis::pipe();
        for key in &keys {
            calls.cmd("EVAL").arg(SCRIPT).arg(1).arg(key.as_slice());
        }
        self.query::<()>(&calls).await?;
        self.failed_keys().retain(|key| !keys.contains(key));
        Ok(())
    }

    /// Returns the open connection or the last error. Returns `None` if it is time to connect.
    fn current(&self) -> Option<RedisResult<Arc<MultiplexedConnection>>> {
        match &*self.state() {
            State::New => None,
            State::Open { connection, .. } => Some(Ok(connection.clone())),
            State::Lost { error, retry_at } | State::Unreachable { error, retry_at } => {
                (Instant::now() < *retry_at).then(|| Err(error.clone()))
            }
        }
    }

    fn connect(&self) -> BoxFuture<'_, RedisResult<Arc<MultiplexedConnection>>> {
        Box::pin(async move {
            let mut primary = match self.primary.try_lock() {
                Ok(primary) => primary,
                Err(_) => {
                    // During an outage, only one caller at a time waits for the server.
                    if let State::Unreachable { error, .. } = &*self.state() {
                        return Err(error.clone());
                    }
                    self.primary.lock().await
                }
            };
            if let Some(outcome) = self.current() {
                return outcome;
            }
            let outcome = primary.connect().await.map(Arc::new);
            let now = Instant::now();
            *self.state() = match outcome.clone() {
                Ok(connection) => State::Open { connection, since: now },
                Err(error) => State::Unreachable { error, retry_at: now + RECONNECT_INTERVAL },
            };
            outcome
        })
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn failed_keys(&self) -> MutexGuard<'_, Vec<Vec<u8>>> {
        self.failed_keys.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns the first keys of a request. All of Usher's keys have the same prefix.
fn keys_of(commands: &Pipeline) -> Vec<Vec<u8>> {
    let arguments = commands.cmd_iter().flat_map(|command| command.args_iter());
    let keys = arguments.filter_map(|argument| match argument {
        Arg::Simple(bytes) if bytes.starts_with(b"usher:") => Some(bytes.to_vec()),
        _ => None,
    });
    keys.take(MAX_FAILED_KEYS).collect()
}

/// Connects to one server.
pub(crate) async fn open(client: &Client) -> RedisResult<MultiplexedConnection> {
    // Nagle's algorithm would hold a command back until Redis has acknowledged the previous one.
    let server = client.get_connection_info().clone();
    let tcp = server.tcp_settings().clone().set_nodelay(true);
    let client = Client::open(server.set_tcp_settings(tcp))?;
    let config = AsyncConnectionConfig::new()
        .set_connection_timeout(Some(RESPONSE_TIMEOUT))
        .set_response_timeout(Some(RESPONSE_TIMEOUT));
    client.get_multiplexed_async_connection_with_config(&config).await
}

fn needs_reconnect(error: &RedisError) -> bool {
    let is_former_primary = error.is_timeout() || is_replica(error) || error.is_cluster_error();
    error.is_unrecoverable_error() || (is_former_primary && !fault::is_off("reconnect"))
}

/// Returns true if the server has refused a command because it is a replica.
pub(crate) fn is_replica(error: &RedisError) -> bool {
    matches!(error.kind(), ErrorKind::Server(ServerErrorKind::ReadOnly | ServerErrorKind::MasterDown))
        // Redis 6 wraps the error of a script.
        || error.to_string().contains("READONLY")
}
