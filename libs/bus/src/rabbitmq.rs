//! The bus on RabbitMQ (AMQP).
//!
//! There is one topic exchange. Each consumer queue is a quorum queue, and has one delay queue for each retry
//! step. One more queue holds all dead letters. Consumers declare them at every connection.

mod consume;
pub(crate) mod limits;
mod permissions;
mod publish;
mod refused;
pub(crate) mod topology;

use std::{
    collections::{BTreeMap, BTreeSet},
    io,
    sync::{
        Arc, Mutex as StdMutex, PoisonError,
        atomic::{AtomicUsize, Ordering},
    },
    time::{Duration, Instant},
};

pub(crate) use consume::Subscription;

use futures::future::BoxFuture;
use lapin::{
    Channel, Connection, ConnectionProperties, options::ConfirmSelectOptions, tcp::OwnedTLSConfig,
    uri::AMQPUri,
};
use tokio::time::timeout;

use crate::{Message, RetrySteps, Unreachable};
use publish::Publisher;
use refused::Refused;
use topology::DeclareError;

/// Time for RabbitMQ to respond or to confirm a batch of events.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(10);
/// The time limit for the confirmation of refused messages. It is longer, because no other consumer handles
/// them meanwhile, and each further try could add one more copy of each to the queue.
const REPUBLISH_WAIT: Duration = Duration::from_secs(60);

/// Time to connect to a RabbitMQ node, before the next one is tried.
const NODE_TIMEOUT: Duration = Duration::from_secs(3);
/// The heartbeat interval in seconds. Both sides close a silent connection after two of them.
/// `?heartbeat=SECONDS` in `bus_url` overrides it.
const HEARTBEAT: u16 = 15;

/// The size of a frame in bytes. lapin keeps buffers for 64 frames, which would be 8 MiB for each connection
/// with the 128 KiB that RabbitMQ proposes. Our messages have a few hundred bytes.
const FRAME_SIZE: u32 = 16 * 1024;

/// A RabbitMQ broker. It is connected on first use, and again after every lost connection.
///
/// The recovery of lapin itself stays off, because it gives up after some tries.
#[derive(Clone)]
pub struct RabbitMq {
    nodes: Arc<[AMQPUri]>,
    /// The index of the node that accepted the last connection. It is tried first.
    last_node: Arc<AtomicUsize>,
    /// Additional CA certificates in PEM.
    authorities: Option<String>,
    steps: RetrySteps,
    /// Publishes the events of services.
    events: Arc<Publisher>,
    /// Publishes the messages that consumers refused, over a connection of its own. A broker that is short of
    /// memory or disk stops reading from connections that publish. If consumers published over their own
    /// connections, their acknowledgements would stop as well.
    refused: Arc<Refused>,
    /// The connection for health and queue depth queries, which must not delay the events.
    queries: Arc<Publisher>,
    /// The descriptions of conflicts. The key is the queue or the publisher whose declaration failed.
    obstacles: Arc<StdMutex<BTreeMap<&'static str, String>>>,
    /// The permission that a queue, a publisher or the exchange has lacked last, and when.
    refusals: Arc<StdMutex<BTreeMap<&'static str, (&'static str, Instant)>>>,
    /// The time of the last refusal at a limit. The key is the queue or the publisher, and the limit.
    limits: Arc<StdMutex<BTreeMap<(&'static str, &'static str), Instant>>>,
}

/// A connection and a channel in confirm mode on it.
struct Link {
    connection: Connection,
    channel: Channel,
    /// The index of its node.
    node: usize,
    /// True after a publish was cancelled or timed out. Its confirmations and returned messages may still
    /// come, and would be taken for those of the next messages.
    is_spent: bool,
}

impl Link {
    fn is_alive(&self) -> bool {
        self.connection.status().connected() && self.channel.status().connected()
    }

    /// Returns true if the broker has stopped reading from this connection, because it is short of memory or
    /// disk.
    fn is_blocked(&self) -> bool {
        self.connection.status().blocked()
    }
}

impl RabbitMq {
    pub(crate) fn new(url: &str, authorities: Option<&str>, steps: RetrySteps) -> Self {
        let haste = u32::from(fault::haste());
        let events = Arc::new(Publisher::new("publish", ANSWER_TIMEOUT / haste));
        let refused = Arc::new(Refused::new(REPUBLISH_WAIT / haste));
        let queries = Arc::new(Publisher::new("ask", ANSWER_TIMEOUT / haste));
        let authorities = authorities.map(str::to_owned);
        let nodes = parse_nodes(url).unwrap_or_default().into();
        let (last_node, obstacles, refusals, limits) = Default::default();
        Self {
            nodes,
            last_node,
            authorities,
            steps,
            events,
            refused,
            queries,
            obstacles,
            refusals,
            limits,
        }
    }

    pub(crate) fn declaration_conflict(&self) -> Option<String> {
        let obstacles = self.obstacles.lock().unwrap_or_else(PoisonError::into_inner);
        let distinct: BTreeSet<_> = obstacles.values().map(String::as_str).collect();
        let lines = Vec::from_iter(distinct);
        (!lines.is_empty()).then(|| lines.join("; "))
    }

