//! Finds the primary of a Redis Cluster with one shard. Any other server is its own primary.
//!
//! The cluster client of the `redis` crate does not fit: it refuses a pipeline with keys of several slots.

use redis::{
    Client, ConnectionAddr, RedisResult, Value, aio::MultiplexedConnection, cmd,
    from_redis_value_ref,
};
use tokio::task::JoinSet;

use crate::{LOGIN_KEY, connection::open};

/// Internal: nodes of a Redis Cluster that a process remembers for a failover.
const MAX_NODES: usize = 9;

/// The server that `cache_url` names.
pub(crate) struct Seed {
    client: Client,
    /// The nodes of its cluster at the time of the last connection.
    nodes: Vec<Client>,
}

impl Seed {
    pub(crate) fn new(client: Client) -> Self {
        Self { client, nodes: Vec::new() }
    }

    /// Connects to the primary. If the seed does not lead to it, all known nodes are asked at once.
    pub(crate) async fn connect(&mut self) -> RedisResult<MultiplexedConnection> {
        let (connection, nodes) = match connect_through(self.client.clone()).await {
            Ok(found) => found,
            Err(error) => self.ask_nodes().await.ok_or(error)?,
        };
        self.nodes = nodes;
        Ok(connection)
    }

    async fn ask_nodes(&self) -> Option<(MultiplexedConnection, Vec<Client>)> {
        let mut attempts = JoinSet::from_iter(self.nodes.iter().cloned().map(connect_through));
        loop {
            // A node's address may have passed to a Redis outside any cluster.
            if let Ok(Ok((connection, nodes))) = attempts.join_next().await?
                && !nodes.is_empty()
            {
                return Some((connection, nodes));
            }
        }
    }
}

/// Connects to a node, and follows its redirection. Also returns the nodes of the shard.
async fn connect_through(mut node: Client) -> RedisResult<(MultiplexedConnection, Vec<Client>)> {
    let mut connection = open(&node).await?;
    let mut read = cmd("GET").arg(LOGIN_KEY).exec_async(&mut connection).await;
    if let Err(error) = &read
        && let Some((address, _slot)) = error.redirect_node()
        && let Some((host, port)) = address.rsplit_once(':')
        && let Some(primary) = port.parse().ok().and_then(|port| sibling(&node, host, port))
    {
        node = primary;
        connection = open(&node).await?;
        read = cmd("GET").arg(LOGIN_KEY).exec_async(&mut connection).await;
    }
    if let Err(error) = read
        && (error.is_io_error() || error.is_cluster_error())
    {
        return Err(error);
    }
    let slots: Vec<Vec<Value>> =
        match cmd("CLUSTER").arg("SLOTS").query_async(&mut connection).await {
            Ok(slots) => slots,
            Err(error) if error.is_io_error() => return Err(error),
            // The server is no cluster, or forbids the command.
            Err(_) => Vec::new(),
        };
    // A range has its first and last slot, and then its nodes.
    let nodes = slots.first().into_iter().flatten().skip(2).filter_map(|entry| {
        let [host, port, ..] = entry.as_sequence()? else { return None };
        let host: Option<String> = from_redis_value_ref(host).ok()?;
        sibling(&node, &host.unwrap_or_default(), from_redis_value_ref(port).ok()?)
    });
    Ok((connection, nodes.take(MAX_NODES).collect()))
}

/// Returns a client of another node, with the same login and CAs. An empty host means that of `node`.
fn sibling(node: &Client, new_host: &str, new_port: u16) -> Option<Client> {
    let settings = node.get_connection_info().clone();
    let mut address = settings.addr().clone();
    let (ConnectionAddr::Tcp(host, port) | ConnectionAddr::TcpTls { host, port, .. }) =
        &mut address
    else {
        return None;
    };
    if !new_host.is_empty() {
        new_host.clone_into(host);
    }
    *port = new_port;
    Client::open(settings.set_addr(address)).ok()
}