    /// Records a declaration that conflicts with a limit or an existing one, or clears the record of `owner`
    /// after a success.
    fn note_obstacle(&self, owner: &'static str, declared: &Result<(), DeclareError>) {
        self.note_limit(owner, limits::QUEUE, declared.as_ref().err().map(|it| &it.error));
        let mut obstacles = self.obstacles.lock().unwrap_or_else(PoisonError::into_inner);
        match declared {
            Err(failed) => {
                let Some(conflict) = failed.describe_conflict() else { return };
                let DeclareError { name, error, .. } = failed;
                tracing::error!(name, %error, "{conflict}");
                obstacles.insert(owner, conflict);
            }
            Ok(()) => drop(obstacles.remove(owner)),
        }
    }

    pub(crate) async fn log_in(&self) -> Result<(), Unreachable> {
        let link = self.connect("login").await.map_err(Unreachable)?;
        let _ = timeout(ANSWER_TIMEOUT, link.connection.close(200, "logged in".into())).await;
        Ok(())
    }

    pub(crate) fn fingerprint(&self) -> [u8; 32] {
        let nodes = self.nodes.iter().map(|AMQPUri { scheme, authority, vhost, .. }| {
            (scheme, &authority.userinfo.username, &authority.host, authority.port, vhost)
        });
        kernel::sha256(format!("{:?}", (Vec::from_iter(nodes), &self.authorities)).as_bytes())
    }

    /// Connects to the first node that answers.
    async fn connect(&self, purpose: &'static str) -> lapin::Result<Link> {
        let (first, count) = (self.last_node.load(Ordering::Relaxed), self.nodes.len());
        let mut failure = io_error(io::ErrorKind::InvalidInput, "bus_url is malformed");
        for step in 0..count {
            let index = (first + step) % count;
            let limit = if step + 1 < count { NODE_TIMEOUT } else { ANSWER_TIMEOUT };
            match within(limit, self.connect_to(index, purpose)).await {
                Ok(link) => {
                    self.last_node.store(index, Ordering::Relaxed);
                    self.note_limit(purpose, limits::CONNECTION, None);
                    return Ok(link);
                }
                // A refused login tells an operator more than a node that is down.
                Err(_) if matches!(failure.kind(), lapin::ErrorKind::ProtocolError(_)) => {}
                Err(error) => failure = error,
            }
        }
        self.note_limit(purpose, limits::CONNECTION, Some(&failure));
        Err(failure)
    }

    /// Makes the next connection try the other nodes first. A node that is cut off from its cluster may accept logins,
    /// and confirm nothing.
    fn avoid_node_of(&self, link: &Link) {
        let (next, order) = ((link.node + 1) % self.nodes.len(), Ordering::Relaxed);
        let _ = self.last_node.compare_exchange(link.node, next, order, order);
    }

    fn connect_to(&self, node: usize, purpose: &'static str) -> BoxFuture<'_, lapin::Result<Link>> {
        Box::pin(async move {
            let properties = ConnectionProperties::default()
                .with_connection_name(format!("usher {purpose}").into());
            let tls = OwnedTLSConfig { identity: None, cert_chain: self.authorities.clone() };
            let runtime = lapin::runtime::default_runtime()?;
            let connection = Connection::connect_uri_with_config(
                self.nodes[node].clone(),
                properties,
                tls,
                runtime,
            )
            .await?;
            let channel = connection.create_channel().await?;
            channel.confirm_select(ConfirmSelectOptions::default()).await?;
            Ok(Link { connection, channel, node, is_spent: false })
        })
    }
}

/// Returns the address of each node in a URL, or `None` if it is malformed.
pub(crate) fn parse_nodes(url: &str) -> Option<Vec<AMQPUri>> {
    let parse = |url: &String| {
        let mut node: AMQPUri = url.parse().ok()?;
        // The RabbitMQ operator writes `amqp://HOST/` for the default virtual host.
        if node.vhost.is_empty() {
            node.vhost = "/".to_owned();
        }
        node.query.frame_max.get_or_insert(FRAME_SIZE);
        node.query.heartbeat.get_or_insert(HEARTBEAT);
        Some(node)
    };
    kernel::split_hosts(url)?.iter().map(parse).collect()
}

/// Waits for an answer of the broker, up to a time limit.
async fn within<T>(
    limit: Duration,
    answer: impl Future<Output = lapin::Result<T>>,
) -> lapin::Result<T> {
    timeout(limit, answer).await.unwrap_or_else(|_| {
        Err(io_error(io::ErrorKind::TimedOut, &format!("no answer within {} s", limit.as_secs())))
    })
}

fn io_error(kind: io::ErrorKind, text: &str) -> lapin::Error {
    lapin::ErrorKind::IOError(Arc::new(io::Error::new(kind, text))).into()
}

/// Returns the name of a message in log lines.
fn label(message: &Message) -> String {
    format!("{} {}", message.routing_key, message.id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_url_without_a_virtual_host_means_the_default_one() {
        for (path, vhost) in [("", "/"), ("/", "/"), ("/%2f", "/"), ("/usher", "usher")] {
            let nodes = parse_nodes(&format!("amqp://ada:secret@rabbitmq:5672{path}")).unwrap();
            assert_eq!(nodes[0].vhost, vhost, "{path}");
        }
    }
}
